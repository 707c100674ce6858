/** No edit of a peer or group loses a filter unnoticed, in any address family. Needs the fabric samples. */
import { expect, test } from "vitest";
import { refusalOf } from "./edits/trial.ts";
import { changeOf } from "./effects.ts";
import type { FamilyCase } from "./family-suite.ts";
import { type ResourceLab, resource } from "./lab.ts";
import { ruleResult } from "./rule-result.ts";

const address = "10.99.0.1";
const peer = (spec: object, more?: object): object => resource("BGPPeer", "peer", { address, ...spec }, more);
const BOTH = { addressFamilies: ["ipv4", "evpn"] };

export function peerFilterTests(
  { family, title }: FamilyCase,
  labs: () => Record<"empty" | "full" | "imported", ResourceLab>,
): void {
  // EOS 4.28 has one policy for the session.
  const hasFamilyPolicies = family === "iosxe" || (family === "openconfig" && title !== "eos-4.28");

  async function withPolicy(start = labs().imported): Promise<ResourceLab> {
    const lab = start.fork();
    const statements = [{ name: 10, action: "reject" }];
    await lab.put([resource("RoutingPolicy", "none", { name: "none", statements })]);
    return lab;
  }

  test.for([
    ["BGPGroup", { name: "transit", importPolicy: "none" }],
    ["BGPPeer", { address: "10.1.0.2", group: "transit", importPolicy: ["none"] }],
  ])("a %s with exclusive: false replaces no policy", async ([kind, spec]) => {
    const lab = await withPolicy();
    expect(await refusalOf(lab, [resource(kind, "own", spec, { exclusive: false })])).toContain("would replace edge");
    expect(await refusalOf(lab, [resource(kind, "own", spec)])).toBeUndefined();
  });

  test("a policy on an EVPN peer has an effect", async () => {
    const [before, spec] = [await withPolicy(labs().empty), { peerAs: 65001, addressFamilies: ["evpn"] }];
    await before.put([resource("BGP", "bgp", { asn: 65001, routerId: "10.0.0.1" }), peer(spec)]);
    const after = before.fork();
    await after.put([peer({ ...spec, importPolicy: "none" })]);
    expect(JSON.stringify(changeOf(before.tree(), after.tree()).effects)).toContain("no longer accepts any");
  });

  if (hasFamilyPolicies) {
    test("a member does not escape its group's policy with a VPN family", async () => {
      const lab = labs().full.fork();
      await lab.put([peer({ group: "transit" })]);
      expect(await refusalOf(lab, [peer({ group: "transit", ...BOTH })])).toContain("would not apply to evpn");
    });

    test("the policy of one family is not the peer's", async () => {
      const lab = labs().full.fork();
      await lab.put([peer({ group: "transit", ...BOTH })]);
      expect(lab.warnings.join()).toContain("does not apply to evpn");
      expect(lab.read("BGPPeer").found.get(` ${address}`).unreadFields).toHaveProperty("importPolicy");
      expect(ruleResult(lab, "BGPPeer", `value.address != '${address}' || value.importPolicy == 'edge'`)).toBe(
        "unknown",
      );
    });
  }

  if (family === "junos" || family === "srlinux")
    test.for([["edge"], [["edge"]]])(
      "a peer behind a guard gets no VPN family: %j",
      async ([exportPolicy], { skip }) => {
        const [lab, spec] = [labs().full.fork(), { peerAs: 64999, exportPolicy }];
        await lab.put([peer(spec)]);
        skip(!lab.text().includes("tenure-guard"), "the modules have no next-policy");
        expect(await refusalOf(lab, [peer({ ...spec, ...BOTH })])).toContain(
          "would reject the device's own evpn routes",
        );
        lab.load(lab.tree());
        expect(await refusalOf(lab, [peer({ peerAs: 64999, ...BOTH })])).toContain("export guard");
      },
    );

  if (family === "junos" || family === "srlinux")
    test("a group with a member behind a guard gets no VPN family", async ({ skip }) => {
      const lab = labs().imported.fork();
      await lab.put([peer({ group: "servers" })]);
      lab.load(lab.tree());
      await lab.put([peer({ group: "servers", exportPolicy: "edge" })]);
      skip(!lab.text().includes("tenure-guard"), "the modules have no next-policy");
      const group = resource("BGPGroup", "own", { name: "servers", ...BOTH });
      expect(await refusalOf(lab, [group])).toContain(`export guard of peer ${address}`);
    });

  if (family === "junos")
    test("a member's families do not silently replace the prefix limit of its group", async () => {
      const lab = labs().imported.fork();
      const unicast = "/configuration/protocols/bgp/group[name='transit']/family/inet/unicast";
      await lab.configure({ [`${unicast}/prefix-limit/maximum`]: 1000 });
      const [fresh, wider] = [lab.fork(), peer({ group: "transit", addressFamilies: ["ipv4", "ipv6"] })];
      await lab.put([peer({ group: "transit" })]);
      for (const each of [fresh, lab]) {
        await each.put([wider]);
        expect(each.warnings.join()).toContain("does not inherit the other family settings of group transit");
      }
    });

  if (family === "iosxe")
    test("removing communities that share an entry gets a warning", async ({ skip }) => {
      const lab = labs().full.fork();
      const list = resource("CommunityList", "pair", { name: "pair", members: ["1:1", "1:2"] });
      skip((await refusalOf(lab, [list])) !== undefined, "the modules have no such entry");
      const statements = [{ name: 10, set: { removeCommunityList: "pair" }, action: "accept" }];
      await lab.put([resource("RoutingPolicy", "clean", { name: "clean", statements })]);
      expect(lab.warnings.join()).toContain("give list pair match: any");
    });
}
