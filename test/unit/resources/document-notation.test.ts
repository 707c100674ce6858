/** The `notation` member of a portable document: what discovery writes into it, and what a put makes of it. */
import { expect, test } from "vitest";
import { pathText } from "../../../model/tree.ts";
import { junosRewrites, rewrite } from "../../support/resources/foreign-notation.ts";
import { adopt, changedPaths, emptyLab, importedLab } from "../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../support/resources/lab.ts";
import { expectRebuild } from "../../support/resources/rebuild.ts";
import { add, labWithTenants } from "../../support/resources/tenants.ts";

const PORT = "/configuration/interfaces/interface[name='et-0/0/1']";
const OPTIONS = "/configuration/policy-options";

const empty = await emptyLab("junos");
const noted = (kind: string, spec: object, junos: object) => resource(kind, "subject", spec, { notation: { junos } });

/** The values whose paths have this text, from there on. */
function valuesIn(lab: ResourceLab, part: string): string[] {
  return [...lab.desired.items.values()]
    .flatMap(({ item }) => ("value" in item && item.path.includes(part) ? item : []))
    .map(({ path, value }) => `${path.slice(path.indexOf(part))} ${pathText(value)}`.trim())
    .sort();
}

async function after(start: ResourceLab, ...documents: readonly object[]): Promise<ResourceLab> {
  const lab = start.fork();
  for (const document of documents) await lab.put([document]);
  return lab;
}

test("discovered files rebuild a router that is written in other notations, and add nothing", async () => {
  const router = await labWithTenants("junos", [11]);
  await rewrite(router, junosRewrites(11));
  await router.configure({
    [`${PORT}/mtu`]: 9216,
    [`${PORT}/unit[name='0']/description`]: "uplink",
    [`${PORT}/unit[name='0']/family/inet/mtu`]: 9000,
    [`${PORT}/unit[name='0']/family/inet6/address[name='2001:db8:00::1/64']`]: undefined,
    [`${OPTIONS}/prefix-list[name='hosts']/prefix-list-item[name='192.0.2.1/32']`]: undefined,
    [`${OPTIONS}/policy-statement[name='direct']/from/protocol`]: "direct",
    [`${OPTIONS}/policy-statement[name='direct']/then/accept`]: undefined,
    "/configuration/chassis/aggregated-devices/ethernet/device-count": 2,
    "/configuration/routing-instances/instance[name='vrf11']/protocols/bgp/group[name='ce11']/neighbor[name='10.11.2.2']/peer-as": 64_511,
  });
  const { findings, missing, failures, text } = await expectRebuild(router);
  expect({ missing, failures, added: findings.share.added }).toEqual({ missing: [], failures: [], added: [] });
  expect(text).toContain('vrf-target/community: "target:${self.importTarget}"');
  expect(text).not.toContain("not in this document");
});

test("a configuration in Tenure's notation gets none", async () => {
  const { text } = await expectRebuild(await labWithTenants("junos", [11]));
  expect(text).not.toContain("notation:");
});

const vrf = { name: "red", routeDistinguisher: "65001:2" };
const oneTarget = { use: { "vrf-target/community": "target:65001:1" } };

test.for([
  [{ importTarget: "65001:2", exportTarget: "65001:2" }, ["vrf-target/community target:65001:2"]],
  [
    { importTarget: "65001:2", exportTarget: "65001:3" },
    ["vrf-target/export target:65001:3", "vrf-target/import target:65001:2"],
  ],
  [{}, []],
] as const)("a copy with the targets %j never gets that of its notation", async ([targets, expected]) => {
  const document = noted("VRF", { ...vrf, ...targets }, oneTarget);
  const lab = await after(empty, document);
  expect(valuesIn(lab, "vrf-target")).toEqual(expected);
  expect(lab.status("subject")).toBe("consistent");
  expect(changedPaths(lab, await after(lab, document))).toEqual([]);
});

const twoMtus = { use: { mtu: 9216, "unit[name='0']/family/inet/mtu": "${self.mtu}" } };
const port = (mtu?: number) => noted("Interface", { name: "et-0/0/1", mtu, ipv4: ["10.0.0.0/31"] }, twoMtus);

test.for([
  [9000, ["mtu 9000", "mtu 9216"]],
  [1500, ["mtu 1500", "mtu 9216"]],
  [9500, ["mtu 9500", "mtu 9514"]],
  [undefined, []],
] as const)("the field mtu: %s decides, in a copy and in its later edit", async ([mtu, expected]) => {
  expect(valuesIn(await after(empty, port(mtu)), "mtu")).toEqual(expected);
  expect(valuesIn(await after(empty, port(9000), port(mtu)), "mtu")).toEqual(expected);
});

