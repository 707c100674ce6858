/** What an edit does to the access lists of IOS and EOS. */
import { describe, expect, test } from "vitest";
import { comparedPaths } from "../../../services/filters/filter-effects.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { brief, editor } from "../../support/cli/filter-edits.ts";

const ios = await cliModel("cisco-ios-cli");
const eos = await cliModel("arista-eos-cli");

/** The findings for a list on the terminal lines. */
function findings(before: readonly string[], after: readonly string[], definitions = ""): readonly string[] {
  const list = (rules) => `ip access-list extended L\n${rules.map((rule, at) => ` ${at + 1}0 ${rule}\n`).join("")}`;
  const config = `version 17.3\n${definitions}${list(before)}line vty 0 4\n access-class L in\n`;
  return editor(ios, config).filter(list(before), list(after)).slice(1);
}

test("opening SSH to the world names the new sources, the use and an example", () => {
  const config =
    "ip access-list extended MGMT\n permit tcp 198.51.100.0 0.0.0.255 any eq 22\nline vty 0 15\n access-class MGMT in\n";
  const [change] = editor(ios, config).changes("198.51.100.0 0.0.0.255", "any").filters;
  expect(change).toMatchObject({
    name: "MGMT",
    verdict: "changed",
    usedBy: ["line vty 0 15 in"],
    mayOpen: true,
    denies: [],
  });
  const example = {
    protocol: "tcp",
    source: "192.0.2.1",
    destination: "203.0.113.1",
    sourcePort: 49_152,
    destinationPort: 22,
  };
  expect(change.permits).toEqual([{ text: "tcp/22 from outside 198.51.100.0/24", example }]);
});

test.each([
  ["permit tcp any any eq www 443", "tcp/80,443"],
  ["permit udp any eq domain any gt 1023", "udp/1024-65535 source port 53"],
  ["permit tcp any any neq telnet", "tcp except port 23"],
  ["permit tcp any host 10.0.0.1 range 20 21 log", "tcp/20-21 to 10.0.0.1"],
  ["permit tcp any any log established", "tcp established"],
  ["permit udp any any log-input TAG", "udp"],
  ["permit icmp any any packet-too-big", "icmp type 3 code 4"],
  ["permit ospf 10.0.0.1 0.255.255.0 any", "protocol 89 from 10.0.0.1 wildcard 0.255.255.0"],
])("%s permits %s", (rule, text) => {
  expect(findings(["deny gre any any"], ["deny gre any any", rule])).toEqual([`now permits ${text}`]);
});

test("an entry has effect only where no entry above it decides", () => {
  const above = ["deny ip 10.1.0.0 0.0.255.255 any"];
  expect(findings(above, [...above, "permit ip 10.0.0.0 0.255.255.255 any"])).toEqual([
    "now permits any traffic from 10.0.0.0/8 except 10.1.0.0/16",
  ]);
  expect(findings(above, [...above, "permit ip host 10.1.2.3 any"])).toEqual(["no effect on traffic"]);
});

test("a reordering has an effect only if the entries overlap and disagree", () => {
  const [ssh, web, host] = ["permit tcp any any eq 22", "permit tcp any any eq www", "deny ip host 10.0.0.1 any"];
  expect(findings([ssh, web, host], [web, ssh, host])).toEqual(["no effect on traffic"]);
  expect(findings([ssh, host], [host, ssh])).toEqual(["no longer permits tcp/22 from 10.0.0.1"]);
});

describe("a line that is not modelled", () => {
  const marked = "deny udp any any dscp ef";

  test("is named if it could matter, beside the findings that are certain", () => {
    expect(findings([marked], [marked, "permit ip any host 10.0.0.1"])).toEqual([
      `further effects are unknown. Not modelled: ${marked}`,
      "now permits protocols other than udp to 10.0.0.1",
    ]);
  });

  test("is ignored if it cannot match the packets of the edit", () => {
    expect(findings([marked], [marked, "permit tcp any any"])).toEqual(["now permits tcp"]);
  });

  test.each([
    "permit tcp any any eq 22 newname",
    "permit newproto any any",
    "evaluate BACK",
    "permit ip object-group NONE any",
  ])("%s is never without effect", (rule) => {
    const kept = ["permit tcp any any eq 22"];
    expect(findings(kept, [...kept, rule])).toEqual([`the effect is unknown. Not modelled: ${rule}`]);
  });

  test("may open the list only if it permits", () => {
    const config = "ip access-list extended L\n deny tcp any any\n permit ip any any\n";
    const mayOpen = (rule) => editor(ios, config).changes(" deny tcp", ` ${rule}\n deny tcp`).filters[0].mayOpen;
    expect([mayOpen("permit tcp any any dscp ef"), mayOpen(marked)]).toEqual([true, false]);
  });
});

