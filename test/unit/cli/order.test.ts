import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { formatInstancePath } from "../../../model/path.ts";
import { commandsBetween, undoCommands } from "../../../plan/cli/commands.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const frr = await cliModel("frr");
const dialect = dialectOf(frr.schema);
const read = (text) => frr.read(`frr version 8.4.4\n${text}`);
const between = (before, after, options) => commandsBetween(dialect, read(before), read(after), options);
const sent = ({ commands }) =>
  commands.filter(({ mode, isAction }) => mode !== "leaves" && !isAction).map(({ text }) => text);

const IPV4 = "address-family ipv4 unicast";
const block = (head, ...lines) => [head, ...lines].join("\n ");
const config = (...blocks) => blocks.join("\n");
const PEER = "neighbor 192.0.2.9";
const AS = `${PEER} remote-as 2`;
const OPEN = "no bgp ebgp-requires-policy";
const bgp = (lines, ...family) => block("router bgp 1", ...lines, IPV4, ...family.map((line) => ` ${line}`));
const list = (name, ...rules) => config(...rules.map((rule) => `ip prefix-list ${name} seq ${rule}`));
const entry = (head, ...lines) => block(`route-map M ${head}`, ...lines);
const OURS = list("P", "5 permit 10.0.0.0/8");
const filtered = (...rules) => config(list("P", ...rules), bgp([OPEN, AS], `${PEER} prefix-list P out`));
const mapped = (...blocks) => config(...blocks, bgp([OPEN, AS], `${PEER} route-map M out`));
const TAGGED = entry("permit 10", "match tag 1");
const CALLER = entry("permit 10", "call SUB");
const BY_LIST = [
  entry("permit 10", "match ip address prefix-list A"),
  entry("permit 20", "match ip address prefix-list B"),
];
const MEMBER = config(
  OURS,
  bgp(
    [OPEN, "neighbor G peer-group", AS, `${PEER} peer-group G`],
    "neighbor G prefix-list P out",
    "neighbor G next-hop-self",
  ),
);
const SINGLE = config(OURS, bgp([OPEN, AS], `${PEER} prefix-list P out`, `${PEER} next-hop-self`));
const NETWORKS = block("router ospf", "network 10.0.0.0/8 area 0");
const PORTS = config(block("interface e1", "ip ospf area 0"), "router ospf");

