/** Effects and management access on the module sets for CI. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { peerPath } from "../support/peer-folder.ts";
import { describePeer } from "../support/peer-suite.ts";
import { CI_SETS, missingSet } from "../support/resources/ci-sets.ts";
import { effectSuite } from "../support/resources/effect-suite.ts";
import { changeOf } from "../support/resources/effects.ts";
import { ResourceLab, resource } from "../support/resources/lab.ts";
import { RESOURCE_MODULES, compileSet } from "../support/resources/module-set.ts";

const missing = existsSync(peerPath("yang-sets", "pyang")) ? undefined : "run scripts/install-peers yang-sets";

for (const set of CI_SETS.filter(({ family }) => family !== "ietf"))
  describePeer(`effects on ${set.family}`, missingSet(set), () => {
    effectSuite(set);
  });

describePeer("effects of edits on iosxe", missing, () => {
  const paths = ["ios-xe", "ietf"].map((name) => peerPath("yang-sets", name));
  const native = "/Cisco-IOS-XE-native:native";

  async function messages(specs: readonly object[], before: Record<string, unknown>, after: Record<string, unknown>) {
    const schema = await compileSet({ paths, implement: RESOURCE_MODULES.iosxe });
    const tree = async (values: Record<string, unknown>) => {
      const lab = new ResourceLab(schema);
      if (specs.length > 0) await lab.put(specs);
      lab.forgetServices();
      if (Object.keys(values).length > 0) await lab.configure(values);
      return lab.tree();
    };
    const { effects } = changeOf(await tree(before), await tree(after));
    expect(effects.filter(({ operations }) => operations.length === 0)).toEqual([]);
    return effects.map(({ message }) => message);
  }

  test("the access VLAN of a port without a mode", async () => {
    const vlan = `${native}/interface/GigabitEthernet[name='1']/switchport/Cisco-IOS-XE-switch:access/vlan/vlan`;
    expect(await messages([], { [vlan]: 10 }, { [vlan]: 20 })).toEqual(["the VLANs of GigabitEthernet1 change"]);
  });

  test.each([
    [
      "router/Cisco-IOS-XE-bgp:bgp[id='65001']/address-family/no-vrf/ipv4[af-name='unicast']/ipv4-unicast/redistribute/static/default/route-map",
      "the effect is unknown. Not modelled: the match on community list marked, which this use may skip",
    ],
    ["vrf/definition[name='A']/address-family/ipv4/import/map", "with community 65001:1"],
  ])("a match on communities, for %s", async (use, finding) => {
    const schema = await compileSet({ paths, implement: RESOURCE_MODULES.iosxe });
    const tree = async (...statements: object[]) => {
      const lab = new ResourceLab(schema);
      await lab.put([
        resource("CommunityList", "marked", { name: "marked", members: ["65001:1"] }),
        resource("RoutingPolicy", "own", { name: "own", statements }),
        resource("BGP", "bgp", { asn: 65001 }),
      ]);
      lab.forgetServices();
      await lab.configure({ [`${native}/${use}`]: "own" });
      return lab.tree();
    };
    const marked = { name: "10", match: { communityList: "marked" }, action: "reject" };
    const rest = { name: "20", action: "accept" };
    const { effects } = changeOf(await tree(rest), await tree(marked, rest));
    expect(effects.map(({ filter }) => filter?.findings[0])).toEqual([expect.stringContaining(finding)]);
  });

  test("a prefix list that a policy names is detached elsewhere", async () => {
    const statements = [{ name: "10", match: { prefixList: "own" }, action: "accept" }];
    const specs = [
      resource("PrefixList", "own", { name: "own", entries: [{ prefix: "10.0.0.0/8" }] }),
      resource("RoutingPolicy", "edge", { name: "edge", statements }),
      resource("BGP", "bgp", { asn: 65001 }),
    ];
    const bgp = `${native}/router/Cisco-IOS-XE-bgp:bgp[id='65001']`;
    const neighbor = `${bgp}/address-family/no-vrf/ipv4[af-name='unicast']/ipv4-unicast/neighbor[id='192.0.2.1']`;
    const peer = { [`${bgp}/neighbor[id='192.0.2.1']/remote-as`]: 65002, [neighbor]: undefined };
    const filtered = { ...peer, [`${neighbor}/prefix-list[inout='in']/prefix-list-name`]: "own" };
    expect(await messages(specs, filtered, peer)).toContain("the use of prefix list own changes");
  });
});