describe("definitions that an entry names", () => {
  const { filter } = editor(
    ios,
    `object-group network INNER
 range 10.0.0.4 10.0.0.7
object-group network NOC
 10.2.0.0 255.255.0.0
 group-object INNER
object-group service WEB
 tcp eq www
time-range NIGHT
 periodic daily 0:00 to 6:00
ip access-list extended L
 permit object-group WEB object-group NOC any
 permit udp any any time-range NIGHT
`,
  );

  test("an edit of a nested group is an edit of the list", () => {
    expect(filter("10.0.0.7", "10.0.0.5")).toEqual([
      "access list L, no use found",
      "no longer permits tcp/80 from 10.0.0.6/31",
    ]);
    expect(filter("eq www", "range 80 81")[1]).toBe("now permits tcp/81 from 10.0.0.4/30, 10.2.0.0/16");
  });

  test("an edit of a time range has an unknown effect", () => {
    expect(filter("6:00", "7:00")[1]).toBe("the effect is unknown. Not modelled: permit udp any any time-range NIGHT");
  });
});

describe("attachments", () => {
  const { changes, filter } = editor(
    ios,
    `access-list 10 permit 10.0.0.0 0.255.255.255
access-list 20 permit 10.1.0.0 0.0.255.255
snmp-server community not-shown RO 20
interface GigabitEthernet1
 ip access-group 10 in
interface GigabitEthernet2
 switchport access vlan 10
`,
  );
  const everything = "now permits any traffic from outside 10.0.0.0/8";

  test.each([
    ["detaching", " ip access-group 10 in\n", "", "access list 10 (detached)", everything],
    ["deleting", /access-list 10 .*\n/u, "", "access list 10 (deleted)", everything],
    ["naming a missing list", "group 10", "group 11", "access list 11 (replaces 10)", everything],
    [
      "replacing",
      "group 10",
      "group 20",
      "access list 20 (replaces 10)",
      "no longer permits any traffic from 10.0.0.0/8 except 10.1.0.0/16",
    ],
    ["emptying", /10 permit .*/u, "10 remark later", "access list 10", everything],
  ])("%s a list counts", (_name, from, to, subject, finding) => {
    expect(filter(from, to)).toEqual([`${subject}, used by interface GigabitEthernet1 in`, finding]);
  });

  test("a deleted interface opens nothing", () => {
    expect(changes(/interface GigabitEthernet1\n.*\n/u, "").filters).toEqual([]);
  });

  test("a community that loses its list may open, and is not named", () => {
    const [change] = changes(" RO 20", " RO").filters;
    expect(change).toMatchObject({ name: "20", verdict: "unknown", mayOpen: true, usedBy: ["snmp-server community"] });
    expect(brief(change).join()).not.toContain("not-shown");
  });
});

describe("the end of an IPv6 list", () => {
  const rule = "permit tcp any any eq 22";

  const implicit =
    "the effect is unknown. Not modelled: the implicit permit of neighbor discovery that some models have";

  test("on IOS, an explicit deny ends neighbor discovery only on some models", () => {
    const { filter } = editor(ios, `ipv6 access-list V\n ${rule}\n`);
    expect(filter(rule, `${rule}\n deny ipv6 any any`).slice(1)).toEqual([implicit]);
  });

  test("and only some models do without its entries", () => {
    const discovery = " sequence 10 permit icmp any any nd-ns\n sequence 20 permit icmp any any nd-na\n";
    const { filter } = editor(ios, `ipv6 access-list V\n${discovery} sequence 30 ${rule}\n`);
    expect(filter(discovery, "").slice(1)).toEqual([implicit]);
    expect(filter("eq 22", "eq 23").slice(1)).toEqual(["now permits tcp/23", "no longer permits tcp/22"]);
  });

  test("on EOS it depends on the model", () => {
    const { filter } = editor(eos, "ipv6 access-list V\n   10 permit tcp any any eq ssh\n");
    expect(filter("ssh", "ssh\n   20 deny ipv6 any any")[1]).toMatch(/^the effect is unknown/u);
    expect(filter("any any", "2001:db8::/32 any")[1]).toBe("no longer permits tcp/22 from outside 2001:db8::/32");
  });
});

test("a narrower list may open if a VLAN map drops what it permits", () => {
  const config = "access-list 100 permit tcp any any\nvlan access-map M 10\n match ip address 100\n action drop\n";
  const [change] = editor(ios, config).changes("any any", "any any eq 23").filters;
  expect(change).toMatchObject({ usedBy: ["vlan access-map M 10"], permits: [], mayOpen: true });
});

test("a VLAN or VRF with the name of a list is no use of it", () => {
  const namesakes = "vlan 50\n name WEB\nvrf definition WEB\ninterface Vlan50\n vrf forwarding WEB\n";
  const { filter } = editor(ios, `${namesakes}ip access-list standard WEB\n permit 10.0.0.1\n`);
  expect(filter("10.0.0.1", "10.0.0.2")[0]).toBe("access list WEB, no use found");
});

