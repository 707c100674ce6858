/** The state tables and the prefixes of a real FRR router with long names, both address families and a VRF. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { loadProfile } from "../../client/cli/offline/profile-file.ts";
import { collectTables } from "../../plan/state/collect-tables.ts";
import { cliPrefixSource } from "../../providers/cli/read-prefixes.ts";
import { cliTableSource } from "../../providers/cli/read-tables.ts";
import { FRR_RELEASES } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { hostName, portTo, startLongNamed } from "../support/cli/long-names.ts";
import { openVtysh } from "../support/cli/vtysh-session.ts";
import { eventually } from "../support/eventually.ts";

const [NUMBERED, UNNUMBERED, IN_VRF] = [1, 2, 3].map((link) => portTo("far", link));
const LINK6 = "2001:db8:aaaa:bbbb:cccc:dddd:eeee";
const LONG_PREFIX = "2001:db8:1111:2222:3333:4444::/96";
const IGP = `ip ospf area 0
ip ospf network point-to-point
ip ospf hello-interval 1
ip router isis 1
isis network point-to-point
isis hello-interval 1`;
const igpRouters = (id) => `router ospf
ospf router-id 192.0.2.${id}
router isis 1
net 49.0001.0000.0000.000${id}.00
lsp-gen-interval 1`;
const bgp = (header, id) => `router bgp ${header}
bgp router-id 192.0.2.${id}
no bgp network import-check
coalesce-time 0`;
const neighbor = (peer, as) => `neighbor ${peer} remote-as ${as}\nneighbor ${peer.split(" ")[0]} timers connect 1`;

/** The unnumbered session has no IPv6 policy, so RFC 8212 lets nothing pass. */
const NEAR = `route-map ALL permit 10
interface ${NUMBERED}
ip address 192.0.2.1/30
ipv6 address ${LINK6}:1/112
${IGP}
interface ${IN_VRF} vrf red
ip address 192.0.2.9/30
exit
ip route 203.0.113.0/28 198.51.100.1
ip route 203.0.113.16/28 198.18.0.1
ip route 203.0.113.32/28 blackhole
ip route 198.51.100.64/26 blackhole
ip route 198.51.100.128/26 192.0.2.2 250
${igpRouters(1)}
${bgp("64500", 1)}
bgp default show-hostname
${neighbor("192.0.2.2", 64501)}
${neighbor(`${LINK6}:2`, 64501)}
${neighbor(`${UNNUMBERED} interface`, 64501)}
address-family ipv4 unicast
network 203.0.113.0/28
no neighbor ${LINK6}:2 activate
neighbor 192.0.2.2 default-originate
${["192.0.2.2", UNNUMBERED].map((peer) => `neighbor ${peer} route-map ALL in\nneighbor ${peer} route-map ALL out`).join("\n")}
address-family ipv6 unicast
neighbor ${UNNUMBERED} activate
neighbor ${LINK6}:2 activate
neighbor ${LINK6}:2 route-map ALL in
neighbor ${UNNUMBERED} soft-reconfiguration inbound
neighbor ${LINK6}:2 route-map ALL out
${bgp("64501 vrf red", 9)}
${neighbor("192.0.2.10", 64501)}
address-family ipv4 unicast
neighbor 192.0.2.10 soft-reconfiguration inbound
network 203.0.113.128/25`;

const LEARNED = ["198.51.100.0/26", "198.51.100.64/26", "198.51.100.128/26"];
const FAR = `ip prefix-list OWN permit 198.51.100.0/24 le 32
interface ${portTo("near", 1)}
ip address 192.0.2.2/30
ipv6 address ${LINK6}:2/112
${IGP}
interface ${portTo("near", 3)}
ip address 192.0.2.10/30
${igpRouters(2)}
${bgp("64501", 2)}
no bgp ebgp-requires-policy
${neighbor("192.0.2.1", 64500)}
${neighbor(`${LINK6}:1`, 64500)}
${neighbor(`${portTo("near", 2)} interface`, 64500)}
${neighbor("192.0.2.9", 64501)}
address-family ipv4 unicast
${LEARNED.map((prefix) => `network ${prefix}`).join("\n")}
${["192.0.2.1", "192.0.2.9", portTo("near", 2)].map((peer) => `neighbor ${peer} prefix-list OWN out`).join("\n")}
address-family ipv6 unicast
network ${LONG_PREFIX}
neighbor ${portTo("near", 2)} activate
neighbor ${LINK6}:1 activate`;

/** A VRF is a network namespace here, because the host's kernel may lack VRF links. Zebra and mgmtd must agree on that. */
const NAMESPACE_VRF = `ip netns add red
if command -v mgmtd >/dev/null; then mgmtd() { command mgmtd -n "$@"; }; fi`;

const IPV4 = { family: "ipv4" };
const IPV6 = { family: "ipv6" };
const RED = { family: "ipv4", vrf: "red" };
const texts = (paths) =>
  [...new Set(paths.map(({ prefix, protocol, port }) => `${prefix} ${protocol} ${port}`))].sort();

