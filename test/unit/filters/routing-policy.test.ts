/** What an edit does to the routing policy of FRR, IOS and EOS. */
import { describe, expect, test } from "vitest";
import { compare } from "../../../plan/compare/compare.ts";
import { classifyOperations } from "../../../plan/impact.ts";
import { filterChanges } from "../../../services/filters/filter-changes.ts";
import { noImpactRules } from "../../support/no-impact-rules.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { brief, editor } from "../../support/cli/filter-edits.ts";

describe("FRR", async () => {
  const { changes, filter, routing } = editor(
    await cliModel("frr"),
    `frr version 8.4
ip prefix-list OURS seq 5 permit 192.0.2.0/24 le 28
ip prefix-list PRIVATE seq 5 permit 10.0.0.0/8 le 32
ip prefix-list PRIVATE seq 10 permit 172.16.0.0/12 le 32
bgp community-list standard LOW seq 5 permit 64500:80
route-map OUT permit 10
 match ip address prefix-list OURS
 set community 64500:1 additive
 on-match next
route-map OUT permit 20
 match ip address prefix-list OURS
 set community 64500:2 additive
route-map IN deny 10
 match ip address prefix-list PRIVATE
route-map IN permit 20
 match community LOW
 set local-preference 80
route-map IN permit 30
router bgp 64500
 neighbor ISP peer-group
 neighbor ISP remote-as 64501
 neighbor 203.0.113.2 peer-group ISP
 neighbor 203.0.113.6 peer-group ISP
 address-family ipv4 unicast
  neighbor ISP route-map OUT out
  neighbor ISP route-map IN in
 exit-address-family
`,
  );
  const peers = (way) => `used by peer 203.0.113.2 (ipv4 ${way}), peer 203.0.113.6 (ipv4 ${way})`;
  const withdrawal = ["ip prefix-list OURS", "ip prefix-list OURS seq 2 deny 192.0.2.0/28\nip prefix-list OURS"];

  test("an edited list is compared by itself, and once for the peers that share it", () => {
    expect(filter(...withdrawal)).toEqual([
      "ip prefix-list OURS, used by route-map OUT",
      "no longer permits 192.0.2.0/28",
    ]);
    expect(routing(...withdrawal)).toEqual([[`route-map OUT, ${peers("out")}`, "no longer advertises 192.0.2.0/28"]]);
  });

  test("ge 0 is no bound, so it adds only the default route", () => {
    const [, finding] = filter(
      "ip prefix-list OURS",
      "ip prefix-list OURS seq 2 permit 0.0.0.0/0 ge 0\nip prefix-list OURS",
    );
    expect(finding).toBe("now permits 0.0.0.0/0");
  });

  test("a shorter list in a deny entry opens the peer's filter", () => {
    const {
      filters,
      routing: [peer],
    } = changes(/.*172.16.*\n/u, "");
    expect([filters[0].mayOpen, peer.mayOpen]).toEqual([false, true]);
    expect(peer.permits).toEqual([{ text: "172.16.0.0/12 le 32", example: { prefix: "172.16.0.0/24" } }]);
  });

  test("an attribute changes only for the routes of its entry", () => {
    const [{ modifies, mayOpen }] = changes("preference 80", "preference 90").routing;
    expect(mayOpen).toBe(false);
    expect(modifies).toEqual([
      {
        text: "any IPv4 route other than 10.0.0.0/8 le 32, 172.16.0.0/12 le 32 with community 64500:80",
        example: { prefix: "192.0.2.0/24", communities: ["64500:80"] },
        before: ["set local-preference 80"],
        after: ["set local-preference 90"],
      },
    ]);
  });

  test("a community that is added before another is not overwritten by it", () => {
    expect(changes("64500:1 additive", "64500:3 additive").routing[0].verdict).toBe("changed");
  });

  test("nor is a route target", async () => {
    const map =
      "route-map M permit 10\n set extcommunity rt 1:1\n on-match next\nroute-map M permit 20\n set extcommunity soo 1:2\n";
    expect(editor(await cliModel("frr"), map).changes("1:1", "1:9").filters[0].verdict).toBe("changed");
  });

  test("a renumbering has no effect", () => {
    expect(routing("PRIVATE seq 5", "PRIVATE seq 15")).toEqual([
      [`route-map IN, ${peers("in")}`, "no effect on traffic"],
    ]);
  });

  test("an external peer without a filter, or with a missing one, gets no routes", () => {
    for (const binding of ["", "  neighbor ISP route-map TYPO out\n"])
      expect(routing("  neighbor ISP route-map OUT out\n", binding)[0][1]).toBe(
        "no longer advertises 192.0.2.0/24 le 28",
      );
  });

  test("a clause that is not modelled is named", () => {
    expect(routing("deny 10\n", "deny 10\n match probability 5\n")[0][1]).toBe(
      "the effect is unknown. Not modelled: match probability 5",
    );
  });

  test("a route that passes today certainly loses, whatever its communities", () => {
    const [{ fatesOfPrefix }] = changes("route-map IN permit 30\n", "").routing;
    expect(fatesOfPrefix("192.0.2.0/24")).toEqual(new Set(["same", "denied"]));
    expect(fatesOfPrefix("10.0.0.0/8", { passesBefore: true })).toEqual(new Set());
  });
});

