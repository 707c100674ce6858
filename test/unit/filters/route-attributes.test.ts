/** Clauses that test an attribute with a value of their own, and tests that follow a change of their attribute. */
import { describe, expect, test } from "vitest";
import { findingTexts } from "../../../plan/filters/filter-text.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { editor } from "../../support/cli/filter-edits.ts";

const entry = (action, seq, ...clauses) => [`route-map M ${action} ${seq}`, ...clauses].join("\n ").concat("\n");

async function compare(profile, before, after, lists = "") {
  const { changes, filter } = editor(await cliModel(profile), lists + before);
  return { change: changes(before, after).filters[0], findings: filter(before, after).slice(1) };
}

describe.each(["frr", "cisco-ios-cli", "arista-eos-cli"])("%s", (profile) => {
  test("another tag moves the routes of both tags", async () => {
    const { findings, change } = await compare(
      profile,
      entry("permit", 10, "match tag 5"),
      entry("permit", 10, "match tag 6"),
    );
    expect(findings).toEqual(["now permits any IPv4 route with tag 6", "no longer permits any IPv4 route with tag 5"]);
    expect(findingTexts(change)[0]).toContain("for example 192.0.2.0/24 (tag 6)");
    expect(change.fateOf({ prefix: "10.0.0.0/8", tag: "7" })).toBe("same");
  });

  test("the order of entries for different tags does not matter", async () => {
    const before = entry("deny", 10, "match tag 5") + entry("permit", 20, "match tag 6");
    const after = entry("permit", 20, "match tag 6") + entry("deny", 30, "match tag 5");
    expect((await compare(profile, before, after)).change).toMatchObject({ verdict: "same", mayOpen: false });
  });

  test("the example of a route without the default value states its own", async () => {
    const { change } = await compare(profile, entry("permit", 10, "match origin igp"), entry("permit", 10));
    expect(change.permits[0].example.origin).toBe("incomplete");
  });
});

test("on IOS, a route needs one of the values, in one line or in several", async () => {
  const before = entry("permit", 10, "match route-type internal", "match route-type local");
  const { findings } = await compare("cisco-ios-cli", before, entry("permit", 10, "match route-type local"));
  expect(findings).toEqual(["no longer permits any IPv4 route with route type internal"]);
});

test("a process of a protocol is a part of that protocol", async () => {
  const one = entry("permit", 10, "match source-protocol ospf 1");
  const all = entry("permit", 10, "match source-protocol ospf");
  const { change } = await compare("cisco-ios-cli", all, one);
  expect(change.permits).toEqual([]);
  expect(change.fateOf({ prefix: "10.0.0.0/8", protocol: "ospf 2" })).toBe("denied");
});

test.each([
  "match metric 10 +- 2",
  "match tag list L",
  "match route-type external type-1",
  "match source-protocol isis core",
  "match interface GigabitEthernet 0/1",
])("%s is not modelled", async (clause) => {
  const { change } = await compare("cisco-ios-cli", entry("permit", 10), entry("permit", 10, clause));
  expect(change).toMatchObject({ verdict: "unknown", unknown: [clause] });
});

describe("a match on communities after an entry that sets them", () => {
  const marked = (setting, jump) =>
    entry("permit", 10, "match tag 5", setting, jump) + entry("permit", 20, "match community C");
  const onFrr = (before, after) =>
    compare(
      "frr",
      marked(before, "on-match next"),
      marked(after, "on-match next"),
      "bgp community-list standard C seq 5 permit 1:1\n",
    );

  test.each([
    ["set community 1:2 additive", "with tag 5 but without community 1:1"],
    ["set community 1:2", "with tag 5"],
    ["set community none", "with tag 5"],
  ])("on FRR, it sees the result of %s", async (setting, lost) => {
    const { change, findings } = await onFrr("set community 1:1 additive", setting);
    expect(change.verdict).toBe("changed");
    expect(findings[0]).toBe(`no longer permits any IPv4 route ${lost}`);
  });

  test("a deletion by a list is not modelled", async () => {
    expect((await onFrr("set community 1:1 additive", "set comm-list C delete")).change.verdict).toBe("unknown");
  });

  test("on IOS it is not modelled", async () => {
    const before = marked("set community 1:1", "continue");
    const after = marked("set community 1:2", "continue");
    const { change } = await compare("cisco-ios-cli", before, after, "ip community-list standard C permit 1:1\n");
    expect(change.unknown).toContain("a match on community 1:1 after an entry that changes it");
  });
});

describe("an EVPN session", async () => {
  const { routing } = editor(
    await cliModel("frr"),
    `ip prefix-list P seq 5 permit 10.0.0.0/8
bgp extcommunity-list standard SITE seq 5 permit soo 1:1
${entry("deny", 10, "match extcommunity SITE")}${entry("permit", 20)}router bgp 64500
 neighbor 10.0.0.2 remote-as 64500
 address-family l2vpn evpn
  neighbor 10.0.0.2 activate
  neighbor 10.0.0.2 route-map M in
 exit-address-family
`,
  );

  test("gets an answer that depends on no prefix", () => {
    expect(routing("deny 10", "permit 10")[0][1]).toContain("now accepts any route with extended community soo 1:1");
  });

  test("gets none that depends on a prefix", () => {
    expect(routing("permit 20\n", "permit 20\n match ip address prefix-list P\n")[0][1]).toBe(
      "the effect is unknown. Not modelled: a match on the prefix of routes of the family l2vpn evpn",
    );
  });
});