test("a trunk does not get the VLANs of its notation", async () => {
  const lab = empty.fork();
  await add(lab, [
    ["VLAN", { id: 10 }],
    ["VLAN", { id: 11 }],
  ]);
  const trunk = { name: "et-0/0/1", switchport: { mode: "trunk", vlans: [10] } };
  await lab.put([
    noted("Interface", trunk, { use: { "unit[name='0']/family/ethernet-switching/vlan/members": ["10-11"] } }),
  ]);
  expect([...lab.read("Interface").found.values()][0].spec.switchport.vlans).toEqual([10]);
});

test("an omitted node is written once a field needs it", async () => {
  const router = await importedLab("junos", [["BGP", { asn: 65001 }]]);
  const group = (more: object) =>
    noted("BGPGroup", { name: "ce", peerAs: 65002, ...more }, { omit: { "family/inet/unicast": {} } });
  const families = (lab: ResourceLab) => [...lab.read("BGPGroup").found.values()][0].spec.addressFamilies;
  expect(families(await after(router, group({})))).toBeUndefined();
  expect(families(await after(router, group({}), group({ addressFamilies: ["ipv4", "ipv6"] })))).toEqual([
    "ipv4",
    "ipv6",
  ]);
});

test("a plan warns if a new peer goes without Tenure's export policy", async () => {
  const statements = [{ name: "all", action: "accept" }];
  const specs = [
    ["BGP", { asn: 65001 }],
    ["RoutingPolicy", { name: "out", statements, otherwise: "reject" }],
  ] as const;
  const router = await importedLab("junos", specs);
  const original = router.fork();
  const group = "/configuration/protocols/bgp/group[name='tenure-external']";
  await original.configure({
    [`${group}/type`]: "external",
    [`${group}/neighbor[name='10.0.0.2']/peer-as`]: 65002,
    [`${group}/neighbor[name='10.0.0.2']/export`]: "out",
  });
  const lab = await after(router, await adopt(original, "BGPPeer", "10.0.0.2"));
  expect(valuesIn(lab, "export")).toEqual(["export[.='out'] out"]);
  expect(lab.warnings.join()).toMatch(/notation omits .* check which routes are accepted and advertised/u);
});

test("an object that exists keeps its own notation", async () => {
  const spec = { ...vrf, importTarget: "65001:1", exportTarget: "65001:1" };
  const router = await importedLab("junos", [["VRF", spec]]);
  expect(changedPaths(router, await after(router, noted("VRF", spec, oneTarget)))).toEqual([]);
});

test("a routed EVPNInstance needs no VTEP", async () => {
  const router = await importedLab("junos", [["VRF", { ...vrf, importTarget: "65001:1", exportTarget: "65001:1" }]]);
  const lab = await after(router, resource("EVPNInstance", "subject", { vrf: "red", vni: 5000 }));
  expect(lab.status("subject")).toBe("consistent");
});

test.for([
  [{ use: { "vrf-goal": "x" } }, /vrf-goal/u],
  [{ omit: { "/configuration/system/login/user[name='a']/authentication/encrypted-password": "hunter2" } }, /secret/u],
  [{ keep: {} }, /keep|unknown field/u],
] as const)("the notation %j is refused", async ([notation, message]) => {
  const messages = (await empty.refusals([noted("VRF", vrf, notation)])).map((each) => each.message).join();
  expect(messages).toMatch(message);
  expect(messages).not.toContain("hunter2");
});

test.for([
  { notation: { junos: { use: { "authentication-key": "hunter2" } } } },
  { native: { junos: { "authentication-key": "hunter2" } } },
])("a document that waits cannot keep the secret of %j", async (member) => {
  const peer = { address: "10.0.0.2", peerAs: 65002, vrf: "later" };
  const refusals = await empty.refusals([resource("BGPPeer", "subject", peer, member)]);
  expect(refusals.map(({ message }) => message).join()).toMatch(/secret/u);
});

test("a unit that is copied to an untagged port gets the tagging that its notation omits", async () => {
  const unit = noted("Interface", { name: "et-0/0/1.5", vlan: 5 }, { omit: { "../vlan-tagging": true } });
  expect(valuesIn(await after(empty, unit), "vlan-tagging")).toHaveLength(1);
});

test.for([
  ["10.0.0.7:9", 0],
  ["10.0.0.6:9", 1],
] as const)("a VTEP on 10.0.0.7 with the route distinguisher %s gets %i warnings", async ([distinguisher, count]) => {
  const leaf = await importedLab("junos", [["Interface", { name: "lo0", ipv4: ["10.0.0.7/32"] }]]);
  const use = {
    "/configuration/switch-options/route-distinguisher/rd-type": distinguisher,
    "/configuration/switch-options/vtep-source-interface/interface-name": "lo0.0",
  };
  const { warnings } = await after(leaf, noted("VTEP", { sourceInterface: "lo0" }, { use }));
  expect(warnings.filter((each) => each.includes("no other VTEP"))).toHaveLength(count);
});

