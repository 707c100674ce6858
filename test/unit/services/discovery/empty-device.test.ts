/** Discovered documents that hold on their own device must also hold on an empty one. */
import { expect, test } from "vitest";
import { rebuildLeniently } from "../../../../services/discovery/leaner-documents.ts";
import { prove } from "../../../../services/discovery/prove.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { emptyLab } from "../../../support/resources/imported.ts";
import { resource } from "../../../support/resources/lab.ts";
import { expectRebuild } from "../../../support/resources/rebuild.ts";

const BGP = "/configuration/protocols/bgp";
const portPath = (name: string) => `/configuration/interfaces/interface[name='${name}']`;
const empty = await emptyLab("junos");

async function junosWith(values: Readonly<Record<string, unknown>>) {
  const lab = empty.fork();
  await lab.configure(values);
  return lab;
}

async function expectWholeRebuild(values: Readonly<Record<string, unknown>>): Promise<string> {
  const { findings, missing, failures, text } = await expectRebuild(await junosWith(values));
  expect({ missing, failures, added: findings.share.added }).toEqual({ missing: [], failures: [], added: [] });
  return text;
}

test("a failing member is dropped, unless the fields fail too", async () => {
  const lab = await junosWith({
    [`${portPath("et-0/0/1")}/description`]: "uplink",
    [`${portPath("et-0/0/2")}/unit[name='0']/family/ethernet-switching/vlan/members[.='red']`]: undefined,
    [`${portPath("et-0/0/9")}/mtu`]: 9000,
    "/configuration/vlans/vlan[name='red']/vlan-id": 10,
  });
  // No document creates et-0/0/9 or the VLAN.
  const native = `native: { junos: { "${portPath("et-0/0/9")}/mtu": 9000 } }\n`;
  const uplink = "spec: { name: et-0/0/1, description: uplink }\n";
  const access = "spec: { name: et-0/0/2, switchport: { mode: access, vlan: 10 } }\n";
  const candidates = Object.entries({ "et-0/0/1": uplink, "et-0/0/2": access }).map(([name, fields]) => ({
    kind: "Interface",
    name,
    nodes: [portPath(name)],
    head: "kind: Interface\n",
    body: fields + native,
    leaner: [fields],
  }));
  const options = { breathe: () => Promise.resolve() };
  const proof = await prove(candidates, lab.discoveryTarget, options);
  expect(proof.skipped).toEqual([]);

  const start = { items: new Map(), stored: [] };
  const { proved, rebuilt } = await rebuildLeniently(proof.proved, start, lab.discoveryTarget, options);
  expect(proved.map(({ body }) => body)).toEqual([uplink, access + native]);
  expect([...rebuilt.failures.keys()].map(({ name }) => name)).toEqual(["et-0/0/2"]);
  expect(rebuilt.items.filter(({ path }) => path.endsWith("/description"))).toHaveLength(1);
});

test("a Junos access port without a VLAN does not wait for VLAN 1", async () => {
  await expectWholeRebuild({ [`${portPath("et-0/0/1")}/unit[name='0']/family/ethernet-switching`]: undefined });
});

test("the policies of the Junos BGP process stay there, and its peers inherit them", async () => {
  const text = await expectWholeRebuild({
    "/configuration/routing-options/autonomous-system/as-number": "65001",
    "/configuration/policy-options/policy-statement[name='none']/then/reject": undefined,
    [`${BGP}/import[.='none']`]: undefined,
    [`${BGP}/export[.='none']`]: undefined,
    [`${BGP}/group[name='transit']/type`]: "external",
    [`${BGP}/group[name='transit']/neighbor[name='192.0.2.1']/peer-as`]: "65002",
  });
  expect(text).not.toContain("not in this document");
});

test("the null interface of IOS is rebuilt", async () => {
  const { lab } = await cliLab("ios", "interface Null0\n no ip unreachables\n");
  const { missing, failures } = await expectRebuild(lab);
  expect({ missing, failures }).toEqual({ missing: [], failures: [] });
});

