/** A new external peer needs policies on every family, unless its document says that all routes pass. */
import { expect, test } from "vitest";
import { describePeer } from "../support/peer-suite.ts";
import { ciSet, missingSet } from "../support/resources/ci-sets.ts";
import { importedLab } from "../support/resources/imported.ts";
import { type ResourceLab, resource } from "../support/resources/lab.ts";

const BGP = { asn: 65001, routerId: "10.0.0.1" };
const POLICY = { name: "edge", statements: [{ name: 10, match: { protocol: "bgp" }, action: "accept" }] };
const BOTH = { importPolicy: "edge", exportPolicy: "edge" };
const peer = (spec: object = {}, more: object = {}) =>
  resource("BGPPeer", "peer", { address: "192.0.2.1", peerAs: 64511, ...spec }, more);

async function guardedLab(family, ...more) {
  const lab = await importedLab(family, [["BGP", BGP], ["RoutingPolicy", POLICY], ...more]);
  lab.isGuarded = true;
  return lab;
}

async function refusals(lab: ResourceLab, ...documents: object[]): Promise<string> {
  return (await lab.refusals(documents)).map(({ code, message }) => `${code} ${message}`).join("\n");
}

for (const family of ["openconfig", "iosxe", "junos", "srlinux"] as const)
  describePeer(`${family}: a new external peer`, missingSet(ciSet(family)), () => {
    test("is refused for each direction without a policy", async () => {
      const lab = await guardedLab(family);
      expect(await refusals(lab, peer())).toMatch(/^unfiltered-peer .*needs importPolicy and exportPolicy/u);
      expect(await refusals(lab, peer({ importPolicy: "edge" }))).toContain("needs exportPolicy");
    });

    test("is accepted with both policies, with allRoutes, or if it is internal", async () => {
      const lab = await guardedLab(family);
      for (const each of [peer(BOTH), peer({}, { allRoutes: true }), peer({ peerAs: BGP.asn })])
        expect(await refusals(lab, each)).toBe("");
    });

    test("may have its policies from a group of the same put", async () => {
      const lab = await guardedLab(family);
      const group = (spec: object) => resource("BGPGroup", "group", { name: "up", peerAs: 64511, ...spec });
      expect(await refusals(lab, group(BOTH), peer({ group: "up" }))).toBe("");
      expect(await refusals(lab, group({}), peer({ group: "up" }))).toContain("unfiltered-peer");
    });

    test("may be an internal one that gets another AS number", async () => {
      const lab = await guardedLab(family);
      await lab.put([peer({ peerAs: BGP.asn })]);
      expect(await refusals(lab, peer())).toContain("unfiltered-peer");
      for (const each of [peer(BOTH), peer({}, { allRoutes: true }), peer({ peerAs: BGP.asn, description: "core" })])
        expect(await refusals(lab, each)).toBe("");
    });

    test("may be an internal one whose group gets another AS number", async () => {
      const inner = { name: "up", peerAs: BGP.asn };
      const lab = await guardedLab(family, ["BGPGroup", inner], ["BGPPeer", { address: "192.0.2.1", group: "up" }]);
      const group = (spec: object) => resource("BGPGroup", "group", { ...inner, ...spec });
      expect(await refusals(lab, group({ peerAs: 64511 }))).toMatch(
        /^unfiltered-peer .*peer 192.0.2.1 becomes external/u,
      );
      for (const each of [group({ peerAs: 64511, ...BOTH }), group({ description: "core" })])
        expect(await refusals(lab, each)).toBe("");
    });

    test("differs from one that exists, which needs no policy", async () => {
      const lab = await guardedLab(family, ["BGPPeer", { address: "192.0.2.1", peerAs: 64511 }]);
      expect(await refusals(lab, peer({ description: "transit" }))).toBe("");
    });
  });

for (const [family, where] of [
  ["junos", { interface: "et-0/0/1" }],
  ["srlinux", { interface: "ethernet-1/1" }],
  ["iosxe", { prefix: "192.0.2.0/24" }],
] as const)
  describePeer(`${family}: dynamic peers`, missingSet(ciSet(family)), () => {
    test("need policies too", async () => {
      const lab = await guardedLab(family, ["BGPGroup", { name: "up", peerAs: 64511 }]);
      const dynamic = (more: object) => resource("BGPDynamicPeer", "any", { ...where, group: "up" }, more);
      expect(await refusals(lab, dynamic({}))).toContain("unfiltered-peer");
      expect(await refusals(lab, dynamic({ allRoutes: true }))).toBe("");
    });

    test("need them when their group becomes external", async () => {
      const lab = await guardedLab(family, ["BGPGroup", { name: "up", peerAs: 64511 }]);
      const group = (peerAs: number) => resource("BGPGroup", "group", { name: "in", peerAs });
      // Junos has no internal peers on an interface.
      const place = family === "junos" ? { prefix: "192.0.2.0/24" } : where;
      const dynamic = (name: string) => resource("BGPDynamicPeer", "any", { ...place, group: name });
      await lab.put([group(BGP.asn), dynamic("in")]);
      expect(await refusals(lab, dynamic("up"))).toContain("unfiltered-peer");
      expect(await refusals(lab, group(64512))).toContain("unfiltered-peer");
    });
  });

for (const family of ["junos", "srlinux"] as const)
  describePeer(`${family}: a new member of an external group`, missingSet(ciSet(family)), () => {
    test.each([
      [undefined, /^unfiltered-peer .*accepts the whole routing table/u],
      [{ prefixList: "own" }, /^$/u],
    ])("whose export policy matches %j gets %s, unless all routes are to pass", async (match, expected) => {
      const lab = await guardedLab(
        family,
        ["PrefixList", { name: "own", entries: [{ prefix: "198.51.100.0/24" }] }],
        ["RoutingPolicy", { name: "out", statements: [{ name: 10, match, action: "accept" }] }],
        ["BGPGroup", { name: "up", peerAs: 64511, importPolicy: "edge", exportPolicy: "out" }],
      );
      expect(await refusals(lab, peer({ group: "up" }))).toMatch(expected);
      expect(await refusals(lab, peer({ group: "up" }, { allRoutes: true }))).toBe("");
    });
  });

describePeer("openconfig: an internal peer", missingSet(ciSet("openconfig")), () => {
  test("needs policies when the local AS changes", async () => {
    const lab = await importedLab("openconfig", [["RoutingPolicy", POLICY]]);
    lab.isGuarded = true;
    const bgp = (asn: number) => resource("BGP", "bgp", { ...BGP, asn });
    await lab.put([bgp(BGP.asn), peer({ peerAs: BGP.asn })]);
    expect(await refusals(lab, bgp(65002))).toMatch(/^unfiltered-peer .*peer 192.0.2.1 becomes external/u);
    expect(await refusals(lab, bgp(65002), peer({ peerAs: 65002 }))).toBe("");
  });
});
