import { expect, test } from "vitest";
import { effectMessages } from "../../../../services/resources/read-change.ts";
import { cliLab } from "../../../support/resources/cli-lab.ts";
import { FRR_CONFIG } from "../../../support/resources/frr-config.ts";
import { expectRebuild } from "../../../support/resources/rebuild.ts";
import { ruleResult } from "../../../support/resources/rule-result.ts";

const frrLab = (config = FRR_CONFIG) => cliLab("frr", config);

test("the discovered files change nothing on the router, and give an empty one all its routing", async () => {
  const { lab, model, text } = await frrLab(FRR_CONFIG.replace(/^frr version .*\n/u, ""));
  const { findings, rebuilt, failures } = await expectRebuild(lab);
  expect(failures).toEqual([]);
  expect(model.print(rebuilt.tree())).toBe(text());
  const native = findings.proved.filter(({ obstacles }) => obstacles !== undefined).map(({ name }) => name);
  expect(native).toEqual(["10.11.0.0/16", "LARGE (large-community)", "IN6", "192.0.2.5", "swp3"]);
});

test("a member is read with the settings and address families of its group", async () => {
  const { lab } = await frrLab();
  const { found } = lab.read("BGPPeer");
  expect(found.get(" 10.0.0.2")).toMatchObject({
    spec: { group: "CORE", peerAs: 65001, bfd: true, addressFamilies: ["ipv4", "evpn"] },
    unreadFields: { localAddress: expect.any(String) },
  });
  expect(found.get(" 192.0.2.9")).toMatchObject({
    spec: { peerAs: undefined, holdTime: 4, importPolicy: "IN", exportPolicy: "OUT" },
    unreadFields: { peerAs: expect.any(String) },
  });
});

test.for([
  ["StaticRoute", "ip route 10.0.0.0/8 10.1.1.1 table 7", 'the option "table 7"'],
  ["StaticRoute", "ipv6 route ::/0 from 2001:db8::/32 fe80::1 eth0", 'the option "from 2001:db8::/32'],
  ["StaticRoute", "ip route 10.0.0.0/8 10.1.1.1\nip route 10.0.0.0/8 Null0 250", "both forwards and discards"],
  ["RoutingPolicy", "route-map M permit 10\n set metric +5", "entry 10 has set-metric"],
  ["RoutingPolicy", "route-map M permit 10\n set community none", "entry 10 has set-community"],
  ["RoutingPolicy", "route-map M permit 10\n match community C exact-match", "entry 10 has match-community"],
  ["RoutingPolicy", "route-map M permit 10\n match ip address prefix-list GONE", "GONE, which is missing"],
  ["RoutingPolicy", "route-map M permit 10\n on-match next", "continues past the last entry"],
  ["RoutingPolicy", "frr version 8.4.4\nroute-map M permit 10\n match source-protocol static", "FRR 8 ignores"],
  ["CommunityList", "bgp community-list expanded E seq 5 permit 1:2", "regular expressions"],
  ["ASPathList", "bgp as-path access-list A seq 5 deny _1_\nbgp as-path access-list A seq 9 permit .*", "it denies"],
  ["BGPPeer", "router bgp 1 view v\n neighbor 10.0.0.2 remote-as 2", "BGP views"],
  ["BGPPeer", "router bgp 1\n neighbor G peer-group\n neighbor 10.0.0.2 peer-group G", "no remote AS"],
])("%s is unread, not absent: %j", async ([kind, config, reason]) => {
  const { lab } = await frrLab(config);
  expect(lab.read(kind)).toMatchObject({ found: new Map(), unread: [{ reason: expect.stringContaining(reason) }] });
});

test.for([
  ["neighbor swp1 interface remote-as external", "value.external && value.dynamic", "pass"],
  ["neighbor swp1 interface remote-as internal", "value.external", "fail"],
  ["neighbor 10.0.0.2 remote-as external", "size(value.withoutPolicy) == 0", "fail"],
  ["neighbor 10.0.0.2 remote-as external", "value.peerAs == 2", "unknown"],
  ["neighbor 10.0.0.2 remote-as auto", "value.external", "unknown"],
])("a rule sees the session of %s: %s", async ([line, condition, result]) => {
  const { lab } = await frrLab(`router bgp 1\n ${line}`);
  expect(ruleResult(lab, "BGPPeer", condition)).toBe(result);
});

test.for([
  [/^.*neighbor 192\.0\.2\.2 .*\n/gmu, "", ["peer 192.0.2.2 is removed"]],
  [" neighbor CORE bfd\n", "$& neighbor CORE shutdown\n", ["peer 10.0.0.2 is shut down"]],
  ["  neighbor 192.0.2.2 route-map OUT out\n", "", [expect.stringMatching(/^route-map OUT \(detached\)/u)]],
  ["ip route 10.9.0.0/16 Null0\n", "", ["static route 10.9.0.0/16 is removed"]],
  [" neighbor swp1 description spine", " neighbor swp1 shutdown", ["dynamic peer swp1 changes"]],
  [
    /^ip prefix-list CUST .*\n/gmu,
    "",
    [
      expect.stringMatching(/^ip prefix-list CUST is removed, but is still used/u),
      expect.stringContaining("no longer accepts 10.0.0.0/8 ge 16"),
    ],
  ],
  [
    /^route-map OUT [^]*?100\n/mu,
    "",
    [
      expect.stringMatching(/^route-map OUT is removed, but is still used/u),
      expect.stringContaining("no longer advertises any IPv4 route"),
      expect.stringMatching(/"redistribute connected .*no longer permits any IPv4 route/u),
    ],
  ],
  ["description spine", "description other", []],
])("the effects of replacing %s", async ([from, to, effects]) => {
  const { model } = await frrLab();
  const after = model.read(FRR_CONFIG.replace(from, to));
  expect(effectMessages(model.profile, model.read(FRR_CONFIG), after)).toEqual(effects);
});

test("a VRF is a tenant, with the filters that only it uses", async () => {
  const { lab } = await frrLab(`ip prefix-list RED seq 5 permit 10.1.0.0/16
route-map RED permit 10
 match ip address prefix-list RED
route-map BOTH permit 10
vrf red
 vni 100
 ip route 0.0.0.0/0 10.3.0.9
router bgp 65001
 neighbor 192.0.2.2 remote-as 65002
 address-family ipv4 unicast
  neighbor 192.0.2.2 route-map BOTH out
router bgp 65001 vrf red
 neighbor 10.3.0.2 remote-as 65003
 address-family ipv4 unicast
  neighbor 10.3.0.2 route-map RED in
  neighbor 10.3.0.2 route-map BOTH out`);
  const { proved } = await lab.discover();
  const others = proved.filter(({ tenant }) => tenant !== "red").map(({ kind, name }) => `${kind} ${name}`);
  expect(others.sort()).toEqual(["BGP 65001", "BGPPeer 192.0.2.2", "RoutingPolicy BOTH"]);
});