test.for([
  [
    "a group is complete before its member joins, which then loses its own lines",
    SINGLE,
    MEMBER,
    `router bgp 1; neighbor G peer-group; ${IPV4}; neighbor G next-hop-self; neighbor G prefix-list P out;
     ${PEER} peer-group G; ${IPV4}; no ${PEER} prefix-list P out; no ${PEER} next-hop-self`,
  ],
  [
    "a member takes the AS of its group without being deleted",
    bgp([AS]),
    bgp(["neighbor G peer-group", "neighbor G remote-as 2", `${PEER} peer-group G`]),
    `router bgp 1; neighbor G peer-group; neighbor G remote-as 2; ${PEER} peer-group G`,
  ],
  [
    "a new peer is down until it has its filter",
    config(OURS, bgp([OPEN])),
    SINGLE,
    `router bgp 1; bgp default shutdown; ${PEER} remote-as 2; no bgp default shutdown; ${IPV4};
     ${PEER} next-hop-self; ${PEER} prefix-list P out; no ${PEER} shutdown`,
  ],
  [
    "a new external peer that needs a policy is not held",
    config(OURS, bgp([])),
    SINGLE.replace(OPEN, ""),
    `router bgp 1; ${PEER} remote-as 2; ${IPV4}; ${PEER} next-hop-self; ${PEER} prefix-list P out`,
  ],
  [
    "a new internal peer is held",
    config(OURS, bgp([])),
    config(OURS, bgp([`${PEER} remote-as 1`], `${PEER} prefix-list P in`)),
    `router bgp 1; bgp default shutdown; ${PEER} remote-as 1; no bgp default shutdown; ${IPV4};
     ${PEER} prefix-list P in; no ${PEER} shutdown`,
  ],
  [
    "a removed peer keeps its filter to the end",
    SINGLE,
    bgp([OPEN]),
    `router bgp 1; no ${PEER}; no ip prefix-list P seq 5 permit 10.0.0.0/8`,
  ],
  [
    "a last entry denies until it is complete",
    mapped(TAGGED),
    mapped(TAGGED, entry("permit 20", "match tag 2", "set metric 5")),
    `route-map M deny 20; match tag 2; set metric 5; route-map M permit 20`,
  ],
  [
    "an entry is inserted while the peer uses a copy",
    mapped(TAGGED),
    mapped(entry("deny 5", "match metric 2"), TAGGED),
    `route-map M-tenure-tmp permit 10; match tag 1; router bgp 1; ${IPV4};
     ${PEER} route-map M-tenure-tmp out; route-map M deny 5; match metric 2; router bgp 1; ${IPV4};
     ${PEER} route-map M out; no route-map M-tenure-tmp`,
  ],
  [
    "a map that nothing uses is edited in place",
    TAGGED,
    config(entry("deny 5", "match metric 2"), TAGGED),
    `route-map M deny 5; match metric 2`,
  ],
  [
    "a clause is overwritten",
    mapped(entry("permit 10", "set metric 1")),
    mapped(entry("permit 10", "set metric 2")),
    `route-map M permit 10; set metric 2`,
  ],
  [
    "a wider prefix is added before the old one goes",
    filtered("5 permit 10.0.0.0/8"),
    filtered("10 permit 10.0.0.0/8 le 24"),
    `ip prefix-list P seq 10 permit 10.0.0.0/8 le 24; no ip prefix-list P seq 5 permit 10.0.0.0/8`,
  ],
  [
    "a prefix moves between the lists of one map",
    mapped(list("A", "5 permit 10.0.0.0/8", "9 deny any"), list("B", "9 deny any"), ...BY_LIST),
    mapped(list("A", "9 deny any"), list("B", "5 permit 10.0.0.0/8", "9 deny any"), ...BY_LIST),
    `ip prefix-list B seq 5 permit 10.0.0.0/8; no ip prefix-list A seq 5 permit 10.0.0.0/8`,
  ],
  [
    "a list is renumbered while the peer uses a copy",
    filtered("5 permit 10.0.0.0/8"),
    filtered("10 permit 10.0.0.0/8"),
    `ip prefix-list P-tenure-tmp seq 5 permit 10.0.0.0/8; router bgp 1; ${IPV4};
     ${PEER} prefix-list P-tenure-tmp out; no ip prefix-list P seq 5 permit 10.0.0.0/8;
     ip prefix-list P seq 10 permit 10.0.0.0/8; router bgp 1; ${IPV4}; ${PEER} prefix-list P out;
     no ip prefix-list P-tenure-tmp seq 5 permit 10.0.0.0/8`,
  ],
  [
    "a peer's list and map are switched behind one temporary map",
    ...["A", "B"].map((name) =>
      config(
        list("A", "5 permit 10.0.0.0/8"),
        list("B", "5 permit 11.0.0.0/8"),
        block("route-map A permit 10", "match tag 1"),
        block("route-map B permit 10", "match tag 2"),
        bgp([AS], `${PEER} prefix-list ${name} out`, `${PEER} route-map ${name} out`),
      ),
    ),
    `route-map guard-tenure-tmp permit 10; call A; match ip address prefix-list A; router bgp 1; ${IPV4};
     ${PEER} route-map guard-tenure-tmp out; ${PEER} prefix-list B out; ${PEER} route-map B out;
     no route-map guard-tenure-tmp`,
  ],
  [
    "a strict peer gets its first list and map behind a map that denies",
    ...[[], [`${PEER} prefix-list A out`, `${PEER} route-map M out`]].map((bindings) =>
      config(list("A", "5 permit 10.0.0.0/8"), TAGGED, bgp([AS], ...bindings)),
    ),
    `route-map guard-tenure-tmp deny 10; router bgp 1; ${IPV4}; ${PEER} route-map guard-tenure-tmp out;
     ${PEER} prefix-list A out; ${PEER} route-map M out; no route-map guard-tenure-tmp`,
  ],
  [
    "a map moves from a group to its member",
    ...["neighbor G", PEER].map((user) =>
      config(TAGGED, bgp([OPEN, "neighbor G peer-group", AS, `${PEER} peer-group G`], `${user} route-map M out`)),
    ),
    `route-map M-tenure-tmp permit 10; match tag 1; router bgp 1; ${IPV4};
     neighbor G route-map M-tenure-tmp out; ${PEER} route-map M out;
     no neighbor G route-map M-tenure-tmp out; no route-map M-tenure-tmp`,
  ],
  [
    "an entry that continues is complete before it acts",
    mapped(TAGGED),
    mapped(entry("permit 5", "set metric 5", "on-match next"), TAGGED),
    `route-map M-tenure-tmp permit 10; match tag 1; router bgp 1; ${IPV4};
     ${PEER} route-map M-tenure-tmp out; route-map M permit 5; set metric 5; on-match next; router bgp 1;
     ${IPV4}; ${PEER} route-map M out; no route-map M-tenure-tmp`,
  ],
  [
    "a called map is deleted as a whole, because an empty one would deny",
    mapped(CALLER, block("route-map SUB deny 10", "match tag 1"), "route-map SUB permit 20"),
    mapped(CALLER),
    "no route-map SUB",
  ],
  [
    "a map that stays bound only loses its entries, because bgpd keeps a pointer to it",
    mapped(TAGGED),
    mapped(),
    "no route-map M permit 10",
  ],
  [
    "a called map is never without an entry",
    mapped(CALLER, "route-map SUB permit 10"),
    mapped(CALLER, "route-map SUB permit 20"),
    "route-map SUB permit 20; no route-map SUB permit 10",
  ],
  [
    "a rule gives way to its twin without exact-match",
    "access-list A seq 10 permit 10.0.0.0/8 exact-match",
    "access-list A seq 20 permit 10.0.0.0/8",
    "no access-list A seq 10 permit 10.0.0.0/8 exact-match; access-list A seq 20 permit 10.0.0.0/8",
  ],
  [
    "routes are originated only after the filter that hides them",
    bgp([OPEN, AS]),
    config(OURS, bgp([OPEN, AS], "redistribute static", `${PEER} prefix-list P out`)),
    `ip prefix-list P seq 5 permit 10.0.0.0/8; router bgp 1; ${IPV4}; ${PEER} prefix-list P out;
     redistribute static`,
  ],
  [
    "a new address and next hop come before the old ones go",
    ...[1, 2].map((n) => config(block("interface e1", `ip address 10.${n}.0.1/24`), `ip route 0.0.0.0/0 10.${n}.0.2`)),
    `interface e1; ip address 10.2.0.1/24; ip route 0.0.0.0/0 10.2.0.2; no ip route 0.0.0.0/0 10.1.0.2;
     interface e1; no ip address 10.1.0.1/24`,
  ],
  [
    "a route's distance is overwritten",
    "ip route 0.0.0.0/0 10.0.0.2 5",
    "ip route 0.0.0.0/0 10.0.0.2 6",
    `ip route 0.0.0.0/0 10.0.0.2 6`,
  ],
  [
    "the default BGP instance goes last",
    config("router bgp 1", "router bgp 1 vrf blue"),
    "",
    `no router bgp 1 vrf blue; no router bgp 1`,
  ],
  [
    "a derived line is not sent",
    bgp([AS]),
    bgp([AS, `${PEER} bfd`, `${PEER} bfd profile fast`]),
    `router bgp 1; ${PEER} bfd profile fast`,
  ],
])("%s", ([, before, after, expected]) => {
  const planned = valueOf(between(before, after));
  expect(sent(planned)).toEqual(expected.split(/;\s+/u));
  expect(planned.gaps).toEqual([]);
});