describe("an FRR file that a person wrote", async () => {
  const frr = await cliModel("frr");
  const { routing } = editor(
    { ...frr, read: (text) => frr.read(text, true) },
    `ip prefix-list P permit 10.0.0.0/8
ip community-list 14 permit 64500:4
route-map M permit 10
 match ip address prefix-list P
 match community 14
route-map ODD
 set metric 1
router bgp 64500
 neighbor 10.0.0.2 remote-as 64501
 address-family ipv4
  neighbor 10.0.0.2 route-map M out
`,
  );

  test("entries without a number count, also under FRR's earlier keyword", () => {
    expect(routing("P permit", "P deny")[0][1]).toBe("no longer advertises 10.0.0.0/8 with community 64500:4");
    expect(routing("64500:4", "64500:5")[0][1]).toMatch(/^now advertises 10.0.0.0\/8 with community 64500:5/u);
  });

  test("a line of a list or map that cannot be read is not taken for absent", () => {
    expect(routing("P permit", "P prmit")[0][1]).toContain("Not modelled: ip prefix-list P prmit 10.0.0.0/8");
    expect(routing("M out", "ODD out")[0][1]).toContain("Not modelled: route-map ODD");
  });
});

describe("IOS", async () => {
  const { changes, filter, routing } = editor(
    await cliModel("cisco-ios-cli"),
    `access-list 101 permit ip host 198.51.100.0 host 255.255.255.0
access-list 102 permit ip host 10.0.0.1 any
ip as-path access-list 1 deny _64666_
ip as-path access-list 1 permit ^64501(_[0-9]+)?$
ip community-list expanded CITY permit _64500:1.._
route-map OUT permit 10
 match ip address 101
route-map OUT permit 20
 match community CITY
route-map STEER permit 10
 match ip address 102
 set ip next-hop 10.0.0.9
interface GigabitEthernet1
 ip policy route-map STEER
router bgp 64500
 neighbor 10.0.0.2 remote-as 64501
 neighbor 10.0.0.2 filter-list 1 in
 neighbor 10.0.0.2 route-map OUT out
`,
  );

  test("an extended list in BGP selects a network and its mask", () => {
    expect(filter("host 255.255.255.0", "255.255.254.0 0.0.1.0")).toEqual([
      "access-list 101, used by route-map OUT",
      "now permits 198.51.100.0/23",
    ]);
  });

  test("a list for policy routing selects packets", () => {
    const edit = ["host 10.0.0.1", "host 10.0.0.3"];
    expect(filter(...edit)).toContain("now permits any traffic from 10.0.0.3");
    expect(changes(...edit).routing).toEqual([]);
  });

  test("a map for policy routing selects packets, and any difference may open", () => {
    expect(filter("10.0.0.9", "10.0.0.8")[1]).toMatch(
      /^now applies "set ip next-hop 10.0.0.8" instead of "set ip next-hop 10.0.0.9" to any traffic from 10.0.0.1/u,
    );
    const narrower = ["STEER permit", "STEER deny"];
    expect(filter(...narrower)[1]).toBe("no longer selects any traffic from 10.0.0.1");
    expect(changes(...narrower).filters[0].mayOpen).toBe(true);
  });

  test("a map for both packets and routes is not modelled", () => {
    expect(filter("STEER\nrouter bgp 64500", "OUT\nroute-map OUT permit 30\nrouter bgp 64500")[1]).toBe(
      "the effect is unknown. Not modelled: policy routing and NAT",
    );
  });

  test("the order of an AS path list counts, and its example satisfies every expression", () => {
    const [{ permits, denies }] = changes(/(ip as-path.*\n)(ip as-path.*\n)/u, "$2$1").routing;
    expect(denies).toEqual([]);
    expect(permits.map(({ example }) => example)).toEqual([{ prefix: "192.0.2.0/24", asPath: "64501 64666" }]);
  });

  test("expressions for which no route is found give no finding, and no verdict", () => {
    const [change] = changes("deny _64666_", "deny ^64666$").routing;
    expect(change.denies).toEqual([]);
    expect(change.verdict).toBe("unknown");
  });

  test("aligned words do not hide an entry", () => {
    expect(routing("CITY permit", "CITY    deny")[0][1]).toContain("no longer advertises");
  });

  test("an expanded community list gets an example", () => {
    expect(changes("64500:1..", "64500:2..").routing[0].permits[0].example.communities).toEqual(["64500:211"]);
  });

  test("an example has no community twice", () => {
    expect(changes("_64500:1.._", "^1:1 1:1$").routing[0]).toMatchObject({ verdict: "unknown", permits: [] });
  });

  test("a policy template may filter further", () => {
    const edit = [" neighbor 10.0.0.2 filter-list 1 in\n", " neighbor 10.0.0.2 inherit peer-policy EDGE\n"];
    expect(routing(...edit)[0][1]).toContain("Not modelled: inherit peer-policy EDGE");
  });
});