test.each([
  [
    "frr",
    "match source-protocol static",
    "router bgp 1\n address-family ipv4 unicast\n  redistribute static route-map M\n",
  ],
  ["cisco-ios-cli", "match local-preference 50", "router ospf 1\n redistribute bgp 1 subnets route-map M\n"],
  ["frr", "match local-preference 50", "router ospf\n redistribute bgp route-map M\n"],
  [
    "cisco-ios-cli",
    "match tag 5",
    "router bgp 1\n neighbor 10.0.0.2 remote-as 2\n neighbor 10.0.0.2 route-map M out\n",
  ],
])("on %s, %s is not modelled for a user that may skip it", async (profile, clause, user) => {
  const { change } = await compare(profile, entry("permit", 10), entry("permit", 10, clause), user);
  expect(change).toMatchObject({ verdict: "unknown", unknown: [clause] });
});

describe("a match on a list", () => {
  const LISTS = {
    frr: "bgp community-list standard L seq 5 permit 1:1\nip prefix-list L seq 5 permit 10.0.0.0/8\nipv6 prefix-list L seq 5 permit 2001:db8::/32\n",
    "cisco-ios-cli": "ip community-list standard L permit 1:1\nip as-path access-list 7 permit _1_\n",
    "arista-eos-cli": "ip community-list L permit 1:1\n",
  };
  const added = async (profile, clause, user) => {
    const permitted = entry("permit", 20);
    return (await compare(profile, permitted, entry("deny", 10, clause) + permitted, LISTS[profile] + user)).change;
  };

  test.each([
    ["cisco-ios-cli", "match community L", "router bgp 1\n redistribute static route-map M\n"],
    ["cisco-ios-cli", "match as-path 7", "router bgp 1\n address-family ipv4\n  network 10.0.0.0 route-map M\n"],
    ["arista-eos-cli", "match community L", "router ospf 1\n redistribute connected route-map M\n"],
    ["frr", "match community L", "router ospf\n redistribute bgp route-map M\n"],
    ["frr", "match ipv6 address prefix-list L", "router ospf\n redistribute static route-map M\n"],
    ["frr", "match ip address prefix-list L", "router ospf6\n redistribute static route-map M\n"],
  ])("on %s, %s is not modelled for a user that may skip it", async (profile, clause, user) => {
    expect(await added(profile, clause, user)).toMatchObject({ verdict: "unknown", unknown: [clause], denies: [] });
  });

  test.each([
    ["cisco-ios-cli", "match community L", "router ospf 1\n redistribute bgp 1 subnets route-map M\n"],
    ["cisco-ios-cli", "match community L", "ipv6 router ospf 1\n redistribute bgp 1 route-map M\n"],
    ["cisco-ios-cli", "match community L", "vrf definition A\n address-family ipv4\n  import map M\n"],
    ["frr", "match ip address prefix-list L", "router ospf\n redistribute static route-map M\n"],
    ["frr", "match ipv6 address prefix-list L", "router ospf6\n redistribute static route-map M\n"],
  ])("on %s, %s is modelled for a user that evaluates it", async (profile, clause, user) => {
    expect((await added(profile, clause, user)).verdict).toBe("changed");
  });
});

describe("a jump to an entry that does not exist", () => {
  const jump = (profile, clause) => {
    const last = (action) => entry("permit", 10, clause) + entry(action, 40);
    return compare(profile, last("permit"), last("deny"));
  };

  test("goes on with the next entry on FRR", async () => {
    expect((await jump("frr", "on-match goto 30")).findings).toEqual(["no longer permits any IPv4 route"]);
  });

  test.each(["cisco-ios-cli", "arista-eos-cli"])("is not modelled on %s", async (profile) => {
    const { change } = await jump(profile, "continue 30");
    expect(change).toMatchObject({ verdict: "unknown", unknown: ["continue 30, which names no entry"], denies: [] });
    expect((await jump(profile, "continue 40")).change.verdict).toBe("changed");
  });
});

test("an IOS policy list may reject routes that the rest of its entry does not match", async () => {
  const lists = "ip prefix-list A seq 5 permit 10.1.0.0/16\nip prefix-list B seq 5 permit 10.2.0.0/16\n";
  const withPolicyList = (seq) => entry("permit", seq, "match ip address prefix-list A", "match policy-list P");
  const other = entry("permit", 20, "match ip address prefix-list B");
  const { change } = await compare("cisco-ios-cli", withPolicyList(10) + other, other + withPolicyList(30), lists);
  expect(change).toMatchObject({ verdict: "unknown", unknown: ["match policy-list P"], mayOpen: true });
});

test("the order of an entry's next hops is not modelled", async () => {
  const hops = ["set ip next-hop 10.0.0.2", "set ip next-hop 10.0.0.3"];
  const user = "interface Vlan1\n ip policy route-map M\n";
  const { change } = await compare(
    "cisco-ios-cli",
    entry("permit", 10, ...hops),
    entry("permit", 10, ...hops.toReversed()),
    user,
  );
  expect(change.verdict).toBe("unknown");
});

test("a map for NAT selects packets by their outgoing interface", async () => {
  const user = "ip nat inside source route-map M interface Dialer1 overload\n";
  const { findings } = await compare(
    "cisco-ios-cli",
    entry("permit", 10),
    entry("permit", 10, "match interface Dialer1"),
    user,
  );
  expect(findings).toEqual(["no longer selects any traffic without interface Dialer1"]);
});
