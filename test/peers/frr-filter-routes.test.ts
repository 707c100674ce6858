/** A plan names the present routes of a real FRR router that its policy affects, and the router then agrees. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { startSite } from "../support/pipeline-site.ts";
import { UNDRAIN, procedureLab } from "../support/procedure-lab.ts";

const ISP = "203.0.113.2";
const LOST = "192.0.2.0/28";
const KEPT = "192.0.2.16/28";
const NEW = "192.0.2.128/28";
const THEIRS = ["198.51.100.0/28", "198.51.100.16/28"];
const REJECTED = "198.51.100.32/28";
const CHECKED = "--check state --check-delay 0s --settle 0s --check-hold 0s";
const WITHDRAW = `ip prefix-list OURS seq 2 deny ${LOST}\n`;
const ACCEPT = `ip prefix-list CUSTOMER seq 20 permit ${REJECTED}\n`;

const router = (own, asn, peer, peerAsn, networks) => `bgp route-map delay-timer 1
router bgp ${asn}
bgp router-id ${own}
no bgp ebgp-requires-policy
no bgp network import-check
coalesce-time 0
neighbor ${peer} remote-as ${peerAsn}
neighbor ${peer} timers connect 1
address-family ipv4 unicast
${networks.map((prefix) => `network ${prefix}`).join("\n")}`;

const EDGE = `interface to-isp
ip address 203.0.113.1/30
exit
ip route ${NEW} blackhole
ip prefix-list OURS seq 10 permit 192.0.2.0/25 le 28
ip prefix-list FIRST seq 10 permit ${THEIRS[0]}
ip prefix-list CUSTOMER seq 10 permit 198.51.100.0/27 le 28
bgp community-list standard BLOCKED seq 5 permit 64500:666
route-map OUT deny 10
match community BLOCKED
route-map OUT permit 20
route-map IN permit 20
exit
${router("203.0.113.1", 64500, ISP, 64501, [LOST, KEPT, NEW])}
neighbor ${ISP} prefix-list OURS out
neighbor ${ISP} prefix-list CUSTOMER in
neighbor ${ISP} route-map OUT out
neighbor ${ISP} route-map IN in`;

describe.skipIf(lacksRouters)("an FRR edge", () => {
  let site, lab, edge, isp;

  /** Waits until the provider has exactly these prefixes of the edge. */
  const ispHas = (prefixes) =>
    eventually("the provider's table", async () => {
      const { routes } = JSON.parse(await isp.vtysh("show bgp ipv4 unicast json"));
      expect(Object.keys(routes).sort()).toEqual([...prefixes, ...THEIRS, REJECTED].sort());
      return true;
    });

  const edgeShows = (command, text) =>
    eventually(`${text} in ${command}`, async () => (await edge.vtysh(command)).includes(text) || undefined);

  beforeAll(async () => {
    site = await startSite({ transaction: {} });
    lab = procedureLab(site);
    edge = await FrrRouter.start("e1", ["zebra", "staticd", "bgpd"]);
    isp = await FrrRouter.start("isp", ["zebra", "bgpd"]);
    await edge.connect(isp);
    await edge.vtysh(`configure\n${EDGE}`);
    await isp.vtysh(
      `configure\ninterface to-e1\nip address ${ISP}/30\nexit\n${router(ISP, 64501, "203.0.113.1", 64500, [...THEIRS, REJECTED])}`,
    );
    await ispHas([LOST, KEPT]);
    await edgeShows("show ip route", THEIRS[1]);
    await lab.add("e1", edge.port, edge.login, "--provider cli --provider-option managementSource=127.0.0.1");
  });
  afterAll(() => Promise.all([site, edge, isp].map((each) => each?.stop())));

  test("a plan that would fail its check is refused until it states the loss", async () => {
    expect((await lab.tenure(`load e1 @ ${CHECKED}`, WITHDRAW)).text).toContain(
      `e1 would stop advertising ${LOST} to ${ISP}. Nothing was sent. If that is intended, repeat the command with --expect-loss ${LOST}`,
    );
    const plan = await lab.plan(`load e1 @ ${CHECKED} --expect-loss ${LOST}`, WITHDRAW);
    expect(plan.cautions).toEqual([`e1: ${ISP} is sent ${LOST} today, and will lose it`]);
  });

  test("a procedure names the step and its check", async () => {
    const drain = { name: "drain", load: { text: "router bgp 64500\n bgp graceful-shutdown\n" } };
    const procedure = (stated) => ({
      each: "e1",
      steps: [drain, { name: "filter", load: { text: WITHDRAW }, ...stated }, { check: "state" }, UNDRAIN],
    });
    expect(await lab.refusal(procedure())).toContain(`add to the step: expectLoss: ["${LOST}"]`);
    const { plan, cautions } = await lab.create(procedure({ expectLoss: [LOST] }));
    expect(cautions).toEqual([`e1: in step 2 (filter), ${ISP} is sent ${LOST} today, and will lose it`]);
    expect(await lab.ok(`plan show ${plan}`)).toContain(`Expected loss: ${LOST}.`);
  });

  test("an inbound policy names the accepted routes", async () => {
    const text =
      "route-map IN deny 10\n match ip address prefix-list FIRST\nroute-map IN permit 20\n set local-preference 50\n";
    const { cautions } = await lab.plan("load e1 @ --no-check", text);
    expect(cautions).toEqual([
      `e1: ${THEIRS[0]} is accepted from ${ISP} today, and will be rejected`,
      `e1: ${THEIRS[1]} is accepted from ${ISP} today, and its attributes will change`,
    ]);
  });

  test("a leak names the routes of the BGP table by their source, and not the link's own prefix", async () => {
    const { cautions } = await lab.plan(
      `load e1 @ --expect-gain ${ISP}`,
      "ip prefix-list OURS seq 30 permit 0.0.0.0/0 le 32\n",
    );
    expect(cautions).toEqual([
      `e1: ${ISP} is sent 2 prefixes today, and will be sent up to 3 more: 2 learned from ${ISP}, ${NEW}`,
    ]);
  });

  test("a new peer has its findings, and neither a reset nor a listing", async () => {
    const peer = "neighbor 203.0.113.14";
    const bindings = `address-family ipv4 unicast\n  ${peer} prefix-list FIRST in\n  ${peer} prefix-list OURS out\n`;
    const { plan, cautions } = await lab.plan("load e1 @", `router bgp 64500\n ${peer} remote-as 64497\n ${bindings}`);
    const shown = await lab.ok(`plan show ${plan}`);
    expect(shown).toContain(`now accepts ${THEIRS[0]}`);
    expect(shown).toContain("now advertises 192.0.2.0/25 le 28");
    expect(shown).not.toMatch(/reset|disruptive|not computed for "neighbor \S+ prefix-list/u);
    expect(cautions).toEqual([]);
  });

  test("a router that does not keep its rejected routes names none, and gives no warning", async () => {
    expect((await lab.plan("load e1 @", ACCEPT)).cautions).toEqual([]);
  });

  test("with soft reconfiguration, the plan names the rejected route that the router then accepts", async () => {
    const keep = `router bgp 64500\n address-family ipv4 unicast\n  neighbor ${ISP} soft-reconfiguration inbound\n`;
    await site.apply(await lab.plan("load e1 @", keep));
    await edgeShows(`show bgp ipv4 unicast neighbors ${ISP} received-routes`, REJECTED);
    expect(await edge.vtysh("show ip route")).not.toContain(REJECTED);

    const plan = await lab.plan("load e1 @", ACCEPT);
    expect(plan.cautions).toEqual([`e1: ${REJECTED} is rejected from ${ISP} today, and will be accepted`]);
    expect((await site.apply(plan)).state).toBe("applied");
    await edgeShows("show ip route", REJECTED);
  });

  test("other routes leave the approved change as it is, and the peer gets what the plan has named", async () => {
    const text = `${WITHDRAW}ip prefix-list OURS seq 20 permit ${NEW}\n`;
    const first = await lab.plan(`load e1 @ --expect-loss ${LOST}`, text);
    expect(first.cautions).toEqual([
      `e1: ${ISP} is sent ${LOST} today, and will lose it`,
      `e1: ${ISP} is sent 2 prefixes today, and will be sent up to 1 more: ${NEW}`,
    ]);

    await isp.vtysh("configure\nrouter bgp 64501\nneighbor 203.0.113.1 shutdown");
    await eventually(
      "the session to end",
      async () => !(await edge.vtysh("show bgp neighbors")).includes("= Established") || undefined,
    );
    const second = await lab.plan(`load e1 @ --expect-loss ${LOST}`, text);
    expect([second.cautions, second.sections]).toEqual([[], first.sections]);

    await isp.vtysh("configure\nrouter bgp 64501\nno neighbor 203.0.113.1 shutdown");
    expect((await site.apply(first)).state).toBe("applied");
    await ispHas([KEPT, NEW]);
  });
});
