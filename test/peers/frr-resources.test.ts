/** A real FRR router is discovered and adopted, and gets a peer that is copied in its files. */
import { readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters, summary } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { startSite } from "../support/pipeline-site.ts";

const SIBLING = "192.0.2.2";
const COPY = "192.0.2.6";

const EDGE = `configure
interface to-isp1
ip address 192.0.2.1/30
interface to-isp2
ip address 192.0.2.5/30
exit
ip prefix-list OWN seq 5 permit 203.0.113.0/24
ip prefix-list TRANSIT seq 5 permit 198.51.100.0/24 le 25
bgp as-path access-list LOCAL seq 5 permit ^$
bgp community-list standard DROP seq 5 permit blackhole
route-map FROM-TRANSIT deny 5
match community DROP
route-map FROM-TRANSIT permit 10
description whole blocks only
match ip address prefix-list TRANSIT
set local-preference 80
set community 64500:80 additive
route-map TO-TRANSIT permit 10
match ip address prefix-list OWN
match as-path LOCAL
exit
ip route 203.0.113.0/24 Null0
ip route 198.18.0.0/15 192.0.2.14 tag 7 200
router bgp 64500
bgp router-id 192.0.2.1
coalesce-time 0
neighbor TRANSIT peer-group
neighbor TRANSIT remote-as external
neighbor TRANSIT timers 3 9
neighbor CORE peer-group
neighbor CORE remote-as internal
neighbor CORE update-source lo
neighbor ${SIBLING} peer-group TRANSIT
neighbor ${SIBLING} description upstream
neighbor ${SIBLING} timers connect 1
neighbor 10.0.0.2 peer-group CORE
neighbor 2001:db8::2 remote-as 64502
neighbor 2001:db8::2 password not-in-git
address-family ipv4 unicast
redistribute static
neighbor TRANSIT route-map FROM-TRANSIT in
neighbor TRANSIT route-map TO-TRANSIT out
neighbor CORE next-hop-self
neighbor ${SIBLING} maximum-prefix 100
no neighbor 2001:db8::2 activate
address-family ipv6 unicast
neighbor 2001:db8::2 activate`;

/** Of its three routes, the edge's policy accepts two. */
const upstream = (address: string, edge: string): string => `configure
interface to-edge
ip address ${address}/30
router bgp 64501
bgp router-id ${address}
no bgp ebgp-requires-policy
no bgp network import-check
coalesce-time 0
neighbor ${edge} remote-as 64500
neighbor ${edge} timers connect 1
address-family ipv4 unicast
network 198.51.100.0/24
network 198.51.100.128/25
network 198.51.100.64/26`;

describe.skipIf(lacksRouters).each(FRR_RELEASES)("FRR %s", { timeout: 180_000 }, (release) => {
  let site;
  let cli;
  let edge: FrrRouter;
  let isps: FrrRouter[] = [];
  let folder: string;
  const running = (): Promise<string> => edge.vtysh("show running-config");
  const put = (options = "") => cli.plan(`service put ${folder}/ --origin net/network${options}`);

  /** The accepted routes with their local preference, and the advertised prefixes. */
  async function routesOf(peer: string) {
    const show = async (table: string) =>
      JSON.parse(await edge.vtysh(`show bgp ipv4 unicast neighbors ${peer} ${table} json`));
    const { routes = {} } = await show("routes");
    const { advertisedRoutes = {} } = await show("advertised-routes");
    const accepted = Object.entries(routes).map(([prefix, [path]]) => `${prefix} ${path.locPrf}`);
    return { accepted: accepted.sort(), advertised: Object.keys(advertisedRoutes) };
  }

  const comesUp = (peer: string): Promise<boolean> =>
    eventually(`the routes of ${peer}`, async () => {
      expect(await routesOf(peer)).toEqual({
        accepted: ["198.51.100.0/24 80", "198.51.100.128/25 80"],
        advertised: ["203.0.113.0/24"],
      });
      return true;
    });

  function discovered() {
    const names = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".yaml"));
    return names.flatMap((name) => parseAllDocuments(readFileSync(join(folder, name), "utf8")));
  }

  beforeAll(async () => {
    site = await startSite();
    cli = commandLine(site);
    folder = join(site.folder, "network");
    edge = await startFrr(release, "edge", ["zebra", "staticd", "bgpd"]);
    isps = await Promise.all(["isp1", "isp2"].map((name) => FrrRouter.start(name, ["zebra", "bgpd --no_kernel"])));
    for (const isp of isps) await edge.connect(isp);
    await isps[0].vtysh(upstream(SIBLING, "192.0.2.1"));
    await isps[1].vtysh(upstream(COPY, "192.0.2.5"));
    await edge.vtysh(EDGE);
    await comesUp(SIBLING);
    await cli.add("edge", edge.port, edge.login);
  }, 180_000);
  afterAll(() => Promise.all([site, edge, ...isps].map((each) => each?.stop())));

  test("its peers, groups, policies and routes are discovered as resources, and adopted without an operation", async () => {
    const before = await running();
    await cli.ok(`discover edge --out ${folder}`);
    const documents = discovered().map((each) => each.toJS());
    const kinds = documents.map(({ kind }) => kind).filter((kind) => kind !== "Native");
    expect(kinds.sort().join(" ")).toBe(
      "ASPathList BGP BGPGroup BGPGroup BGPPeer BGPPeer BGPPeer CommunityList PrefixList PrefixList RoutingPolicy RoutingPolicy StaticRoute StaticRoute",
    );
    expect(JSON.stringify(documents)).not.toContain("not-in-git");

    const plan = await put(" --adopt");
    expect(plan.operations).toBe(0);
    expect(summary(await site.apply(plan))).toMatch(/^applied/u);
    expect(await running()).toBe(before);
  });

  test("a copied peer comes up with its sibling's routes, and its removal restores the configuration", async () => {
    const before = await running();
    const sibling = discovered().find((each) => each.getIn(["spec", "address"]) === SIBLING);
    sibling.set("name", "second-upstream");
    sibling.setIn(["spec", "address"], COPY);
    const file = join(folder, "copy.yaml");
    writeFileSync(file, String(sibling));
    const added = await put();
    expect(summary(await site.apply(added))).toMatch(/^applied/u);
    await comesUp(COPY);
    expect(await cli.ok("resource status --service second-upstream")).toMatch(/192\.0\.2\.6 .*established/u);
    const linesOf = (config: string, peer: string): string[] =>
      config.split("\n").flatMap((line) => (line.includes(`neighbor ${peer} `) ? line.replace(peer, "PEER") : []));
    expect(linesOf(await running(), COPY)).toEqual(linesOf(before, SIBLING));

    rmSync(file);
    const removal = await put(" --prune --no-check");
    const review = await cli.ok(`plan show ${removal.plan}`);
    expect(review).toContain(`peer ${COPY} is removed`);
    expect(review).not.toContain("not computed");
    expect(summary(await site.apply(removal))).toMatch(/^applied/u);
    expect(await running()).toBe(before);
    const session = JSON.parse(await edge.vtysh(`show bgp neighbors ${SIBLING} json`))[SIBLING];
    expect(session).toMatchObject({ bgpState: "Established", connectionsDropped: 0 });
    expect((await cli.tenure("drift --all")).code).toBe(0);
  });
});
