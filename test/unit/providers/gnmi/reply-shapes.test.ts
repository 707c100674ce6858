import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { DeviceProfile } from "../../../../plan/device/device-profile.ts";
import { standardProfile } from "../../../../plan/device/profile/standard-profile.ts";
import type { Notification, TypedValue, Update } from "../../../../proto/gnmi.ts";
import { ConfigCollector } from "../../../../providers/gnmi/decode/config-collector.ts";
import type { ConfigRead } from "../../../../providers/read.ts";
import { updatesOf } from "../../../../simulator/protocols/gnmi/updates.ts";
import { arbitrarySchema, arbitraryTree } from "../../../support/arbitrary-data.ts";
import { BOX_MODULE, box, contentOf, schemaOf } from "../../../support/gnmi/lab.ts";
import { at, ietf, json, path } from "../../../support/gnmi/scripted-server.ts";

const schema = schemaOf(
  BOX_MODULE.text,
  `module openconfig-net { namespace "urn:net"; prefix oc-net; container net { list port { key name;
     leaf name { type string; } leaf mtu { type uint16; } container state { config false; leaf up { type boolean; } } } } }`,
  `module extra { namespace "urn:extra"; prefix x; import openconfig-net { prefix n; }
     augment /n:net/n:port { leaf speed { type uint64; } } }`,
  'module native { namespace "urn:native"; prefix v; container net { leaf net { type string; } } }',
);

function collect(
  notifications: readonly Notification[],
  profile: Partial<DeviceProfile> = {},
  of = schema,
): ConfigRead {
  const collector = new ConfigCollector(of, { ...standardProfile("gnmi"), ...profile }, "r1:9339");
  for (const notification of notifications) collector.add(notification);
  return collector.result();
}
const one = (...update: readonly Update[]): readonly Notification[] => [{ update }];

const PORT = { name: "e1/1", mtu: 9000, "extra:speed": "10" };
const PLAIN = { name: "e1/1", mtu: 9000, speed: 10 };
const NET = { "openconfig-net:net": { port: [PORT] } };
const ENTRY = "/net/port[name=e1/1]";

