/** Which changes shut a subtree down, and whose consent that needs. */
import { expect, test } from "vitest";
import { compileYang } from "../../../model/yang/compile-yang.ts";
import { subtreeShutDown } from "../../../services/teams/shutdown.ts";
import { touchedOnDevice } from "../../../services/teams/touched-services.ts";
import { valueOf } from "../../support/results.ts";

const text = `module m { namespace "urn:m"; prefix m;
  list port { key name; leaf name { type string; }
    leaf enabled { type boolean; default true; }
    leaf admin-state { type string; default disable; }
    leaf shutdown { type empty; }
  }
}`;
const schema = valueOf(compileYang([{ name: "m", text }], { implement: "all", features: "all" }));
const PORT = "/m:port[name='e1/enabled']";

test.each([
  ["enabled", "false", PORT],
  ["enabled", "true", undefined],
  ["enabled", undefined, undefined],
  ["config/enabled", "false", PORT],
  ["other:ipv4/config/enabled", "false", `${PORT}/other:ipv4`],
  ["shutdown", "", PORT],
  ["shutdown", undefined, undefined],
  ["other:shutdown", "true", PORT],
  ["shutdown", "false", undefined],
  ["disable", "", PORT],
  ["admin-state", "disable", PORT],
  ["admin-state", "enable", undefined],
  ["admin-state", undefined, PORT],
  ["adminSt", "down", PORT],
  ["description", "shutdown", undefined],
])("case 383: %s with the value %j shuts down %s", (node, value, expected) => {
  expect(subtreeShutDown(schema, `${PORT}/${node}`, value)).toBe(expected);
});

test.each([
  [{ path: `${PORT}/mtu` }, PORT, true],
  [{ path: `${PORT}/unit[id='5']/address[ip='a']`, relation: "depends" }, PORT, true],
  [{ path: `${PORT}/mtu` }, `${PORT}/unit[id='5']`, false],
  [{ path: `${PORT}/mtu` }, `${PORT}/lldp`, false],
  [{ path: `${PORT}/mtu`, absent: true }, PORT, false],
])("a service with %j, and a shutdown of %s: touched is %s", (link, shutsDown, expected) => {
  const links = [{ service: "s", relation: "owns", scope: "node", implied: false, ...link }];
  const change = { op: "replace", path: `${shutsDown}/enabled`, shutsDown } as const;
  expect(touchedOnDevice({ name: "r1", links }, [change], new Map([["s", "san"]])).length > 0).toBe(expected);
});
