import { expect, test } from "vitest";
import { configurationLevel } from "../../../../server/inventory/history/configuration-level.ts";
import { serviceNodes } from "../../../../server/intent/services/service-nodes.ts";
import { diffLinks } from "../../../../server/intent/history/diff-revisions.ts";
import { revisionBlocks } from "../../../../contract/api/history/revision-blocks.ts";

test("a level keeps user order, sorts other entries naturally, and includes non-presence containers", () => {
  const entries = ["rule[name='deny']", "rule[name='permit']", "port[name='1/10']", "port[name='1/9']"];
  const lines = [
    ...entries.map((segment) => ({ path: `/a:acl/${segment}`, item: { kind: "entry" } })),
    { path: "/a:acl/rule", item: { kind: "order", order: ["a:rule[name='permit']", "a:rule[name='deny']"] } },
    { path: "/a:acl/log/level", item: { kind: "leaf" } },
  ];
  expect(configurationLevel(lines, "/")).toEqual([{ path: "/a:acl", label: "acl", hasChildren: true }]);
  expect(configurationLevel(lines, "/a:acl").map(({ label }) => label)).toEqual([
    "log",
    "port 1/9",
    "port 1/10",
    "rule permit",
    "rule deny",
  ]);
});

test("a node is shared only on the devices where the other service uses it", () => {
  const links = [
    ...["d1", "d2", "d3"].map((device) => ({ service: "ntp", device, path: "/a:x", relation: "owns" })),
    { service: "log", device: "d2", path: "/a:x", relation: "depends" },
    { service: "log", device: "d1", path: "/a:y", relation: "owns" },
  ];
  expect(serviceNodes("ntp", links, new Map([["d2", "core"]]))).toEqual([
    { path: "/a:x", relation: "owns", devices: ["core"], sharedWith: [{ service: "log", relation: "depends" }] },
    { path: "/a:x", relation: "owns", devices: ["d1", "d3"], sharedWith: [] },
  ]);
});

test("a link that requires absence says so in the graph and in a diff", () => {
  const owned = { service: "s", device: "d1", path: "/a:x", relation: "owns" };
  const absent = { ...owned, absent: true };
  expect(serviceNodes("s", [absent, { ...owned, device: "d2" }], new Map()).map((node) => node.absent)).toEqual([
    true,
    undefined,
  ]);
  const links = diffLinks("r1", [owned], [absent]);
  const diff = { from: 1, to: 2, definitions: [], services: [], statuses: [], moduleSets: [], items: [], links };
  expect(revisionBlocks(diff)).toMatchObject([
    { title: "r1 (no changes)", notes: ["Service s no longer owns x", "Service s now requires the absence of x"] },
  ]);
});