test.for([
  [
    "a peer that leaves its group is down until it has its own filter",
    MEMBER,
    SINGLE,
    `router bgp 1; no ${PEER}; bgp default shutdown; ${PEER} remote-as 2; no bgp default shutdown;
     no neighbor G; ${IPV4}; ${PEER} next-hop-self; ${PEER} prefix-list P out; no ${PEER} shutdown`,
    "192.0.2.9 of router bgp 1 loses routes",
  ],
  [
    "a peer with a filter of its own is down while it changes its group",
    ...["G", "H"].map((group) =>
      config(
        OURS,
        bgp(
          [
            OPEN,
            ...["G", "H"].flatMap((each) => [`neighbor ${each} peer-group`, `neighbor ${each} remote-as 2`]),
            `${PEER} peer-group ${group}`,
          ],
          `${PEER} prefix-list P out`,
        ),
      ),
    ),
    `router bgp 1; bgp default shutdown; no ${PEER}; ${PEER} peer-group H; no bgp default shutdown; ${IPV4};
     ${PEER} prefix-list P out; no ${PEER} shutdown`,
    "192.0.2.9 of router bgp 1 loses routes",
  ],
  [
    "an address goes before its successor in the same subnet",
    ...[1, 2].map((n) => block("interface e1", `ip address 10.0.0.${n}/24`)),
    `interface e1; no ip address 10.0.0.1/24; ip address 10.0.0.2/24`,
    "must be removed before",
  ],
  [
    "OSPF networks go before ports get their area",
    NETWORKS,
    PORTS,
    `router ospf; no network 10.0.0.0/8 area 0; interface e1; ip ospf area 0`,
    "must be removed before",
  ],
  [
    "ports lose their area before OSPF gets networks",
    PORTS,
    NETWORKS,
    `interface e1; no ip ospf area; router ospf; network 10.0.0.0/8 area 0`,
    "must be removed before",
  ],
])("%s, in a named gap", ([, before, after, expected, gap]) => {
  const planned = valueOf(between(before, after));
  expect(sent(planned)).toEqual(expected.split(/;\s+/u));
  expect(planned.gaps.at(-1).message).toContain(gap);
});

