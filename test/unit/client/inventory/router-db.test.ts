/** The router.db of Oxidized and RANCID. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { deviceOf } from "../../../../client/inventory/device-request.ts";
import { readInventory } from "../../../../client/inventory/read-inventory.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-router-db-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function load(text, { name = "router.db", ...reading } = {}) {
  writeFileSync(join(folder, name), text);
  const inventory = await readInventory(join(folder, name), reading);
  expect(JSON.stringify(inventory)).not.toContain("HIDDEN");
  const devices = inventory.hosts.map((host) => deviceOf(host, {}));
  const rows = devices.map((each) => each.problem ?? [each.name, each.cliAddress, each.cliProfile].join(" ").trim());
  return { ...inventory, devices, rows };
}

test.for([
  ["sw1:procurve", "sw1 sw1 aruba-aoss-cli"],
  ["sw1:IOS:backup:HIDDEN;x:HIDDEN", "sw1 sw1 cisco-ios-cli"],
  ["fw1:192.0.2.1:fortios:backup:HIDDEN", "fw1 192.0.2.1 fortinet-fortios-cli"],
  ["fw1::asa", "fw1 fw1 cisco-asa-cli"],
  ["fw1:fw1.example.net:panos", "fw1 fw1.example.net paloalto-panos-cli"],
  ["sw1:branch:xos", "sw1 sw1 extreme-exos-cli"],
  ["sw1:vrp:192.0.2.1:HIDDEN", "sw1 192.0.2.1 huawei-vrp-cli"],
  ["sw1:192.0.2.1:2222:eos", "sw1 192.0.2.1:2222 arista-eos-cli"],
  ["sw1:[2001:db8::1]:eos", "sw1 [2001:db8::1] arista-eos-cli"],
  ["sw1;2001:db8::1;eos;backup;HIDDEN:x", "sw1 [2001:db8::1] arista-eos-cli"],
  [" r1.example.net ; cisco-nx ; up ; HIDDEN", "r1.example.net r1.example.net cisco-nxos-cli"],
  ["r1:cisco:up", "r1 r1"],
  ["r1:junos # over NETCONF", "r1"],
])("%j is read", async ([row, expected]) => {
  expect((await load(`# a comment\r\n\r\n${row}\r\n`)).rows).toEqual([expected]);
});

test("a field before the model that is not used is named by its number", async () => {
  const { hosts } = await load("a:2222:ios\nb::ios\nc:192.0.2.1:ios");
  expect(hosts.map(({ warning }) => warning)).toEqual([
    expect.stringContaining("field 2 is not used"),
    undefined,
    undefined,
  ]);
});

test("a field after the model that may be the port is named once, without its value", async () => {
  const warnings = async (text, reading = {}) => (await load(text, reading)).hosts.map(({ warning }) => warning);
  const text = "a:192.0.2.1:ios:HIDDEN:2201\nb:192.0.2.2:ios:HIDDEN:2202\nc:192.0.2.3:ios";
  const expected = "field 5 is not used; if it is the SSH port, add --column 5=port";
  expect(await warnings(text)).toEqual([expected, undefined, undefined]);
  expect(await warnings("a:ios:1234\nb:ios:HIDDEN\n")).toEqual([undefined, undefined]);
  const { rows, hosts } = await load(text, { columns: new Map([["5", "port"]]) });
  expect([rows[0], hosts[0].warning]).toEqual(["a 192.0.2.1:2201 cisco-ios-cli", undefined]);
});

test("only devices that are up are loaded, and the others are named", async () => {
  const { rows, skipped } = await load("a;arista;UP\nb;cisco;down;since May\nc;cisco;ticketed\n");
  expect(rows).toEqual(["a a arista-eos-cli"]);
  expect(skipped).toEqual({ "not up": ["b", "c"] });
});

test("an unknown model and a row without fields are reported without their text", async () => {
  const { rows, hosts, skipped } = await load("a:HIDDEN:backup:ios\nHIDDEN\n");
  expect(rows).toEqual(["a a", expect.stringContaining("expected NAME:MODEL")]);
  expect(hosts[0]).toMatchObject({ labels: {}, warning: expect.stringContaining("unknown model") });
  expect(Object.keys(skipped)).toEqual(["secret"]);
});

test("--column names further fields by number", async () => {
  const columns = new Map([
    ["3", "label.site"],
    ["5", "port"],
  ]);
  const { devices } = await load("a:ios:ams:HIDDEN:2222", { columns });
  expect(devices).toMatchObject([{ cliAddress: "a:2222", labels: { platform: "ios", site: "ams" } }]);
  await expect(load("a:ios", { columns: new Map([["site", "port"]]) })).rejects.toThrow("has no header");
});

test("a file of another name is recognised by its first model", async () => {
  const formatOf = async (text) => (await load(text, { name: "devices" })).format;
  expect(await formatOf("a:ios\n")).toBe("routerdb");
  expect(await formatOf("name;platform\na;ios\n")).toBe("csv");
  expect(await formatOf("a:2222\n")).toBe("ansible");
});
