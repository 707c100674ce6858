/** Typed text through a server gives what the same text gives in vtysh. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runningText, settingsOf } from "../support/cli/frr-goals.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters, linesService, summary } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

const RELEASES = process.env["TENURE_TEST_LONG"] === undefined ? FRR_RELEASES.slice(0, 1) : FRR_RELEASES;
const CONFIG = `configure
ip prefix-list OWN seq 5 permit 203.0.113.0/24
route-map IN permit 10
route-map STRICT deny 10
interface lo
 ip address 10.9.0.1/32
router ospf
 network 10.9.0.0/16 area 0
router bgp 64496
 neighbor 192.0.2.1 remote-as 64497
 neighbor 192.0.2.5 remote-as 64498
 neighbor 192.0.2.5 password only-a-test
 address-family ipv4 unicast
  neighbor 192.0.2.1 route-map IN in
  neighbor 192.0.2.5 route-map IN in`;
const HABITS = `conf t
ip route 10.4.0.0 255.255.0.0 null0
ip prefix-list OWN permit 10.4.0.0/16 le 24 ge 20
route-map IN permit 10
set comm 64496:30 64496:4 additive
router ospf
passive-interface e3
max-metric router-lsa administrative
router bgp
bgp graceful-shutdown
no nei 192.0.2.1
nei 192.0.2.5 ebgp-multihop
nei 192.0.2.5 shutdown message new optics
nei 192.0.2.5 route-map STRICT in
network 10.4.0.0/16
address-family ipv4
neighbor 192.0.2.5 activate
end`;
const APPLIED = "applied: r1 applied.";

describe.skipIf(lacksRouters).each(RELEASES)("FRR %s", { timeout: 180_000 }, (release) => {
  let site, cli, router, before;
  const settings = async () => settingsOf(await runningText(router));

  beforeAll(async () => {
    site = await startSite({ skipsPauses: true });
    cli = commandLine(site);
    router = await startFrr(release, "r1");
    site.atEnd(() => router.stop());
    await router.vtysh(CONFIG);
    await cli.add("r1", router.port, router.login);
    before = await settings();
  });
  afterAll(() => site.stop());

  test("the router's own output and a file from another installation change nothing", async () => {
    const printed = await router.vtysh("show running-config");
    expect(await cli.ok("load r1 @ --replace /", printed)).toMatch(/no changes/iu);
    const foreign = printed.replace(/^frr version .*/mu, "frr version 7.5\nhostname other\nline vty");
    const { text } = await cli.tenure("load r1 @ --replace /", foreign);
    expect(text).toMatch(/no changes/iu);
    expect(text).toContain('"hostname other": not loaded');
  });

  test("all mistyped lines are refused at once", async () => {
    const { code, text } = await cli.tenure("load r1 @", "interface e1\n descripton core\n ip ospf cost high");
    expect(code).toBe(1);
    expect(text).toMatch(/cfg:2:[^]*write "description core"[^]*cfg:3:[^]*write ip ospf cost <1-65535>/u);
    expect(text).not.toContain("--allow-unmatched-lines");
  });

  test("a service with derived lines causes no drift, and its removal leaves nothing", async () => {
    const lines =
      "router bgp 64496\n nei 192.0.2.5 bfd profile F\n no bgp default ipv4-unicast\nrouter ospf\n passive-interface e4";
    expect(await cli.apply("service put @", linesService("fast", "r1", [{ lines }]))).toBe(APPLIED);
    await cli.ok("drift r1");
    expect(await cli.apply("service remove fast")).toBe(APPLIED);
    expect(await settings()).toEqual(before);
  });

  test("the AS that a peer loses in a service's group returns with the removal", async () => {
    const lines = "router bgp 64496\n nei G peer-group\n nei G remote-as 64498\n nei 192.0.2.5 peer-group G";
    expect(await cli.apply("service put @", linesService("group", "r1", [{ lines }]))).toBe(APPLIED);
    expect((await settings()).join()).not.toContain("192.0.2.5 remote-as");
    expect(await cli.apply("service remove group")).toBe(APPLIED);
    expect(await settings()).toEqual(before);
  });

  test("well-known communities that are typed as numbers cause no drift", async () => {
    const numbers = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 666, 65_281, 65_282, 65_283, 65_284];
    const communities = numbers.map((number) => `65535:${number}`).join(" ");
    const lines = `bgp community-list standard KNOWN seq 5 permit ${communities}
route-map KNOWN permit 10\n set community ${communities}`;
    expect(await cli.apply("service put @", linesService("known", "r1", [{ lines }]))).toBe(APPLIED);
    await cli.ok("drift r1");
    expect(await cli.apply("service remove known")).toBe(APPLIED);
    expect(await settings()).toEqual(before);
  });

  test("habits are planned in the router's spelling, and end as in vtysh", async () => {
    const plan = await cli.plan("load r1 @", HABITS);
    expect(await cli.ok(`plan show ${plan.plan}`)).toMatch(/\+ +ip route 10.4.0.0\/16 Null0/u);
    expect(summary(await site.apply(plan))).toBe(APPLIED);
    await cli.ok("drift r1");
    const planned = await settings();
    expect(await cli.apply(`plan revert ${plan.plan}`)).toBe(APPLIED);
    expect(await settings()).toEqual(before);
    await router.vtysh(HABITS);
    expect(planned).toEqual(await settings());
  });
});