test("a copy does not take the name of another map", () => {
  const other = "route-map M-tenure-tmp deny 1";
  const planned = between(mapped(other, TAGGED), mapped(other, entry("deny 5", "match metric 2"), TAGGED));
  expect(sent(valueOf(planned))[0]).toBe("route-map M-tenure-tmp2 permit 10");
});

test("without a detour, a peer is shut down rather than left unfiltered", () => {
  const peers = { ...dialect.policy.peers, guard: undefined };
  const lists = config(
    list("A", "5 permit 10.0.0.0/8"),
    list("B", "5 permit 11.0.0.0/8"),
    "bgp as-path access-list A seq 5 permit _1$",
    "bgp as-path access-list B seq 5 permit _2$",
  );
  const using = (name) =>
    read(config(lists, bgp([AS], `${PEER} prefix-list ${name} out`, `${PEER} filter-list ${name} out`)));
  const planned = valueOf(
    commandsBetween({ ...dialect, policy: { ...dialect.policy, peers } }, using("A"), using("B")),
  );
  expect([sent(planned)[1], sent(planned).at(-1)]).toEqual([`${PEER} shutdown`, `no ${PEER} shutdown`]);
  expect(planned.gaps.map(({ message }) => message)).toEqual([expect.stringContaining("loses routes")]);
});