const INTERVAL = "bfd-liveness-detection/minimum-interval";
const bfdGroup = { name: "ce", peerAs: 65002, bfd: true };
const withInterval = (interval: number) => noted("BGPGroup", bfdGroup, { use: { [INTERVAL]: interval } });

test.for(["created", "adopted"])(
  "an edit of a value without a field is written, if the object was %s",
  async (origin) => {
    const lab = await after(await importedLab("junos", [["BGP", { asn: 65001 }]]), withInterval(3000));
    if (origin === "adopted") lab.forgetServices();
    await lab.put([withInterval(3000)]);
    expect(lab.warnings).toEqual([]);
    lab.repair = false;
    await lab.put([withInterval(300)]);
    expect(valuesIn(lab, "minimum-interval")).toEqual(["minimum-interval 300"]);
    expect(lab.status("subject")).toBe("consistent");
    lab.repair = true;
    await lab.put([withInterval(300)]);
    expect(valuesIn(lab, "minimum-interval")).toEqual(["minimum-interval 300"]);
  },
);

test("an edit of one leaf of a setting leaves the device's value of the other", async () => {
  const withTimers = (interval: number, multiplier: number) =>
    noted("BGPGroup", bfdGroup, { use: { "bfd-liveness-detection": { "minimum-interval": interval, multiplier } } });
  const native = { junos: { "bfd-liveness-detection": { "minimum-interval": 300, multiplier: 5 } } };
  const router = await importedLab("junos", [["BGP", { asn: 65001 }]]);
  const lab = await after(router, resource("BGPGroup", "subject", bfdGroup, { native }));
  lab.forgetServices();
  await lab.put([withTimers(300, 4)]);
  lab.repair = false;
  await lab.put([withTimers(500, 4)]);
  expect(valuesIn(lab, "minimum-interval")).toEqual(["minimum-interval 500"]);
  expect(valuesIn(lab, "multiplier")).toEqual(["multiplier 5"]);
});

test("an edit of a value that follows a field is refused", async () => {
  const spec = { ...vrf, importTarget: "65001:1", exportTarget: "65001:1" };
  const lab = await after(empty, noted("VRF", spec, oneTarget));
  const refusals = await lab.refusals([noted("VRF", spec, { use: { "vrf-target/community": "target:65001:9" } })]);
  expect(refusals.map(({ message }) => message).join()).toMatch(/vrf-target community follows a field/u);
});

test("discovery writes a value without a field under native, where an edit changes it", async () => {
  const router = await after(await importedLab("junos", [["BGP", { asn: 65001 }]]), withInterval(100));
  router.forgetServices();
  const { text, missing } = await expectRebuild(router);
  expect(missing).toEqual([]);
  expect(text).toContain(`native:\n  junos:\n    ${INTERVAL}: 100\n`);
  expect(text).not.toContain("notation:");
  await router.put(text);
  router.repair = false;
  await router.put(text.replace(": 100\n", ": 250\n"));
  expect(valuesIn(router, "minimum-interval")).toEqual(["minimum-interval 250"]);
});

test("the first put warns of a value that an existing object does not get", async () => {
  const lab = await after(await importedLab("junos", [["BGP", { asn: 65001 }]]), withInterval(3000));
  lab.forgetServices();
  await lab.put([withInterval(300)]);
  expect(lab.warnings.join()).toMatch(/does not change the existing .*minimum-interval/u);
});

test("a copy onto a spare port gets its notation, keeps it, and leaves with its service", async () => {
  const spare = await importedLab("junos", [["Interface", { name: "et-0/0/1", description: "spare" }]]);
  const lab = await after(spare, port(9000));
  expect(valuesIn(lab, "mtu")).toEqual(["mtu 9000", "mtu 9216"]);
  expect(changedPaths(lab, await after(lab, port(9000), port(9000)))).toEqual([]);
  expect(valuesIn(await after(lab, port(1500)), "mtu")).toEqual(["mtu 1500", "mtu 9216"]);
  expect(valuesIn(await after(lab, port(9500)), "mtu")).toEqual(["mtu 9500", "mtu 9514"]);
  lab.remove("subject");
  expect(changedPaths(spare, lab)).toEqual([]);
});

test("a port that is in use keeps its own notation", async () => {
  const used = await importedLab("junos", [["Interface", { name: "et-0/0/1", ipv4: ["10.0.0.0/31"] }]]);
  expect(valuesIn(await after(used, port(9000), port(9000)), "mtu")).toEqual(["mtu 9014"]);
});
