/** Configurations as vendors save or print them (case 352). */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { exampleNetwork } from "../../../client/cli/simulate/example-network.ts";
import { runInProcess } from "../../support/run-cli.ts";

const folder = mkdtempSync(join(tmpdir(), "tenure-saved-"));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | object): string {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, typeof content === "string" ? content : JSON.stringify(content, undefined, 1));
  return path;
}

const tenure = (...args: string[]) => runInProcess(args, {});
const convert = (yang: string, content: string | object, ...more: string[]) =>
  tenure("convert", "--yang", yang, "--to", "json", saved("input", content), ...more);

const JUNOS = "test/support/resources/modules/junos";
const BOX = dirname(
  saved(
    "box/box.yang",
    `module srl_nokia-box { yang-version 1.1; namespace "urn:box"; prefix b; feature small; feature large;
  container box { leaf size { type uint64; } leaf fan { if-feature "not large"; type string; } } }`,
  ),
);
saved("box/tools.yang", 'module srl_nokia-tools-box { namespace "urn:tools"; prefix t; container box; }');
const DATA = { "srl_nokia-box:box": { size: "7" } };
const XML = '<box xmlns="urn:box"><size>7</size></box>';

test("the header of an SR Linux file selects the features, unless the command does", async () => {
  const header = { "enabled-yang-features": ["srl_nokia-box:small", "srl_nokia-box:newer", "absent:x"] };
  const content = { _preamble: { header }, "srl_nokia-box:box": { fan: "a" } };
  const file = saved("config.json", content);
  const service = saved(
    "service.yaml",
    "kind: definition\nname: d\nversion: '1'\nrules: [{ path: '/srl_nokia-box:box/fan', value: b }]\n",
  );
  for (const args of [
    ["convert", "--to", "xml"],
    ["validate"],
    ["compare", file],
    ["service", "compile", service, "--base"],
  ]) {
    const { code, err } = await tenure(...args, file, "--yang", BOX);
    expect(code, err).toBe(0);
  }
  expect((await convert(BOX, content, "--features", "srl_nokia-box:large")).err).toContain("if-feature");
});

test.each([
  { "srl_nokia-box:box": { _annotate: "a", size: "7", _annotate_size: "b" } },
  { result: [DATA], id: 0, jsonrpc: "2.0" },
  '--{ running }--[  ]--\nA:leaf1# info | as json\n{"box": {"size": 7}}\n--{ + running }--[  ]--\nA:leaf1# ',
  `[/]\nA:admin@pe1# admin show configuration xml\n# TiMOS\n${XML}\n\n# Finished\n*(gl)[/]\nA:admin@pe1#`,
  `RP/0/RP0/CPU0:r1#show run | xml\r\nMon Jan  5 04:05:12.617 UTC\r\nBuilding configuration...\r\n<data>${XML}</data>\r\nRP/0/RP0/CPU0:r1#`,
  `r1#show run | format restconf-json\n${JSON.stringify({ data: DATA })}\nr1#\n`,
  `!! IOS XR Configuration\n!\n${XML}\n!\nend\n`,
  `${XML}<!--\nend-->\n`,
])("reads %j", async (content) => {
  const { out, err } = await convert(BOX, content);
  expect(err).toBe("");
  expect(JSON.parse(out)).toEqual(DATA);
});

test.each([
  [{ header: [], cmds: { "hostname a": null } }, "CLI commands"],
  ['<Device-Configuration xmlns="urn:cisco:xml-pi"/>', "CLI commands"],
  [{ jsonrpc: "2.0", result: [DATA, DATA] }, "one result"],
  [`<data>${XML}</data>\n<data/>`, "several replies"],
  [`<rpc-reply>${XML}</rpc-reply>\n`.repeat(2), "several replies"],
  [{ box: { colour: 1 } }, "colour"],
  [`r1#show\n${XML}\n% Error: timed out\nr1#`, "error"],
  [`r1#show\n${XML}\n --More--`, "error"],
])("refuses %j", async (content, message) => {
  const { code, err } = await convert(BOX, content);
  expect([code, err]).toEqual([1, expect.stringContaining(message)]);
});