test("the author's order holds, except that a map precedes its use", () => {
  const text = config(block("interface e2", "zz on", "aa 1"), "ip protocol bgp route-map M", "route-map M permit 10");
  const usual = valueOf(between("", text)).commands;
  const paths = text.split("\n").map((line) => usual.find((command) => command.text === line.trim()).path);
  const planned = valueOf(between("", text, { written: paths.map(formatInstancePath) }));
  expect(sent(planned)).toEqual([
    "interface e2",
    "zz on",
    "aa 1",
    "route-map M permit 10",
    "ip protocol bgp route-map M",
  ]);
});

test("a refusal names each line that cannot be reached", () => {
  const { diagnostics } = between("", config(NETWORKS, PORTS, bgp([], `${PEER} weight 5`)));
  expect(diagnostics.map(({ message }) => message)).toEqual([
    expect.stringContaining("area 0"),
    expect.stringContaining("weight 5"),
  ]);
});

test.for([
  ["access-list", "10.0.0.0/8 exact-match", "10.0.0.0/8"],
  ["ipv6 access-list", "2001:db8::/32 exact-match", "2001:db8::/32"],
  ["access-list", "ip host 10.0.0.1 any", "10.0.0.1"],
  ["access-list", "ip 10.0.0.0 0.0.0.255 any", "10.0.0.0 0.0.0.255"],
  ["ip prefix-list", "0.0.0.0/0 ge 0 le 8", "0.0.0.0/0 le 8"],
  ["ip prefix-list", "0.0.0.0/0 le 8", "0.0.0.0/0 ge 0 le 8"],
  ["ipv6 prefix-list", "::/0", "::/0 ge 0"],
])("an %s with %s is refused %s, which FRR would drop", ([kind, present, added]) => {
  const first = `${kind} A seq 10 permit ${present}`;
  const withSecond = (action) => between(first, config(first, `${kind} A seq 20 ${action} ${added}`));
  expect(withSecond("permit").diagnostics[0].message).toContain("FRR mistakes one rule for the other");
  expect(withSecond("deny").kind).toBe("ok");
});

test.for(["8.4.4", "10.3"])("FRR %s loses a rule with any before a prefix takes its number", (release) => {
  const withRule = (rule) => frr.read(config(`frr version ${release}`, list("P", `5 permit ${rule}`)));
  const planned = valueOf(commandsBetween(dialect, withRule("any"), withRule("10.0.0.0/8")));
  expect(sent(planned)).toEqual(["no ip prefix-list P seq 5 permit any", "ip prefix-list P seq 5 permit 10.0.0.0/8"]);
});

test("a rule with exact-match may follow its twin, but not precede it", () => {
  const plain = "access-list A seq 20 permit 10.0.0.0/8";
  const withTwin = (seq) => config(plain, `access-list A seq ${seq} permit 10.0.0.0/8 exact-match`);
  expect(between(plain, withTwin(10)).diagnostics[0].message).toContain("at its next start");
  expect(between(plain, withTwin(30)).kind).toBe("ok");
});

test("a member gets a prefix list only after its group has lost the distribute list", () => {
  const lists = config(OURS, "access-list A seq 5 permit 10.1.0.0/16");
  const bound = (line) => config(lists, bgp([OPEN, "neighbor G peer-group", AS, `${PEER} peer-group G`], line));
  const planned = valueOf(between(bound("neighbor G distribute-list A in"), bound(`${PEER} prefix-list P in`)));
  expect(sent(planned).filter((text) => /neighbor \S+ \w+-list/u.test(text))).toEqual([
    "no neighbor G distribute-list A in",
    `${PEER} prefix-list P in`,
  ]);
  expect(planned.gaps).toEqual([]);
});

test("after a refused command, an undo goes on with all that is safe without it", () => {
  const now = read(config(mapped(TAGGED), OURS, block("interface e1", "description new")));
  const target = read(filtered("5 permit 10.0.0.0/8"));
  const refused = undoCommands(dialect, now, target).commands.filter(({ text }) => text.endsWith("prefix-list P out"));
  const undo = undoCommands(dialect, now, target, refused);
  expect(sent(undo)).toEqual(["interface e1", "no description"]);
  expect(undo.left).toHaveLength(3);
});