describe("other forms of IOS", async () => {
  const ios = await cliModel("cisco-ios-cli");
  const { changes, routing } = editor(
    { ...ios, read: (text) => ios.read(text, true) },
    `vrf definition A
 address-family ipv4
  import ipv4 unicast map LEAK
ip prefix-list TEN seq 5 permit 10.0.0.0/8
ip prefix-list ELEVEN seq 5 permit 11.0.0.0/8
ip extcommunity-list standard E
 10 permit rt 1:1
route-map LEAK permit 10
 match tag 7
route-map IN permit 10
 match ip address prefix-list TEN
route-map IN permit 20
 match extcommunity E
router ospf 1
 distribute-list prefix TEN in
router bgp 64500
 neighbor 10.0.0.2 remote-as 64501
 neighbor 10.0.0.2 route-map IN in
 neighbor 10.0.0.3 remote-as 64501
 neighbor 10.0.0.3 inherit peer-policy EDGE
`,
  );

  test("a second match of the same type widens the entry", () => {
    const [{ permits, denies }] = changes("list TEN\n", "list TEN\n match ip address prefix-list ELEVEN\n").routing;
    expect([permits.map(({ example }) => example.prefix), denies]).toEqual([["11.0.0.0/8"], []]);
  });

  test("a list in a block has entries", () => {
    expect(routing("rt 1:1", "rt 1:2")[0][1]).toContain("with extended community rt 1:2");
  });

  test("a map is in use if a line names it in a way that the profile does not know", () => {
    expect(changes(" match tag 7\n", "").filters).toMatchObject([
      { name: "LEAK", isIdle: false, isCovered: false, mayOpen: true },
    ]);
  });

  test.each([" distribute-list prefix TEN in\n", " neighbor 10.0.0.3 inherit peer-policy EDGE\n"])(
    "removing%smay open",
    (line) => {
      expect(changes(line, "").routing[0]).toMatchObject({ verdict: "unknown", mayOpen: true });
    },
  );
});

describe("EOS", async () => {
  const { routing } = editor(
    await cliModel("arista-eos-cli"),
    `ip prefix-list P
   seq 10 permit 10.0.0.0/8 eq 24
ip community-list A permit 1:1
ip community-list B permit 2:2
route-map R permit 10
   match ip address prefix-list P
   match community A B
router bgp 64500
   neighbor G peer group
   neighbor G route-map R in
   neighbor 10.0.0.2 peer group G
   vrf red
      neighbor 10.0.0.6 peer group G
`,
  );

  test("a group's filter applies in each VRF, and a route needs all community lists", () => {
    expect(routing("eq 24", "le 24")).toEqual([
      [
        "route-map R, used by peer 10.0.0.2 (ipv4 in), peer 10.0.0.6 in VRF red (ipv4 in)",
        "now accepts 10.0.0.0/8 le 23 with community 1:1 and community 2:2",
      ],
    ]);
  });

  test("a missing route map permits everything, unless the router says otherwise", () => {
    expect(routing("route-map R in", "route-map TYPO in")[0][1]).toMatch(/^now accepts any IPv4 route/u);
    const strict = "route-map TYPO in\n   bgp missing-policy direction in action deny";
    expect(routing("route-map R in", strict)[0][1]).toContain("Not modelled: bgp missing-policy");
  });

  test("a filter in an address family replaces that of the session", () => {
    const edit = ["   vrf red", "   address-family ipv4\n      neighbor 10.0.0.2 route-map NONE in\n   vrf red"];
    expect(routing(...edit)[0][0]).toBe("route-map NONE (replaces route-map R), used by peer 10.0.0.2 (ipv4 in)");
  });
});