test("the JSON and the XML of Junos give the same data, and an inactive node is not read as active", async () => {
  const interfaces = { interface: [{ name: "lo0", mtu: "1500", unit: [{ name: 0, family: { inet: [null] } }] }] };
  const term = [{ name: 1, from: { "route-filter": [{ address: "10.0.0.0/8", exact: [null] }] } }];
  const configuration = {
    "@": { "junos:commit-user": "a" },
    interfaces,
    "policy-options": { "policy-statement": [{ name: "p", term }] },
  };
  const json = await convert(JUNOS, { configuration });
  const xml = await convert(
    JUNOS,
    `{master:0}\nme@r1> show configuration | display xml
    <rpc-reply xmlns:junos="http://xml.juniper.net/junos/21.4R0/junos"><configuration junos:commit-user="a">
    <interfaces><interface><name>lo0</name><mtu>1500</mtu><unit><name>0</name><family><inet/></family></unit></interface></interfaces>
    <policy-options><policy-statement><name>p</name><term><name>1</name><from><route-filter><address>10.0.0.0/8</address><exact/>
    </route-filter></from></term></policy-statement></policy-options></configuration><cli><banner/></cli></rpc-reply>\n\n{master:0}\nme@r1>`,
  );
  expect(json.code, json.err).toBe(0);
  expect(json).toEqual(xml);
  for (const inactive of [
    { interfaces: { ...interfaces, "@": { inactive: true } } },
    { interfaces, "@interfaces": { inactive: true } },
  ])
    expect((await convert(JUNOS, { configuration: inactive })).err).toContain("deactivated");
});

test("discovery warns of an attribute that it ignores", async () => {
  const file = saved("r1.xml", XML.replace("<size>", '<size state="off">'));
  expect((await tenure("discover", "--yang", BOX, "--from", file)).err).toMatch(/r1: .*state is ignored/u);
  const { warnings } = JSON.parse((await tenure("discover", "--yang", BOX, "--from", file, "--json")).out);
  expect(warnings).toMatchObject([{ message: expect.stringMatching(/r1: .*state is ignored/u) }]);
});

test("discovery states equal findings once, and names no fields of a kind that the device lacks", async () => {
  const ports = Array.from({ length: 8 }, (_, n) => `set interfaces ge-0/0/${n} unit 0 family inet dhcp\n`);
  const { out } = await tenure("discover", "--yang", JUNOS, "--from", saved("dhcp.set", ports.join("")));
  const findings = /^Fields not read:\n((?:.+\n)*)/mu.exec(out)?.[1];
  expect(findings, out).toMatch(/^ {2}dhcp: Interface ge-0\/0\/0\S*, .* and 3 more: ipv4: .*\n/mu);
  expect(findings).not.toMatch(/SNMP|ipv4: [^]*ipv4: /u);
});

test("discovers the example network from files, without a server", async () => {
  const files = exampleNetwork(3).map(({ name, configXml }) => saved(`${name}/config/config.xml`, configXml));
  const discover = (...args: string[]) => tenure("discover", "--yang", "examples/lab/yang", "--from", ...args);
  const { out } = await discover(...files, "--out", join(folder, "found"), "--json");
  expect(JSON.parse(out)).toMatchObject({
    devices: ["ams-sw1", "ams-sw2", "ams-pe1"],
    skipped: [],
    unreadFields: ["anycastGateway", "interface", "allowedAs", "sshKeys"].map((field) => ({ field })),
  });
  expect(readFileSync(join(folder, "found/devices/ams-pe1.yaml"), "utf8")).toContain("kind: BGPPeer");
  const partly = await discover(`r1=${saved("partly.xml", exampleNetwork(1)[0]?.configXml + XML)}`);
  expect(partly.out).toMatch(/r1: VLAN 10[^]*Skipped:\n.*box[^]*Nothing was written/u);
  expect((await discover(saved("other.xml", XML))).err).toContain("nothing in");
  expect((await discover(...files, ...files)).err).toContain("both device ams-sw1");
});
