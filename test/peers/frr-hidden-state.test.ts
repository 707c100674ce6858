/** The precautions for state that FRR keeps and does not print. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { cliProvider } from "../../providers/cli/cli-provider.ts";
import { cliModel } from "../support/cli/dialects.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";

const TENANT = "router bgp 64500\nrouter bgp 64500 vrf blue";
const L3VPN = `${TENANT}
 bgp router-id 192.0.2.1
 no bgp network import-check
 address-family ipv4 unicast
  network 10.1.0.0/16
  label vpn export auto
  rd vpn export 64500:1
  rt vpn both 64500:1
  export vpn
  import vpn`;
const GROUP = "router bgp 64500\n neighbor UP peer-group\n neighbor UP remote-as 1\n neighbor 192.0.2.9 peer-group UP";
const DRAINED = "router ospf\n max-metric router-lsa administrative\n network 10.0.0.0/8 area 0";

describe.skipIf(lacksRouters).each(FRR_RELEASES)("FRR %s", (release) => {
  let frr, router, connection, factory;
  const running = async () => frr.print((await connection.readConfig(frr.schema)).tree);

  async function converge(text) {
    const base = await connection.readConfig(frr.schema);
    const goal = frr.read(factory + text);
    await connection.writer(frr.profile).commit({ id: "change", base, operations: frr.operations(base.tree, goal) });
    expect(await running()).toBe(frr.print(goal));
  }

  beforeAll(async () => {
    router = await startFrr(release, "r");
    const daemons = await router.vtysh("show daemons");
    frr = await cliModel("frr", daemons.trim().split(/\s+/u));
    connection = await cliProvider.connect({
      endpoint: { kind: "ssh", host: "127.0.0.1", port: router.port, hostKey: { kind: "accept-new" } },
      credentials: { username: "lab", proof: { kind: "private-key", privateKey: router.login.key } },
      profile: frr.profile,
      signal: new AbortController().signal,
      deadline: Infinity,
    });
    factory = await running();
  });
  afterAll(() => Promise.all([connection?.close(), router?.stop()]));

  test("a removed EVPN rd is set again", async () => {
    const withRd = `${TENANT}\n address-family l2vpn evpn\n  rd 64500:7`;
    for (const text of [withRd, TENANT, withRd]) await converge(text);
    expect(await router.vtysh("show bgp vrf blue vni")).toContain("RD: 64500:7");
  });

  test("a rule is not dropped for the twin that it replaces", async () => {
    await converge(
      "access-list A seq 20 permit 10.0.0.0/8 exact-match\naccess-list A seq 30 permit ip host 10.0.0.1 any",
    );
    await converge("access-list A seq 5 permit 10.0.0.0/8\naccess-list A seq 10 permit 10.0.0.1");
    expect(await running()).toContain("access-list A seq 5 permit 10.0.0.0/8\n");
  });

  test("a member's prefix list replaces the distribute list that it inherits", async () => {
    const lists = "ip prefix-list P seq 5 permit 10.0.0.0/8\naccess-list A seq 5 permit 10.1.0.0/16";
    const bound = (line) => `${lists}\n${GROUP}\n address-family ipv4 unicast\n  neighbor ${line} in`;
    await converge(bound("UP distribute-list A"));
    await converge(bound("192.0.2.9 prefix-list P"));
    expect(await running()).not.toContain("distribute-list");
  });

  test("bgpd survives the removal of a new L3VPN", async () => {
    for (const text of [L3VPN, "", L3VPN, ""]) await converge(text);
    expect(await router.vtysh("show daemons")).toContain("bgpd");
  });

  test.runIf(release === "8.4")("a max-metric that is not shown does not return with a later area", async () => {
    await expect(converge(DRAINED)).rejects.toThrow('Tenure sent "no max-metric router-lsa administrative"');
    await router.vtysh("configure\nrouter ospf\narea 1 stub");
    expect(await running()).not.toContain("max-metric");
  });

  test.runIf(release === "10")("a member's line that its group's history hides is negated", async () => {
    const setOn = (peer) => `${GROUP}\n address-family ipv4 unicast\n  neighbor ${peer} addpath-tx-best-selected 2`;
    await converge(setOn("UP"));
    await converge(GROUP);
    await expect(converge(setOn("192.0.2.9"))).rejects.toThrow("set it on the group");
  });

  test("max-metric is written together with the first link", async () => {
    await converge("");
    await converge(`${DRAINED}\ninterface lo\n ip address 10.0.0.1/32`);
    expect(await running()).toContain("max-metric");
  });
});