test("an SNMP community is named as a secret, and not as added", async () => {
  const { lab } = await cliLab("ios", "snmp-server community watchers RO\n");
  const { share } = await lab.discover();
  expect(share.rest.map(({ reason }) => reason)).toEqual(["secret"]);
  expect(share.added).toEqual([]);
});

test("the empty device has the release of the original, which decides how lines are spelled", async () => {
  const { lab } = await cliLab("ios", "version 12.4\nclock timezone CET 1\n");
  expect((await lab.discover()).share).toMatchObject({ values: 1, inFiles: 1, added: [] });
});

test("a VTEP in the default switch keeps its route distinguisher and target without any VLAN", async () => {
  const options = "/configuration/switch-options";
  const lab = await junosWith({
    [`${portPath("lo0")}/unit[name='0']/family/inet/address[name='192.0.2.1/32']`]: undefined,
    "/configuration/protocols/evpn/encapsulation": "vxlan",
    [`${options}/vtep-source-interface/interface-name`]: "lo0.0",
    [`${options}/route-distinguisher/rd-type`]: "192.0.2.1:7",
    [`${options}/vrf-target/community`]: "target:7:7",
  });
  expect((await lab.discover()).share).toMatchObject({ values: 5, inFiles: 5, added: [] });
});

test("a Junos group without a type may have a peer in the local AS, with a warning", async () => {
  const group = `${BGP}/group[name='mixed']`;
  const values = {
    "/configuration/routing-options/autonomous-system/as-number": "65001",
    [`${group}/neighbor[name='192.0.2.1']/peer-as`]: "65002",
  };
  await expectWholeRebuild({ ...values, [`${group}/neighbor[name='192.0.2.2']/peer-as`]: "65001" });

  const peer = [resource("BGPPeer", "peer", { address: "192.0.2.2", peerAs: 65_001, group: "mixed" })];
  const untyped = await junosWith(values);
  const [output] = await untyped.put(peer);
  expect(output?.edits?.get("r1")?.[0]?.warnings[0]?.message).toContain("group mixed has no type");
  const external = await junosWith({ ...values, [`${group}/type`]: "external" });
  expect((await external.refusals(peer))[0]?.message).toContain("group mixed is not internal");
});

test("Junos groups do not repeat the settings of a process that has only a local AS", async () => {
  await expectWholeRebuild({
    [`${BGP}/local-as/as-number`]: "65001",
    [`${BGP}/hold-time`]: 30,
    [`${BGP}/group[name='core']/type`]: "internal",
    [`${BGP}/group[name='core']/peer-as`]: "65001",
    [`${BGP}/group[name='core']/neighbor[name='192.0.2.1']`]: undefined,
    [`${BGP}/group[name='transit']/type`]: "external",
    [`${BGP}/group[name='transit']/neighbor[name='192.0.2.2']/peer-as`]: "65002",
  });
});

test("IOS 12.0 may spell a VLAN interface in capitals", async () => {
  const old = await cliLab("ios", "version 12.0\ninterface VLAN1\n shutdown\n");
  expect((await old.lab.discover()).share).toMatchObject({ rest: [], added: [] });
  expect(await old.refusal("Interface", { name: "Vlan1" })).toContain("such as VLAN1");
  expect(await old.put("Interface", { name: "VLAN7", description: "office" })).toEqual(
    expect.arrayContaining(["interface VLAN7", "description office"]),
  );
  const recent = await cliLab("ios", "version 15.2\n");
  expect(await recent.refusal("Interface", { name: "VLAN7" })).toContain("expected a full interface name");
});

test("a line in the spelling of another release is named, because the device would not show it so", async () => {
  const lines = "clock timezone CET 1\nrouter ospf 1\n router-id 192.0.2.1\n log-adjacency-changes\n";
  const reasonsOn = async (release: string): Promise<string[]> => {
    const { lab } = await cliLab("ios", `version ${release}\n${lines}`);
    return (await lab.discover()).share.rest.map(({ reason }) => reason);
  };
  expect(await reasonsOn("12.4")).toEqual([]);
  expect(await reasonsOn("15.4")).toEqual(["differs", "differs"]);
});