describe.skipIf(lacksRouters).for(FRR_RELEASES)("FRR %s", { timeout: 120_000 }, (release) => {
  let near, far, session, shell, source;
  const run = async (command) => (await session.send(command)).output;

  beforeAll(async () => {
    const daemons = ["staticd", "bgpd", "ospfd", "isisd"];
    near = await startLongNamed(release, "near", ["zebra -n", ...daemons], NAMESPACE_VRF);
    far = await startLongNamed("8.4", "far", ["zebra", ...daemons]);
    for (const link of [1, 2, 3]) await near.connect(far, (name) => portTo(name, link));
    await near.run("sh", "-c", `ip link set ${IN_VRF} netns red && ip -n red link set ${IN_VRF} up`);
    await near.vtysh(`configure\n${NEAR}`);
    await far.vtysh(`configure\n${FAR}`);
    session = await openVtysh(near);
    ({ shell } = await loadProfile("frr"));
    source = cliPrefixSource(shell.prefixes, run);
  }, 120_000);
  afterAll(async () => {
    await session?.close();
    await Promise.all([near?.stop(), far?.stop()]);
  });

  test("the tables name each neighbor, and mark the internal session", async () => {
    const expected = [
      "bgp 192.0.2.2 established",
      "bgp 192.0.2.10 vrf red established true",
      `bgp-received ${UNNUMBERED} (ipv4 unicast) 3`,
      `bgp-received ${LINK6}:2 (ipv6 unicast) 1`,
      "bgp-received 192.0.2.10 vrf red (ipv4 unicast) 3",
      `bgp-sent ${UNNUMBERED} (ipv4 unicast) 4`,
      `bgp-sent ${UNNUMBERED} (ipv6 unicast) 0`,
      `bgp-sent ${LINK6}:2 (ipv6 unicast) 1`,
      `ospf 192.0.2.2 on ${NUMBERED} full`,
      `isis ${hostName("far")} (3) on ${NUMBERED} up`,
      "routes ibgp vrf red (ipv4) 3",
      "routes ebgp (ipv6) 1",
    ];
    const rowsOf = ({ name, rows = [] }) => rows.map(({ key, value, internal }) => [name, key, value, internal]);
    const read = async () =>
      (await collectTables(cliTableSource(shell, run), String)).flatMap(rowsOf).map((row) => row.join(" ").trim());
    await expect.poll(read, { timeout: 90_000, interval: 1_000 }).toEqual(expect.arrayContaining(expected));
  });

  test("the routes are the usable next hops", async () => {
    const overBoth = (route) => [`${route} ${NUMBERED}`, `${route} ${UNNUMBERED}`];
    const routes = await eventually("the recursive route", async () => {
      const found = texts(await source.routes(IPV4));
      return found.includes(`203.0.113.0/28 static ${UNNUMBERED}`) ? found : undefined;
    });
    expect(routes.filter((each) => !each.startsWith("192.0.2."))).toEqual([
      ...overBoth("198.51.100.0/26 bgp"),
      ...overBoth("198.51.100.128/26 bgp"),
      `198.51.100.128/26 static ${NUMBERED}`,
      ...overBoth("203.0.113.0/28 static"),
    ]);
    expect(routes).toContain(`192.0.2.0/30 connected ${NUMBERED}`);
    const routes6 = texts(await source.routes(IPV6));
    expect(routes6).toContain(`${LONG_PREFIX} bgp ${NUMBERED}`);
    expect(routes6.filter((each) => each.startsWith("fe80"))).toEqual([]);
    expect(texts(await source.routes(RED))).toContain(`198.51.100.64/26 bgp ${IN_VRF}`);
  });

  test("one route has the paths that the table has for it", async () => {
    const unusable = ["203.0.113.16/28", "203.0.113.32/28", "198.51.100.64/26", "198.51.100.0/27", "0.0.0.0/0"];
    for (const scope of [IPV4, IPV6, RED]) {
      const all = await source.routes(scope);
      for (const prefix of new Set([...all.map((path) => path.prefix), ...(scope === IPV4 ? unusable : [])]))
        expect(texts(await source.route(scope, prefix))).toEqual(texts(all.filter((path) => path.prefix === prefix)));
    }
  });

  test("each peer has its accepted and advertised prefixes", async () => {
    const both = async (scope, peer) => [
      await source.received({ ...scope, peer }),
      await source.sent({ ...scope, peer }),
    ];
    expect(await both(IPV4, "192.0.2.2")).toEqual([LEARNED, ["0.0.0.0/0", ...LEARNED, "203.0.113.0/28"]]);
    expect(await both(IPV4, UNNUMBERED)).toEqual([LEARNED, [...LEARNED, "203.0.113.0/28"]]);
    expect(await both(IPV6, `${LINK6}:2`)).toEqual([[LONG_PREFIX], [LONG_PREFIX]]);
    expect(await both(IPV6, UNNUMBERED)).toEqual([[], []]);
    expect(await both(RED, "192.0.2.10")).toEqual([LEARNED, ["203.0.113.128/25"]]);
  });

  test("only a peer with soft reconfiguration has prefixes before the policy", async () => {
    const kept = async (scope) => [await source.prePolicyCount(scope), await source.prePolicy(scope)];
    expect(await kept({ ...IPV4, peer: "192.0.2.2" })).toEqual([0, []]);
    await expect.poll(() => kept({ ...IPV6, peer: UNNUMBERED }), { timeout: 90_000 }).toEqual([1, [LONG_PREFIX]]);
    expect(await kept({ ...RED, peer: "192.0.2.10" })).toEqual([3, LEARNED]);
  });

  test("an unknown peer or VRF is no empty list", async () => {
    await expect(source.sent({ ...IPV4, peer: "192.0.2.99" })).rejects.toThrow("unknown output");
    await expect(source.routes({ ...IPV4, vrf: "blue" })).rejects.toThrow("unknown output");
  });
});