describe("the shapes of a Get reply", () => {
  it.each<readonly [string, readonly Notification[]]>([
    ["the root without a path (case 41)", one({ val: ietf(NET) })],
    ["the root inside data (case 31)", one(at("/", ietf({ data: NET })))],
    ["the root inside ietf-restconf:data", one(at("/", json({ "ietf-restconf:data": NET })))],
    ["a top-level node", one(at("/openconfig-net:net", ietf({ "openconfig-net:port": [PORT] })))],
    ["a value wrapped in its own name", one(at("/net", ietf(NET)))],
    ["a list as an array", one(at("/net/port", ietf([PORT])))],
    ["a wrapped list", one(at("/net/port", ietf({ "openconfig-net:port": [PORT] })))],
    ["an entry at the path of its list", one(at("/net/port", ietf(PORT)))],
    ["an entry without its key", one(at(ENTRY, ietf({ mtu: 9000, "extra:speed": "10" })))],
    ["an entry in an array", one(at(ENTRY, json([PLAIN])))],
    ["plain JSON", one(at("/", json({ net: { port: [PLAIN] } })))],
    ["a list as a map", one(at("/net", json({ port: { "e1/1": PLAIN } })))],
    ["YANG prefixes", one(at("/", ietf({ "oc-net:net": { port: [{ name: "e1/1", mtu: 9000, "x:speed": "10" }] } })))],
    [
      "scalars below a prefix",
      [
        {
          prefix: path(`openconfig:${ENTRY}`),
          update: [at("mtu", { uintVal: "9000" }), at("speed", { intVal: "10" })],
        },
      ],
    ],
    [
      "overlapping notifications",
      [...one(at("/net", json({ port: [{ ...PLAIN, mtu: 1 }] }))), ...one(at(`${ENTRY}/mtu`, ietf({ mtu: 9000 })))],
    ],
    ["several texts for the root", one(at("/", ietf({})), at("/", ietf(NET)), at("/", ietf(NET)))],
    [
      "a later delete",
      [
        ...one(at("/net/port", ietf([PORT, { name: "e2" }]))),
        { delete: [path("/net/port[name=e2]"), path("/net/port[name=e3]/mtu")] },
      ],
    ],
    [
      "the fields of gNMI 0.3",
      one({ path: { element: ["net", "port[name=e1/1]"] }, value: { value: Buffer.from(JSON.stringify(PLAIN)) } }),
    ],
    [
      "state beside configuration (case 71)",
      one(at(ENTRY, ietf({ ...PORT, state: { up: true } })), at("/net/port[name=cpu]/state/up", { boolVal: true })),
    ],
    [
      "empty arrays and values (case 24)",
      one(at("/", ietf(NET)), at("/box/resolver", ietf([])), at("/box/rules/rule", ietf([])), at("/box", {})),
    ],
  ])("reads %s", (_name, notifications) => {
    const read = collect(notifications);
    expect(contentOf(read)).toEqual(NET);
    expect(read).toMatchObject({ unmanaged: [], warnings: [] });
  });

  it.each<readonly [string, TypedValue, unknown]>([
    ["gain", { floatVal: Math.fround(0.1) }, "0.1"],
    ["gain", { doubleVal: 12.5 }, "12.5"],
    ["gain", { decimalVal: { digits: "-1250", precision: 3 } }, "-1.25"],
    ["quota", { jsonVal: Buffer.from("18446744073709551615") }, "18446744073709551615"],
    ["locked", { boolVal: true }, [null]],
    ["locked", { boolVal: false }, undefined],
    ["resolver", { stringVal: "a" }, ["a"]],
  ])("reads %s from %j", (leaf, value, expected) => {
    const read = collect(one(at("/box/hostname", { stringVal: "" }), at(`/box/${leaf}`, value)));
    expect(contentOf(read)).toEqual(box({ hostname: "", [leaf]: expected }));
  });

  it("merges the spellings of an identity key in any key order (case 37, case 43)", () => {
    const read = collect(
      one(
        at("/box/routes/route[prefix=p][family=ipv4]/metric", { uintVal: "1" }),
        at("/box/routes/route[family=tenure-peer:ipv4][prefix=p]/family", { stringVal: "tp:ipv4" }),
      ),
    );
    expect(contentOf(read)).toEqual(
      box({ routes: { route: [{ family: "tenure-peer:ipv4", prefix: "p", metric: 1 }] } }),
    );
  });

  it("chooses between modules by origin, then by managed scope (case 42)", () => {
    const native = { "native:net": { net: "a" } };
    expect(contentOf(collect(one(at("native:/net", json({ net: "a" })))))).toEqual(native);
    expect(contentOf(collect(one(at("/net", json({ net: { net: "a" } }))), { managedModules: ["native"] }))).toEqual(
      native,
    );
  });

  it("prefers the key in the value to a quoted one in the path, with a warning (case 33)", () => {
    const reply = one(at('/net/port[name="e1/1"]', ietf(PORT)));
    expect(contentOf(collect(reply))).toEqual(NET);
    expect(collect(reply).warnings).toMatchObject([{ code: "key-mismatch" }]);
    expect(collect(reply, { options: { keyQuotes: "surrounding" } }).warnings).toEqual([]);
  });

  it("reads a quoted boolean as its value and records the deviation (case 25)", () => {
    const read = collect(one(at("/box/rules/rule[name=a]/permit", ietf("false"))));
    expect(contentOf(read)).toEqual(box({ rules: { rule: [{ name: "a", permit: false }] } }));
    expect(read.warnings).toMatchObject([{ code: "device-deviation" }]);
  });

  it("does not choose between two values of one JSON member", () => {
    const reply = one(at("/box", { jsonVal: Buffer.from('{"hostname":"a","hostname":"b"}') }));
    expect(collect(reply).unmanaged).toMatchObject([{ path: "/tenure-peer:box/hostname", reason: "duplicate" }]);
  });

  it("lists unknown nodes, invalid values and repeated entries as unmanaged", () => {
    const reply = one(
      at("/box/fan[id=1]/rpm", { uintVal: "1" }),
      at("/box/hostname", ietf(null)),
      at(
        "/box/rules/rule",
        ietf([
          { name: "a", permit: true },
          { name: "a", permit: false },
        ]),
      ),
    );
    expect(collect(reply).unmanaged?.map(({ reason }) => reason)).toEqual([
      "unknown-node",
      "invalid-value",
      "duplicate",
    ]);
    expect(() => collect(reply, { unknownNodes: "error" })).toThrow("fan");
  });

  it.each<readonly [string, readonly Notification[]]>([
    ["lacks a key of list route", one(at("/box/routes/route[prefix=p]/metric", { uintVal: "1" }))],
    ["neither JSON nor a scalar", one(at("/box", { protoBytes: Buffer.from("x") }))],
    ["expected a JSON object", one(at("/", { asciiVal: "hostname r1" }))],
    ["expected a JSON object", one(at("/", ietf([])))],
    ["inside an unknown member result", one(at("/", ietf({ result: NET })))],
    ["for target r2", [{ prefix: { target: "r2" }, update: [at("/", ietf(NET))] }]],
  ])("refuses a reply: %s", (message, reply) => {
    expect(() => collect(reply, { options: { target: "r1" } })).toThrow(message);
  });

  it("reads any configuration from updates for its single leafs", async () => {
    const trees = arbitrarySchema.chain((each) => arbitraryTree(each, { origins: ["set"], opaque: "json" }));
    await fc.assert(
      fc.property(trees, (tree) => {
        const update = updatesOf(tree, { origin: "", steps: [] }, { encoding: "JSON_IETF", replies: "leaves" });
        expect(contentOf(collect([{ update }], {}, tree.schema))).toEqual(contentOf({ tree }));
      }),
      { numRuns: 100 },
    );
  });
});
