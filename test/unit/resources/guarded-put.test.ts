/** What the put of a user's documents refuses until they ask for it: a peer without policies, and a wait. */
import { describe, expect, test } from "vitest";
import { cliLab } from "../../support/resources/cli-lab.ts";
import { importedLab } from "../../support/resources/imported.ts";
import { type ResourceLab, resource } from "../../support/resources/lab.ts";

const BGP = { asn: 65001, routerId: "10.0.0.1" };
const POLICY = { name: "edge", statements: [{ name: 10, action: "accept" }] };
const peer = (spec: object = {}, more: object = {}) =>
  resource("BGPPeer", "peer", { address: "192.0.2.1", peerAs: 64511, ...spec }, more);

async function refusals(lab: ResourceLab, ...documents: object[]): Promise<string> {
  return (await lab.refusals(documents)).map(({ code, message }) => `${code} ${message}`).join("\n");
}

test.each([
  ["", /allRoutes cannot apply/u],
  [" no bgp ebgp-requires-policy\n", /^$/u],
])("frr with %j: allRoutes is accepted only if the routes would pass", async (setting, expected) => {
  const { lab } = await cliLab("frr", `router bgp 65001\n${setting}exit\n`);
  lab.isGuarded = true;
  expect(await refusals(lab, peer())).toContain("needs importPolicy and exportPolicy");
  expect(await refusals(lab, peer({}, { allRoutes: true }))).toMatch(expected);
});

describe("a resource that needs missing configuration", () => {
  const bgp = resource("BGP", "bgp", BGP);
  const internal = (more: object = {}) => peer({ peerAs: BGP.asn }, more);

  async function withoutBgp(isGuarded = true): Promise<ResourceLab> {
    return Object.assign(await importedLab("junos", [["RoutingPolicy", POLICY]]), { isGuarded });
  }

  test("is refused, unless the same put supplies that", async () => {
    const lab = await withoutBgp();
    expect(await refusals(lab, internal())).toBe("FailedPrecondition on r1: BGPPeer 192.0.2.1: BGP is not configured");
    expect(await refusals(lab, internal(), bgp)).toBe("");
  });

  test("waits if it asks to, and proceeds with a later put", async () => {
    const lab = await withoutBgp();
    await lab.put([internal({ wait: true })]);
    await lab.put([bgp]);
    expect(lab.text()).toContain("192.0.2.1");
  });

  test("keeps waiting if it would become a peer without policies, and its next put says so", async () => {
    const lab = await withoutBgp();
    await lab.put([peer({}, { wait: true })]);
    await lab.put([bgp]);
    expect(lab.text()).not.toContain("192.0.2.1");
    expect(await refusals(lab, peer({}, { wait: true }))).toContain("unfiltered-peer");
  });

  test("behaves as before while its stored document is unchanged", async () => {
    const lab = await withoutBgp(false);
    await lab.put([peer()]);
    lab.isGuarded = true;
    expect([await refusals(lab, peer()), await refusals(lab, peer({ description: "x" }))]).toEqual([
      "",
      expect.stringContaining("FailedPrecondition"),
    ]);
    await lab.put([bgp]);
    expect(lab.text()).toContain("192.0.2.1");
  });
});
