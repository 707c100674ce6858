/** The laws of a resource, judged by real FRR: it takes every edit as planned, and passes the routes that documents say. */
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FrrRouter } from "../../client/demo/frr-router.ts";
import { FRR_RELEASES } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { ciSet } from "../support/resources/ci-sets.ts";
import { editSuite } from "../support/resources/edits/edit-suite.ts";
import { startJudge } from "../support/resources/frr-judge.ts";
import { emptyLab } from "../support/resources/imported.ts";
import { type ResourceLab, resource } from "../support/resources/lab.ts";
import { type Routing, intendedOutcome } from "../support/resources/routes/intended-route.ts";
import { LOCAL_AS, ROUTES, firstRouting, routingEdit } from "../support/resources/routes/random-routing.ts";
import { type Route, versionOf } from "../support/resources/routes/route.ts";
import { runCount, testSeed } from "../support/seed.ts";

const FEEDER_AS = 64_510;
const PREFIXES = [...new Set(ROUTES.map(({ prefix }) => prefix))];
/** The router has a static route for these, and learns the others. */
const STATIC = PREFIXES.filter((_, index) => index % 4 === 2);
const LEARNED = PREFIXES.filter((prefix) => !STATIC.includes(prefix));
/** The sessions with the feeder. Those with the watcher are the eBGP peers of a `Routing`. */
const FEEDS = { ipv4: "203.0.113.1", ipv6: "2001:db8:fffe::1" };
const WATCHES = { ipv4: "192.0.2.1", ipv6: "2001:db8:ffff::1" };
const WATCHER_AS = 64_501;
const VERSIONS = ["ipv4", "ipv6"] as const;

const ownEnd = (address: string): string => address.replace(/1$/u, "9");
const addressLines = (port: string, { ipv4, ipv6 }: typeof FEEDS): string =>
  `interface ${port}\nip address ${ipv4}/28\nipv6 address ${ipv6}/112\nexit`;
const ownEnds = (peers: typeof FEEDS): typeof FEEDS => ({ ipv4: ownEnd(peers.ipv4), ipv6: ownEnd(peers.ipv6) });

function neighborConfig(asn: number, own: typeof FEEDS, networks: readonly string[], more = ""): string {
  const sessions = VERSIONS.map(
    (version) => `neighbor ${ownEnd(own[version])} remote-as ${LOCAL_AS}
neighbor ${ownEnd(own[version])} timers connect 1
address-family ${version} unicast
neighbor ${ownEnd(own[version])} activate
${more.replaceAll("PEER", ownEnd(own[version]))}
${networks.flatMap((prefix) => (versionOf(prefix) === version ? `network ${prefix}` : [])).join("\n")}
exit-address-family`,
  );
  return `configure
${addressLines("to-r1", own)}
route-map NONE deny 10
router bgp ${asn}
bgp router-id ${own.ipv4}
no bgp ebgp-requires-policy
no bgp default ipv4-unicast
no bgp network import-check
coalesce-time 0
${sessions.join("\n")}`;
}

/** The feeder's sessions get the import policies, and the watcher's the export policies. */
function withFeeder(routing: Routing, release: string): Routing {
  const [four, six] = routing.peers;
  const peers = Object.entries({ ipv4: four, ipv6: six }).flatMap(([version, { importPolicy, exportPolicy }]) => [
    { address: FEEDS[version], peerAs: FEEDER_AS, importPolicy },
    { address: WATCHES[version], peerAs: WATCHER_AS, exportPolicy },
  ]);
  const isExpressible = ({ match }): boolean =>
    match?.protocol === undefined || (release !== "8.4" && match.protocol !== "bgp");
  const policies = routing.policies.map((each) => ({ ...each, statements: each.statements.filter(isExpressible) }));
  return { ...routing, peers, policies, redistribute: routing.redistribute.filter((each) => each === "static") };
}

function documentsOf({ asn, redistribute, lists, policies, peers }: Routing): object[] {
  return [
    resource("BGP", "bgp", { asn, addressFamilies: VERSIONS, redistribute }),
    ...STATIC.map((prefix, index) => resource("StaticRoute", `route${index}`, { prefix, discard: true })),
    ...lists.map((spec) => resource("PrefixList", spec.name, spec)),
    ...policies.map((spec) => resource("RoutingPolicy", spec.name, spec)),
    ...peers.map((spec, index) => resource("BGPPeer", `peer${index}`, spec)),
  ];
}

/** By prefix, the AS path at the watcher, and the MED if the export policy sets one. */
function intendedTable(routing: Routing): Record<string, string> {
  const rows = PREFIXES.flatMap((prefix) => {
    const version = versionOf(prefix);
    const learned: Route = { prefix, protocol: "bgp", path: [FEEDER_AS] };
    const imported = intendedOutcome(routing, { peer: FEEDS[version], direction: "import" }, learned);
    if (LEARNED.includes(prefix) && imported === "rejected") return [];
    const route: Route = STATIC.includes(prefix) ? { prefix, protocol: "static" } : { ...learned, path: imported.path };
    const sent = intendedOutcome(routing, { peer: WATCHES[version], direction: "export" }, route);
    return sent === "rejected" ? [] : [[prefix, `${sent.path.join(" ")}, MED ${sent.med ?? 0}`]];
  });
  return Object.fromEntries(rows);
}

