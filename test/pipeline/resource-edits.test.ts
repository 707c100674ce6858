/** Edits of adopted resources through the server, where the previous document comes from the store. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { FAMILIES } from "../../resources/families.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite({ engine: "in-process" });
});
afterAll(() => site.stop());

const part = (name: string, content: string): string =>
  `<${name} xmlns="http://yang.juniper.net/junos-qfx/conf/${name}">${content}</${name}>`;
const configuration = (...parts: string[]): string =>
  `<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root">${parts.join("")}</configuration>`;
const REPLACE = 'xmlns:nc="urn:ietf:params:xml:ns:netconf:base:1.0" nc:operation="replace"';
const ntpXml = (...hosts: number[]): string =>
  part(
    "system",
    `<ntp>${hosts.map((host) => `<server><name>192.0.2.${host}</name><key>${host}</key></server>`).join("")}</ntp>`,
  );
const memberXml = (port: number): string =>
  `<interface><name>xe-0/0/${port}</name><ether-options><ieee-802.3ad><bundle>ae0</bundle></ieee-802.3ad></ether-options></interface>`;

async function labWith(name: string, ...parts: string[]) {
  const modules = await readModules(ciSet("junos").paths);
  const [device] = await site.imported([name], { modules, initialConfigXml: configuration(...parts) });
  const lab = new DirectoryLab(site, name);
  const write = (kind: string, spec: object, more: object = {}): Promise<void> =>
    lab.write(`${kind}.yaml`, { kind, name: `${name}-${kind.toLowerCase()}`, targets: [name], spec, ...more });
  const ntp = (hosts: number[], more: object = {}, spec: object = {}): Promise<void> =>
    write("NTP", { servers: hosts.map((host) => ({ address: `192.0.2.${host}` })), ...spec }, more);
  const found = (pattern: RegExp): number[] =>
    [...device.configXml("running").matchAll(pattern)].map(([, each]) => Number(each)).sort();
  return { device, lab, write, ntp, found, servers: () => found(/<server>\s*<name>192\.0\.2\.(\d+)/gu) };
}

test.each([
  ["plain", {}],
  ["renamed", { name: "clock", renamedFrom: "renamed-ntp" }],
  ["restoring", { onRemove: "restore" }],
])(
  "case 346: a server deleted from an adopted document (%s) goes whole, and an unlisted one stays",
  async (name, more) => {
    const { lab, ntp, servers } = await labWith(name, ntpXml(1, 2, 3));
    await ntp([1, 2]);
    expect((await lab.put("--adopt")).operations).toBe(0);
    await ntp([1], more);
    const plan = await lab.put();
    expect(plan.operations).toBe(1);
    expect(plan.text).toMatch(/deletes settings that no document states: .*192\.0\.2\.2.*\(key 2\)/u);
    expect(plan.text).not.toMatch(/which existed|no service owns/u);
    expect(servers()).toEqual([1, 3]);
    expect(await lab.tenure(0, "service", "put", lab.path)).toContain("No changes");
    await lab.tenure(0, "check");
  },
);

test("a value from a variable counts as it was at the last put", async () => {
  const { device, lab, write, servers, found } = await labWith("moved", ntpXml(1, 3));
  await lab.tenure(0, "device", "set", "moved", "--var", "host=1");
  await write("NTP", { servers: [{ address: "192.0.2.${vars.host}" }] });
  await lab.put("--adopt");
  await lab.tenure(0, "device", "set", "moved", "--var", "host=7");
  await lab.apply("service", "refresh", "moved-ntp");
  expect([servers(), found(/<key>(\d+)/gu)]).toEqual([
    [3, 7],
    [1, 3],
  ]);
  // The key that moved has no owner, but belongs to the server.
  device.edit(configuration(ntpXml(3).replace("<ntp>", `<ntp ${REPLACE}>`)));
  await lab.put("--all-targets");
  expect(found(/<key>(\d+)/gu)).toEqual([1, 3]);
});

test("an edit that has to wait still deletes its items when it proceeds", async () => {
  const vlans = part(
    "vlans",
    [10, 11, 12].map((id) => `<vlan><name>v${id}</name><vlan-id>${id}</vlan-id></vlan>`).join(""),
  );
  const trunk = part(
    "interfaces",
    `<interface><name>xe-0/0/1</name><unit><name>0</name><family><ethernet-switching><interface-mode>trunk</interface-mode>
     <vlan><members>10-12</members></vlan></ethernet-switching></family></unit></interface>`,
  );
  const { lab, write } = await labWith("waits", vlans, trunk);
  const port = (ids: number[]): Promise<void> =>
    write("Interface", { name: "xe-0/0/1", switchport: { mode: "trunk", vlans: ids } }, { wait: true });
  await port([10, 11]);
  await lab.put("--adopt");
  await port([10, 30]);
  const { plan, digest, operations } = await lab.plan("service", "put", lab.path, "--prune");
  expect(operations).toBe(0);
  await lab.tenure(5, "plan", "approve", plan, "--digest", digest);
  await write("VLAN", { id: 30 });
  await lab.put();
  const rows = await lab.tenure(0, "query", "waits", "--kind", "Interface", "--json");
  expect(rows.replaceAll(/\s/gu, "")).toContain('"vlans":[10,12,30]');
});

test("a reverted deletion is not repeated by the next edit", async () => {
  const { lab, ntp, servers } = await labWith("undone", ntpXml(1, 2));
  await ntp([1, 2]);
  await lab.put("--adopt");
  await ntp([1]);
  await lab.apply("plan", "revert", (await lab.put()).plan);
  expect(servers()).toEqual([1, 2]);
  await ntp([1, 4]);
  expect(await lab.refusedPut()).toMatch(/192\.0\.2\.2.* was restored by/u);
  await lab.put("--repair");
  expect(servers()).toEqual([1, 4]);
});

test("accepted items of exclusive lists outlive an edit, until a repair", async () => {
  const lag = part("interfaces", `${memberXml(1)}<interface><name>ae0</name></interface>`);
  const { device, lab, write, ntp, servers, found } = await labWith("later", ntpXml(1), lag);
  const members = (): number[] => found(/xe-0\/0\/(\d)<\/name>\s*<ether-options>\s*<ieee/gu);
  const put = async (hosts: number[], ports: number[]): Promise<string> => {
    await ntp(hosts, { exclusive: true });
    await write("LAG", { name: "ae0", members: ports.map((port) => `xe-0/0/${port}`) }, { exclusive: true });
    return (await lab.put()).text;
  };
  await put([1], [1]);
  device.edit(configuration(ntpXml(9), part("interfaces", memberXml(9))));
  await lab.accept("later", "incident");
  const text = await put([1, 2], [1, 2]);
  expect([servers(), members()]).toEqual([
    [1, 2, 9],
    [1, 2, 9],
  ]);
  expect(text).toMatch(/Not corrected\n.*192\.0\.2\.9/u);
  expect(text).toContain("members has items that were added after the last put");
  await lab.put("--repair");
  expect([servers(), members()]).toEqual([
    [1, 2],
    [1, 2],
  ]);
});

const IOSXE = "http://cisco.com/ns/yang/Cisco-IOS-XE-native";
const NATIVE_MODULE = `module Cisco-IOS-XE-native { namespace "${IOSXE}"; prefix ios;
  container native {
    leaf hostname { type string; }
    container vlan { list vlan-list { key id; leaf id { type string; } } }
    container interface { list GigabitEthernet { key name; leaf name { type string; }
      container switchport { container mode { container trunk { presence trunk; } }
        container trunk { container allowed { container vlan { leaf vlans { type string; } } } } } } }
    container ip { container prefix-lists { list prefixes { key "name no";
      leaf name { type string; } leaf no { type uint32; } leaf action { type string; }
      leaf ip { type string; } leaf ge { type uint8; } leaf le { type uint8; } } } }
    list route-map { key name; leaf name { type string; }
      list route-map-without-order-seq { key seq_no; leaf seq_no { type uint16; } leaf operation { type string; }
        container match { container ip { container address { leaf-list prefix-list { type string; } } } } } } } }`;

test("cases 311, 333: entries of a list in use change, move and go without breaking its policy", async () => {
  const modules = [{ name: "Cisco-IOS-XE-native.yang", text: NATIVE_MODULE }];
  const [device] = await site.imported(["edge"], {
    family: "cisco-iosxe",
    modules,
    initialConfigXml: `<native xmlns="${IOSXE}"><hostname>edge</hostname></native>`,
  });
  const lab = new DirectoryLab(site, "edge");
  const write = (kind: string, name: string, spec: object): Promise<void> =>
    lab.write(`${name}.yaml`, { kind, name, targets: ["edge"], spec: { name, ...spec } });
  const prefixes = (): string[] => device.configXml("running").match(/10\.\d(?=\.0\.0)/gu) ?? [];
  const entry = (octet: number): object => ({ prefix: `10.${octet}.0.0/16` });
  const edit = async (...entries: object[]): Promise<string> => {
    await write("PrefixList", "own", { entries });
    const { plan, text } = await lab.apply("service", "put", `${lab.path}/own.yaml`);
    expect(text).not.toMatch(/breaks|inconsistent/u);
    return plan;
  };
  await write("PrefixList", "own", { entries: [{ ...entry(1), le: 24 }, entry(2), entry(3), entry(4)] });
  await write("RoutingPolicy", "out", { statements: [{ name: 10, match: { prefixList: "own" }, action: "accept" }] });
  await lab.put();

  await edit(entry(1), entry(2), entry(3), entry(4));
  await edit(entry(1), entry(4), entry(2), entry(3));
  await lab.apply("plan", "revert", await edit(entry(4), entry(2), entry(3)));
  expect(prefixes().sort()).toEqual(["10.1", "10.2", "10.3", "10.4"]);
  await lab.apply("delete", "edge", "/native/ip/prefix-lists/prefixes[name='own'][no='10']");
  expect(await site.service("out")).toMatchObject({ status: { kind: "consistent" } });

  await lab.apply("service", "remove", "own");
  expect(prefixes().sort()).toEqual(["10.2", "10.3", "10.4"]);
  await lab.apply("service", "remove", "out");
  expect(prefixes()).toEqual([]);
  await lab.tenure(0, "check");
});

test("onRemove: restore leaves the VLANs that a trunk had before", async () => {
  await site.imported(["access"], {
    modules: [{ name: "Cisco-IOS-XE-native.yang", text: NATIVE_MODULE }],
    initialConfigXml: `<native xmlns="${IOSXE}"><vlan><vlan-list><id>10</id></vlan-list><vlan-list><id>30</id></vlan-list></vlan>
      <interface><GigabitEthernet><name>1</name><switchport><mode><trunk/></mode>
      <trunk><allowed><vlan><vlans>10-13</vlans></vlan></allowed></trunk></switchport></GigabitEthernet></interface></native>`,
  });
  const lab = new DirectoryLab(site, "access");
  const spec = { name: "GigabitEthernet1", switchport: { mode: "trunk", vlans: [10, 30] } };
  await lab.write("a.yaml", {
    kind: "Interface",
    name: "access",
    targets: ["access"],
    exclusive: false,
    onRemove: "restore",
    spec,
  });
  await lab.tenure(0, "service", "put", lab.path, "--record");
  expect(await lab.tenure(0, "service", "remove", "access", "--preview")).toContain('"10-13,30" -> "10-13"');
});

const termXml = (name: string, from: string): string =>
  `<term><name>${name}</name><from><protocol>tcp</protocol>${from}</from><then><accept/></then></term>`;
const toPort = (name: string, port: string): string => termXml(name, `<destination-port>${port}</destination-port>`);
const filterXml = (...terms: string[]): string =>
  part("firewall", `<family><inet><filter><name>edge</name>${terms.join("")}</filter></inet></family>`);
const aclSpec = (...ports: number[]): object => ({
  name: "edge",
  entries: ports.map((destinationPort) => ({ action: "permit", protocol: "tcp", destinationPort })),
});

test("cases 311, 351: removing one ACL entry is one operation, and one line of the document", async () => {
  const ports = Array.from({ length: 20 }, (_, index) => 1000 + index);
  const { lab, write } = await labWith("long", filterXml(...ports.map((port) => toPort(`t${port}`, String(port)))));
  await write("ACL", aclSpec(...ports));
  expect((await lab.put("--adopt")).operations).toBe(0);
  await write("ACL", aclSpec(...ports.slice(1)), { onRemove: "restore" });
  const { operations, plan } = await lab.put();
  expect(operations).toBe(1);
  const text = await lab.tenure(0, "plan", "show", plan, "--full");
  expect(text).toMatch(/- +\{.*"destinationPort":1000.*entry 1\b[^]*- +term t1000/u);
  expect(text).not.toMatch(/\bt?1001\b/u);
});

test.each([true, undefined])("case 335: an ACL entry added out of band, with exclusive %s", async (exclusive) => {
  const { device, lab, write, found } = await labWith(`hand${exclusive}`, filterXml(toPort("10", "ssh")));
  const terms = (): number[] => found(/<term>\s*<name>(\d+)/gu);
  await write("ACL", aclSpec(22), { exclusive });
  await lab.put("--adopt");
  device.edit(configuration(filterXml(termXml("20", "<source-port>7</source-port>"), toPort("70", "23"))));
  await write("ACL", aclSpec(22, 443), { exclusive });
  const { text } = await lab.put("--repair");
  expect(terms(), text).toEqual(exclusive ? [10, 20] : [10, 20, 70]);
  // The new entry takes the number of one that desired state does not have, and must not inherit its match.
  expect(device.configXml("running"), text).not.toContain("source-port");
});

test("an accepted change of one ACL entry outlives an edit of another", async () => {
  const { device, lab, write, found } = await labWith("kept", filterXml(toPort("10", "22"), toPort("20", "23")));
  await write("ACL", aclSpec(22, 23), { exclusive: true });
  await lab.put("--adopt");
  device.edit(configuration(filterXml(termXml("10", "<source-port>7</source-port>"), toPort("70", "70"))));
  await lab.accept("kept", "incident");
  await write("ACL", aclSpec(22, 24), { exclusive: true });
  const { text } = await lab.put();
  expect(found(/-port>(\d+)/gu), text).toEqual([22, 24, 7, 70]);
  await lab.put("--repair");
  expect(found(/-port>(\d+)/gu)).toEqual([22, 24]);
});

test("overrides of list items outlive a split and an edit, or the edit is refused", async () => {
  const vlans = [10, 11, 12].map((id) => `<vlan><name>v${id}</name><vlan-id>${id}</vlan-id></vlan>`);
  const trunk = (port: number, ...members: string[]): string =>
    `<interface><name>xe-0/0/${port}</name><unit><name>0</name><family><ethernet-switching><interface-mode>trunk</interface-mode>
     <vlan>${members.map((each) => `<members>${each}</members>`).join("")}</vlan></ethernet-switching></family></unit></interface>`;
  const lag = (options: string): string => `${memberXml(1)}<interface><name>ae0</name>${options}</interface>`;
  const { device, lab } = await labWith(
    "split",
    ntpXml(1),
    part("vlans", vlans.join("")),
    part("interfaces", lag("") + trunk(2, "10-12") + trunk(3, "10", "12")),
    filterXml(toPort("5", "21"), toPort("20", "22"), toPort("25", "23"), toPort("40", "24")),
  );
  const write = (prefix: string, ids: number[], ports: number[]): Promise<void> => {
    const documents = [
      { kind: "NTP", spec: { servers: [{ address: "192.0.2.1" }] } },
      { kind: "LAG", spec: { name: "ae0", lacp: "off", members: ["xe-0/0/1"] } },
      { kind: "Interface", spec: { name: "xe-0/0/2", switchport: { mode: "trunk", vlans: "10-12" } } },
      { kind: "Interface", spec: { name: "xe-0/0/3", switchport: { mode: "trunk", vlans: ids } } },
      { kind: "ACL", spec: aclSpec(...ports) },
    ];
    return lab.write(
      "all.yaml",
      ...documents.map((each, index) => ({ ...each, name: prefix + index, targets: ["split"], exclusive: true })),
    );
  };
  await write("old", [10, 12], [21, 22, 23, 24]);
  await lab.put("--adopt");
  const lacp = "<aggregated-ether-options><lacp><active/></lacp></aggregated-ether-options>";
  device.edit(
    configuration(
      ntpXml(9),
      part("interfaces", lag(lacp) + memberXml(9) + trunk(2, "10", "12") + trunk(3, "10-12")),
      filterXml(toPort("20", "22"), toPort("40", "24")),
    ).replaceAll(/<(vlan|filter)>/gu, `<$1 ${REPLACE}>`),
  );
  await lab.accept("split", "incident");

  await write("old", [10], [21, 22, 99, 23, 24]);
  const refusal = await lab.refusedPut();
  expect(refusal).toMatch(/xe-0\/0\/3: .*overrid/u);
  expect(refusal).toMatch(/entries would get back .*:23,/u);

  await write("new", [10, 12], [21, 22, 23, 24, 25]);
  const { operations, text } = await lab.plan("service", "put", lab.path, "--prune");
  expect(operations, text).toBe(1);
  expect(text).toMatch(/service new2 on split: .*members v11 .*"incident"/u);
});

test("each way to open a filter that no kind can read warns alike, and once", async () => {
  const { lab, write } = await labWith("opened", ntpXml(1));
  const path = "/configuration/firewall/family/inet/filter[name=edge]";
  const ssh = { name: "ssh", from: { "protocol-except": ["udp"] }, then: { accept: true } };
  const last = { name: "last", then: { count: "dropped", discard: {} } };
  const filter = (...term: object[]) => write("Native", { subtrees: [{ path, value: { term } }] });
  const expectWarning = async (term: string, ...argv: string[]): Promise<void> => {
    const { text, plan } = await lab.plan(...argv);
    const warnings = text.replaceAll(/\s+/gu, " ").match(/\S+ of ACL edge will have no final|final action/gu);
    expect(warnings, text).toEqual([`${term} of ACL edge will have no final`]);
    await lab.tenure(0, "plan", "cancel", plan);
  };
  await filter(ssh, last);
  await lab.put();

  await expectWarning("last", "delete", "opened", `${path}/term[name=last]/then/discard`);
  await filter(ssh, { ...last, then: { count: "dropped" } });
  await expectWarning("last", "service", "put", lab.path);
  await filter({ name: "watch", then: { count: "seen" } }, ssh, last);
  await expectWarning("watch", "service", "put", lab.path);
  await filter(ssh, last);
  const rules = [
    { path: `${path}/term[name=watch]`, insert: "first" },
    { path: `${path}/term[name=watch]/then/count`, value: "seen" },
  ];
  await lab.write("watch.yaml", ...ruled("opened-watch", ["opened"], rules));
  await expectWarning("watch", "service", "put", lab.path);
});

test("a newer model family waits for a refresh, and a missing guard for a repair", async () => {
  const { device, lab, write } = await labWith("upgraded", ntpXml(1));
  const junos = FAMILIES.find(({ name }) => name === "junos")!;
  const { version } = junos;
  const upgrade = (): void => void Object.assign(junos, { version });
  onTestFinished(upgrade);
  Object.assign(junos, { version: version - 1 });
  const peer = { address: "192.0.2.9", peerAs: 64501, exportPolicy: "out" };
  await write("BGP", { asn: 64500 });
  await write("RoutingPolicy", { name: "out", statements: [{ name: 10, action: "accept" }] });
  await write("BGPPeer", peer, { allRoutes: true });
  await lab.put();
  upgrade();
  expect(await lab.tenure(0, "service", "put", lab.path)).toContain("No changes");
  expect(await lab.tenure(0, "service", "show", "upgraded-bgp")).toMatch(/outdated/iu);
  await lab.apply("service", "refresh", "--all");
  expect(await lab.tenure(0, "service", "show", "upgraded-bgp")).not.toMatch(/outdated/iu);

  const neighbor = "/configuration/protocols/bgp/group[name=tenure-external]/neighbor[name=192.0.2.9]";
  await lab.apply("delete", "upgraded", `${neighbor}/export[.=tenure-guard-default]`);
  for (const description of ["one", "two"]) {
    await write("BGPPeer", { ...peer, description }, { allRoutes: true });
    expect((await lab.put()).text).toContain("applies to the whole routing table");
    expect(device.configXml("running")).not.toContain("<export>tenure-guard");
  }
  await lab.put("--repair");
  expect(device.configXml("running")).toContain("<export>tenure-guard");
});