describe("a deny entry with continue", () => {
  const config = `ip prefix-list INTERNAL seq 10 permit 10.0.0.0/8 le 32
route-map OUT deny 10
 match ip address prefix-list INTERNAL
route-map OUT permit 20
router bgp 64500
 neighbor 203.0.113.2 remote-as 64501
 neighbor 203.0.113.2 route-map OUT out
`;
  const findings = async (profile, clauses, text = config) =>
    editor(await cliModel(profile), text)
      .routing("list INTERNAL\n", `list INTERNAL\n${clauses}\n`)[0]
      .slice(1);

  test.each([" continue 20", " continue"])("lets the last matching entry decide on EOS:%s", async (clause) => {
    expect(await findings("arista-eos-cli", clause)).toEqual(["now advertises 10.0.0.0/8 le 32"]);
  });

  test("still denies on EOS if no later entry matches", async () => {
    const text = config.replace("route-map OUT permit 20\n", "");
    expect(await findings("arista-eos-cli", " continue", text)).toEqual(["no effect on traffic"]);
  });

  test("is not modelled on IOS", async () => {
    expect(await findings("cisco-ios-cli", " continue 20")).toEqual([
      "the effect is unknown. Not modelled: continue 20 in a deny entry",
    ]);
  });

  test("denies on FRR", async () => {
    const text = config.replace(" neighbor 203.0.113.2 route-map", " address-family ipv4 unicast\n $&");
    expect(await findings("frr", " on-match next", text)).toEqual(["no effect on traffic"]);
  });
});

describe.each([
  ["arista-eos-cli", "bgp missing-policy direction out action deny"],
  ["cisco-ios-cli", "bgp safe-ebgp-policy"],
])("%s with %s", async (profile, setting) => {
  const model = await cliModel(profile);
  const binding = " neighbor 203.0.113.2 route-map OUT out\n";
  const config = `ip prefix-list OURS seq 10 permit 192.0.2.0/24 le 32
route-map OUT permit 10
 match ip address prefix-list OURS
router bgp 64500
 ${setting}
 neighbor 203.0.113.2 remote-as 64501
`;
  const outbound = (text, from, to) =>
    editor(model, text)
      .changes(from, to)
      .routing.filter(({ sessions }) => sessions[0].direction === "out");

  test("a first policy opens the session, and its removal closes it", () => {
    const [attached] = outbound(config, /$/u, binding);
    expect([brief(attached)[1], attached.mayOpen]).toEqual(["now advertises 192.0.2.0/24 le 32", true]);
    const [detached] = outbound(config + binding, binding, "");
    expect([brief(detached)[1], detached.mayOpen]).toEqual(["no longer advertises 192.0.2.0/24 le 32", false]);
  });

  test("removing the setting opens only a session without a policy", () => {
    expect(brief(outbound(config, ` ${setting}\n`, "")[0])[1]).toBe("now advertises any IPv4 route");
    expect(outbound(config + binding, ` ${setting}\n`, "")).toMatchObject([{ verdict: "same" }]);
  });

  test("a list alone may or may not count as a policy", () => {
    const [change] = outbound(config, /$/u, " neighbor 203.0.113.2 prefix-list OURS out\n");
    expect(change).toMatchObject({ verdict: "unknown", unknown: [setting], mayOpen: true });
  });
});

test.each([
  ["neighbor 203.0.113.2 missing-policy direction out action deny", ["changed"]],
  ["neighbor 203.0.113.6 missing-policy direction out action deny", []],
  ["bgp missing-policy direction out action deny-in-out", ["unknown", "changed"]],
  ["bgp missing-policy direction out action drop", ["unknown", "unknown"]],
])("on EOS, %s gives %j", async (setting, verdicts) => {
  const { changes } = editor(await cliModel("arista-eos-cli"), "router bgp 1\n neighbor 203.0.113.2 remote-as 2\n");
  expect(changes(/$/u, ` ${setting}\n`).routing.map(({ verdict }) => verdict)).toEqual(verdicts);
});