async function tableOf(watcher: FrrRouter): Promise<Record<string, string>> {
  const table = {};
  for (const version of VERSIONS) {
    const { routes = {} } = JSON.parse(await watcher.vtysh(`show bgp ${version} unicast json`));
    for (const [prefix, [{ path, metric = 0 }]] of Object.entries(routes)) table[prefix] = `${path}, MED ${metric}`;
  }
  return table;
}

describe.skipIf(lacksRouters).each(FRR_RELEASES)("FRR %s", { timeout: 600_000 }, (release) => {
  describe("alone", () => {
    let judge;
    beforeAll(async () => {
      judge = await startJudge(release);
    });
    afterAll(() => judge?.stop());

    editSuite({
      ...ciSet("frr"),
      title: `frr-${release}`,
      judge: { factory: () => judge.factory(), problems: (before, after) => judge.problems(before, after) },
    });
  });

  describe("between two neighbors", () => {
    let judge;
    let feeder: FrrRouter;
    let watcher: FrrRouter;
    let start: ResourceLab;

    beforeAll(async () => {
      judge = await startJudge(release);
      feeder = await FrrRouter.start("feeder", ["zebra", "bgpd --no_kernel"]);
      watcher = await FrrRouter.start("watcher", ["zebra", "bgpd --no_kernel"]);
      for (const neighbor of [feeder, watcher]) await judge.router.connect(neighbor);
      await feeder.vtysh(neighborConfig(FEEDER_AS, FEEDS, LEARNED, "neighbor PEER route-map NONE in"));
      await watcher.vtysh(neighborConfig(WATCHER_AS, WATCHES, [], "neighbor PEER route-map NONE out"));
      start = await emptyLab("frr");
      start.load(await judge.factory());
      const lines = `${addressLines("to-feeder", ownEnds(FEEDS))}
${addressLines("to-watcher", ownEnds(WATCHES))}
bgp route-map delay-timer 1
router bgp ${LOCAL_AS}
 bgp router-id 192.0.2.9
 no bgp ebgp-requires-policy
 coalesce-time 0`.replaceAll(/^(?=ip)/gmu, " ");
      await start.put([
        { kind: "definition", name: "base", version: "1", rules: [{ lines }] },
        { kind: "service", name: "base", definition: "base", targets: ["r1"] },
      ]);
      start.forgetServices();
    });
    afterAll(() => Promise.all([judge?.stop(), feeder?.stop(), watcher?.stop()]));

    test("the routes that pass two random policies are those that the documents say, also after edits", async () => {
      const samples = await fc.sample(fc.tuple(firstRouting, fc.array(routingEdit, { minLength: 2, maxLength: 2 })), {
        seed: testSeed(),
        numRuns: runCount(2, 30),
      });
      const lab = start.fork();
      for (const [first, edits] of samples) {
        const edited = edits.reduce((routing, edit) => edit(routing), first);
        for (const routing of [first, edited].map((each) => withFeeder(each, release))) {
          await lab.put(documentsOf(routing));
          expect(await judge.converge(lab.tree())).toEqual([]);
          await eventually(`the routes of ${JSON.stringify(routing)}`, async () => {
            expect(await tableOf(watcher)).toEqual(intendedTable(routing));
            return true;
          });
        }
      }
    });

    test("communities and AS paths are matched and changed as the documents say", async () => {
      const [one, two, three] = LEARNED;
      const only = (name: string, prefix: string): object =>
        resource("PrefixList", name, { name, entries: [{ prefix }] });
      const tagging = [
        { name: 10, set: { communities: ["64500:1"] }, action: "continue" },
        { name: 20, match: { prefixList: "one" }, set: { addCommunities: ["64500:2"] }, action: "accept" },
        { name: 30, match: { prefixList: "two" }, set: { removeCommunityList: "both" }, action: "accept" },
        { name: 40, match: { prefixList: "three" }, action: "accept" },
      ];
      const marking = [
        { name: 10, match: { asPathList: "other" }, action: "reject" },
        { name: 20, match: { communityList: "both" }, set: { med: 20 }, action: "accept" },
        { name: 30, match: { communityList: "either" }, set: { med: 30 }, action: "accept" },
        { name: 40, match: { asPathList: "feeder" }, set: { med: 40 }, action: "accept" },
      ];
      const members = ["64500:2", "64500:1"];
      const lab = start.fork();
      await lab.put([
        ...[only("one", one), only("two", two), only("three", three)],
        resource("CommunityList", "both", { name: "both", members, match: "all" }),
        resource("CommunityList", "either", { name: "either", members, match: "any" }),
        resource("ASPathList", "other", { name: "other", patterns: ["6451 .*", ".* 4510", "()"] }),
        resource("ASPathList", "feeder", { name: "feeder", patterns: [`.* ${FEEDER_AS} .*`] }),
        resource("RoutingPolicy", "tag", { name: "tag", statements: tagging }),
        resource("RoutingPolicy", "mark", { name: "mark", statements: marking }),
        resource("BGPPeer", "from-feeder", { address: FEEDS.ipv4, peerAs: FEEDER_AS, importPolicy: "tag" }),
        resource("BGPPeer", "watcher", { address: WATCHES.ipv4, peerAs: WATCHER_AS, exportPolicy: "mark" }),
      ]);
      expect(await judge.converge(lab.tree())).toEqual([]);
      const sent = (med: number): string => `${LOCAL_AS} ${FEEDER_AS}, MED ${med}`;
      await eventually("the three routes", async () => {
        expect(await tableOf(watcher)).toEqual({ [one]: sent(20), [two]: sent(40), [three]: sent(30) });
        return true;
      });
    });
  });
});
