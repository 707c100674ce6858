/** Rules on BGPPeer see the sessions that have no neighbor address, with the settings of their group. */
import { expect, test } from "vitest";
import { importedLab } from "../../support/resources/imported.ts";
import { planVerdict, ruleResult } from "../../support/resources/rule-result.ts";

const HAS_IMPORT = "!value.external || has(value.importPolicy)";
const PORTS = { junos: "et-0/0/1", srlinux: "ethernet-1/1" };
const SRLINUX = "/srl_nokia-network-instance:network-instance[name='default']/protocols/bgp";

function leaf(family, group, peer = {}) {
  return importedLab(family, [
    ["BGP", { asn: 65001, routerId: "10.0.0.1" }],
    ["RoutingPolicy", { name: "in", statements: [], otherwise: "accept" }],
    ["BGPGroup", { name: "spines", ...group }],
    ["BGPDynamicPeer", { interface: PORTS[family], group: "spines", ...peer }],
  ]);
}

test.for(["junos", "srlinux"])("%s: an unnumbered peer passes only with its group's policy", async (family) => {
  expect(ruleResult(await leaf(family, { peerAs: 65100, importPolicy: "in" }), "BGPPeer", HAS_IMPORT)).toBe("pass");
  expect(ruleResult(await leaf(family, { peerAs: 65100 }), "BGPPeer", HAS_IMPORT)).toBe("fail");
});

test.for([
  [[65100], { "value.peerAs == 65100": "pass", "value.external": "pass" }],
  [["65100-65109"], { "value.peerAs == 65100": "unknown", "value.external": "pass" }],
  [["65001-65002"], { "value.peerAs in [65001, 65002]": "pass", "value.external": "fail", "!value.external": "fail" }],
  [[65001], { "value.peerAs == 65001 && !value.external": "pass" }],
])("an interface that allows the AS numbers %j", async ([allowedAs, results]) => {
  const lab = await leaf("srlinux", {}, { allowedAs });
  for (const [condition, result] of Object.entries(results))
    expect(ruleResult(lab, "BGPPeer", condition), condition).toBe(result);
});

test("a new dynamic peer is refused for a violation, and for a field that cannot be read", async () => {
  const before = await importedLab("srlinux", [["BGP", { asn: 65001, routerId: "10.0.0.1" }]]);
  const after = await leaf("srlinux", {}, { allowedAs: ["65100-65109"] });
  const verdict = (condition) => planVerdict(before, after, "BGPPeer", condition);
  expect(verdict("value.peerAs != value.localAs")).toBe("refused");
  expect(verdict("has(value.description)")).toBe("refused");
  expect(verdict(HAS_IMPORT)).toBe("refused");
  expect(verdict("value.external")).toBe("allowed");
});

test("a link-local neighbor has its group's policy", async () => {
  const lab = await leaf("srlinux", { peerAs: 65100, importPolicy: "in" });
  await lab.configure({ [`${SRLINUX}/neighbor[peer-address='fe80::1%ethernet-1/2.0']/peer-group`]: "spines" });
  expect(ruleResult(lab, "BGPPeer", "value.importPolicy == 'in'")).toBe("pass");
  expect(ruleResult(lab, "BGPPeer", "value.dynamic || value.address.startsWith('fe80::1')")).toBe("pass");
  expect(lab.read("BGPPeer").found.size).toBe(0);
});

test.for([
  ["protocols/bgp/group[name='<*>']/import", "in", HAS_IMPORT],
  ["protocols/bgp/group[name='<*>']/hold-time", 30, "!has(value.holdTime)"],
])("an unnumbered peer that has %s from a Junos configuration group is unknown", async ([path, value, condition]) => {
  const lab = await leaf("junos", { peerAs: 65100 });
  await lab.configure({ "/configuration/apply-groups": "base", [`/configuration/groups[name='base']/${path}`]: value });
  expect(ruleResult(lab, "BGPPeer", condition)).toBe("unknown");
});

test("a peer is not taken for iBGP if a configuration group gives its VRF another AS", async () => {
  const lab = await importedLab("junos", [
    ["BGP", { asn: 65001, routerId: "10.0.0.1" }],
    ["VRF", { name: "red" }],
  ]);
  const instance = "routing-instances/instance[name='red']";
  await lab.configure({
    "/configuration/apply-groups": "base",
    [`/configuration/groups[name='base']/${instance}/routing-options/autonomous-system/as-number`]: "65009",
    [`/configuration/${instance}/protocols/bgp/group[name='ce']/neighbor[name='192.0.2.1']/peer-as`]: "65001",
  });
  expect(ruleResult(lab, "BGPPeer", HAS_IMPORT)).toBe("unknown");
});