describe("users that are no interfaces", () => {
  const LIST = "access-list 10 permit 10.0.0.0 0.0.0.255\naccess-list 10 permit 10.0.1.0 0.0.0.255\n";
  const first = (config, from, to) => editor(ios, config).changes(from, to).filters[0];

  test("one of two communities that loses its list may open", () => {
    const config = `${LIST}snmp-server community aaa RO 10\nsnmp-server community bbb RO 10\n`;
    expect(first(config, "bbb RO 10", "bbb RO")).toMatchObject({ verdict: "unknown", mayOpen: true });
  });

  test("a new list counts if a line has named it before", () => {
    const community = "snmp-server community aaa RO 10\n";
    expect(first(community, /^/u, LIST)).toMatchObject({ verdict: "changed", isIdle: false });
    expect(first("hostname a\n", /^/u, LIST + community)).toMatchObject({ isIdle: true });
  });

  test("a list on a new interface takes no traffic away", () => {
    expect(first(LIST, /$/u, "interface Vlan5\n ip access-group 10 in\n")).toMatchObject({
      event: "attached",
      isIdle: true,
    });
  });

  test("IPsec depends on the single entries, and an outgoing class tests the destination", () => {
    const merged = [LIST, "access-list 10 permit 10.0.0.0 0.0.1.255\n"];
    expect(first(LIST, ...merged).verdict).toBe("same");
    expect(first(`${LIST}crypto map M 10 ipsec-isakmp\n match address 10\n`, ...merged).verdict).toBe("unknown");
    expect(first(`${LIST}line vty 0 4\n access-class 10 out\n`, "10.0.1.0", "10.0.2.0").verdict).toBe("unknown");
  });

  test("an edited group that no list names is recorded", () => {
    expect(first("object-group network G\n host 10.0.0.1\n", "10.0.0.1", "10.0.0.2")).toMatchObject({
      name: "G",
      isIdle: true,
    });
  });
});

test("a file that numbers only some entries leaves their order unknown", () => {
  const config = "ip access-list A\n   30 permit icmp any any\n   deny ip any any\n";
  const { filter } = editor({ ...eos, read: (text) => eos.read(text, true) }, config);
  expect(filter("30", "31")[1]).toContain("entries with and without sequence numbers");
});

test("the control plane of EOS has a list even without an attachment", () => {
  const config = "ip access-list CP\n   10 permit tcp any any eq ssh\nsystem control-plane\n   ip access-group CP in\n";
  const { filter } = editor(eos, config);
  expect(filter("   ip access-group CP in\n", "")[1]).toContain("the built-in list of the control plane");
  expect(filter("ssh", "ssh https")).toEqual([
    "access list CP, used by system control-plane in",
    "now permits tcp/443",
  ]);
});

test("a comparison that reaches its limit of work is unknown", () => {
  // Bit n of the source with bit n of the destination: the diagram must remember every source.
  const rules = Array.from({ length: 30 }, (_each, at) => {
    const dotted = (number) => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join(".");
    const end = `${dotted(1 << at)} ${dotted(~(1 << at))}`;
    return `deny ip ${end} ${end}`;
  });
  expect(findings(rules, [...rules, "permit ip any any"])).toEqual([
    "the effect is unknown: the comparison reached its limit of work",
  ]);
});

describe("a list in an interface template", () => {
  const list = "ip access-list extended USERS\n 10 deny ip any 192.0.2.0 0.0.0.255\n 20 permit ip any any\n";
  const port = (number, ...lines) => [`interface GigabitEthernet1/0/${number}`, ...lines].join("\n ").concat("\n");
  const config = [
    list,
    "template ACCESS\n description desks\n ip access-group USERS in\n",
    port(1, "description one", "source template ACCESS"),
    port(2, "source template ACCESS", "ip access-group OWN in"),
  ].join("");
  const { filter, changes } = editor(ios, config);
  const opened = "now permits any traffic to 192.0.2.0/24";

  test("filters each port that has no list of its own", () => {
    expect(filter(" ip access-group USERS in\n", "")).toEqual([
      "access list USERS (detached), used by interface GigabitEthernet1/0/1 in, template ACCESS in",
      opened,
    ]);
  });

  test("is detached with the template, whose other effects are not computed", () => {
    const edit = [" source template ACCESS\n", ""];
    expect(filter(...edit)).toEqual([
      "access list USERS (detached), used by interface GigabitEthernet1/0/1 in",
      opened,
    ]);
    expect(comparedPaths(changes(...edit)).map((path) => path[0].name)).toEqual(["template"]);
  });

  test("is found in an EOS profile too", () => {
    const profile = "interface profile DESK\n   command ip access-group USERS in\n";
    const text = `ip access-list USERS\n   10 permit tcp any any\n${profile}interface Ethernet1\n   mtu 1500\n   profile DESK\n`;
    const [change] = editor(eos, text).changes("   profile DESK\n", "").filters;
    expect(change).toMatchObject({ event: "detached", usedBy: ["interface Ethernet1 in"], mayOpen: true });
  });
});

test.each([
  "vlan access-map M 10\n action drop\n match ip address WEB\n",
  "service-template GUEST\n description guests\n access-group WEB\n",
])("any other use of a list may open when it ends: %j", (user) => {
  const { changes } = editor(ios, `ip access-list extended WEB\n 10 permit tcp any any\n${user}`);
  expect(changes(/ .* WEB\n$/u, "").filters).toMatchObject([{ verdict: "unknown", mayOpen: true }]);
});