describe("a map whose user does not pass what it permits", async () => {
  const ios = await cliModel("cisco-ios-cli");
  const aggregate = "aggregate-address 192.0.2.0 255.255.255.0";
  const withUser = (line) =>
    editor(
      ios,
      `ip prefix-list HIDE seq 5 permit 192.0.2.0/24 ge 25
route-map HIDE permit 10
 match ip address prefix-list HIDE
route-map NONE deny 10
router bgp 64500
 ${line}
 neighbor 203.0.113.2 remote-as 64501
`,
    );
  const result = ({ routing: [change] }) => [brief(change)[1], change.mayOpen];

  test.each(["", " attribute-map NONE"])("a narrower suppress map opens, and a wider one does not%s", (more) => {
    const { changes } = withUser(`${aggregate} suppress-map HIDE${more}`);
    expect(result(changes("ge 25", "ge 28"))).toEqual(["no longer suppresses 192.0.2.0/24 ge 25 le 27", true]);
    expect(result(changes("ge 25", "le 32"))).toEqual(["now suppresses 192.0.2.0/24", false]);
  });

  test("an aggregate without the map suppresses nothing", () => {
    const { changes } = withUser(`${aggregate} suppress-map HIDE`);
    expect(result(changes(" suppress-map HIDE", ""))).toEqual(["no longer suppresses 192.0.2.0/24 ge 25", true]);
    expect(changes(/ aggregate.*\n/u, "").routing).toMatchObject([{ verdict: "unknown", mayOpen: true }]);
  });

  test.each([
    ["neighbor 203.0.113.2 advertise-map NONE non-exist-map HIDE", true],
    ["bgp dampening route-map HIDE", true],
    ["redistribute static route-map HIDE", false],
    ["neighbor 203.0.113.2 unsuppress-map HIDE", false],
  ])("a narrower map in %s may open: %s", (line, mayOpen) => {
    expect(withUser(line).changes("ge 25", "ge 28").routing).toMatchObject([{ verdict: "changed", mayOpen }]);
  });
});

describe.each(["frr", "cisco-ios-cli", "arista-eos-cli"])("a new peer on %s", async (profile) => {
  const model = await cliModel(profile);
  const family = profile === "frr" ? "ipv4 unicast" : "ipv4";
  const config = `ip prefix-list IX seq 5 permit 203.0.113.192/27 le 28
route-map IX permit 10
 match ip address prefix-list IX
 set local-preference 300
route-map NONE deny 10
router bgp 64500
 neighbor 10.0.0.2 remote-as 64500
`;
  const external = ` neighbor 10.0.0.6 remote-as 64497
 address-family ${family}
  neighbor 10.0.0.6 activate
  neighbor 10.0.0.6 route-map IX in
  neighbor 10.0.0.6 route-map NONE out
`;

  test("has the routes that it may send, with their attributes", () => {
    expect(editor(model, config).routing(/$/u, external)).toEqual([
      [
        "route-map IX (new session), used by peer 10.0.0.6 (ipv4 in)",
        "now accepts 203.0.113.192/27 le 28",
        'now applies "set local-preference 300" to 203.0.113.192/27 le 28',
      ],
    ]);
  });

  test("resets no session, unlike another AS number for an existing peer", () => {
    const classes = (text) => {
      const [before, after] = [config, text].map((each) => model.read(each));
      const { operations } = compare(after, before, { defaultsMode: "explicit" });
      const { newPeers } = filterChanges(model.profile, before, after);
      const rules = { ...noImpactRules, newPeers, sessionReset: new Set(model.profile.quirks.sessionReset) };
      return [...new Set(classifyOperations(operations, rules).map(({ impact }) => impact))];
    };
    expect(classes(config + external)).toEqual(["ordinary"]);
    expect(classes(config.replace("remote-as 64500", "remote-as 64501"))).toEqual(["session-reset"]);
  });

  test("has no finding if it is internal, and its siblings have no filter either", () => {
    expect(editor(model, config).routing(/$/u, " neighbor 10.0.0.3 remote-as 64500\n")).toEqual([]);
  });
});
