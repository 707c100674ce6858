import { expect, test } from "vitest";
import { dependsOnDevice, isIsolated, lacksUplink } from "../../../../plan/procedure/isolated-partner.ts";
import { NO_MODEL } from "../../../../plan/state/tables.ts";

const table = (name, ...values) => ({ name, rows: values.map((value, index) => ({ key: String(index), value })) });
const WORKING = [table("bgp", "established")];
const LOST = [table("interfaces", "up"), table("bgp", "idle", "active"), table("ospf")];

test.each([
  ["has lost all its sessions", LOST, WORKING, true],
  ["has one neighbor left", [table("bgp", "idle"), table("isis", "up")], WORKING, false],
  ["lists no sessions", [table("interfaces", "up"), table("bgp")], WORKING, false],
  ["has lost all, like the device", LOST, [...LOST, { name: "isis", problem: NO_MODEL }], false],
  ["has lost all, while those of the device are unread", LOST, [{ name: "bgp", problem: "timed out" }], true],
])("a partner that %s", (_, partner, device, expected) => {
  expect(isIsolated(partner, device)).toBe(expected);
});

test.each([
  ["the device has one", [table("ospf")], [table("ospf", "full")], true],
  ["the device has none either", [table("ospf")], [table("ospf"), ...WORKING], false],
  ["it has a BGP session", [table("ospf"), ...WORKING], [table("ospf", "full")], false],
  ["its platform has no such table", [{ name: "ospf", problem: NO_MODEL }], [table("ospf", "full")], false],
])("a partner that runs OSPF and lists no neighbor, while %s", (_, partner, device, expected) => {
  expect(isIsolated(partner, device, ["ospf"])).toBe(expected);
});

const edge = (...uplinks) => [
  { name: "bgp", rows: [...table("bgp", ...uplinks).rows, { key: "partner", value: "established", internal: true }] },
];

test.each([
  ["has lost its only uplink", edge("active"), edge("established"), true],
  ["has one of two uplinks", edge("active", "established"), edge("established"), false],
  ["has no external peer", edge(), edge("established"), false],
  ["has lost its uplink, like the device", edge("active"), edge("idle"), false],
])("a partner with an iBGP session that %s", (_, partner, device, expected) => {
  expect(lacksUplink(partner, device)).toBe(expected);
});

const MUTUAL = { key: "192.0.2.1", value: "established" };
const ADJACENT = { key: "10.0.0.1 on Gi0/1", of: "Gi0/1", value: "full" };
const facing = (bgp, ospf = []) => ({
  tables: [
    { name: "bgp", rows: bgp },
    { name: "ospf", rows: ospf },
  ],
  toOther: { interfaces: ["GigabitEthernet0/1"], sessions: [MUTUAL.key] },
});
const reflector = (value) => ({ key: "192.0.2.9", value, internal: true });
const CONNECTED = facing([MUTUAL, { key: "198.51.100.1", value: "established" }], [ADJACENT]);

test.each([
  ["has no other that is up", facing([MUTUAL, reflector("active")], [ADJACENT]), CONNECTED, true],
  ["has an external session", CONNECTED, CONNECTED, false],
  ["reaches a reflector only through it", facing([MUTUAL, reflector("established")], [ADJACENT]), CONNECTED, true],
  ["reaches a reflector without an IGP", facing([MUTUAL, reflector("established")]), CONNECTED, false],
  [
    "has a neighbor on another port",
    facing([MUTUAL], [{ key: "c on Gi0/2", of: "Gi0/2", value: "full" }]),
    CONNECTED,
    false,
  ],
  [
    "has a second neighbor on that segment",
    facing([], [ADJACENT, { ...ADJACENT, key: "c on Gi0/1" }]),
    CONNECTED,
    false,
  ],
  ["has no other, like the device", facing([MUTUAL]), facing([MUTUAL]), false],
])("a partner with a session to the device that %s", (_, partner, device, expected) => {
  expect(dependsOnDevice(partner, device)).toBe(expected);
});
