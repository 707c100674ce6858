/** ACL tickets on the simulated shells, each with its revert. Lines are separated by `;`. */
import { expect, test } from "vitest";
import { refuseOtherNumbers } from "../../../../activities/device/counted-entries.ts";
import { inferredRisk } from "../../../../plan/cli/access/inferred-risk.ts";
import { forbiddenGapProblem } from "../../../../plan/cli/order/gaps.ts";
import { EOS, IOS, runTicket } from "../../../support/cli/campus.ts";
import { cliModel } from "../../../support/cli/dialects.ts";
import { typedDevice } from "../../../support/cli/typed-device.ts";

const ios = await cliModel("cisco-ios-cli");
const rows = (text) => text.replaceAll(";", "\n");

const VERSIONS = { "ios-15": "version 15.2;", "ios-xe-17": "version 17.9;" };
const ticket = (release, config, text) => runTicket(release, rows(`${VERSIONS[release] ?? ""}${config}`), rows(text));
const sent = ({ commands }) => commands.join(";");

const EDGE = "ip access-list extended EDGE";
const HIDDEN = `${EDGE}; remark --; permit tcp any any eq 22; remark --; deny   ip any any`;
const SHOWN = `${EDGE}; 10 remark admins; 10 permit tcp any any eq 22; 20 deny ip any any`;
const RENUMBER = "ip access-list resequence EDGE 10 10";
const NUMBERED = "access-list 10 remark noc;access-list 10 permit 10.1.0.0 0.0.255.255;access-list 10 deny   any";
const ARISTA = "ip access-list EDGE; 10 remark admins; 20 permit tcp any any eq ssh; 30 deny ip any any";

test.for([
  ["ios-15", HIDDEN, `${EDGE}; 15 permit tcp any any eq 80`, `${RENUMBER};${EDGE}; 11 permit tcp any any eq www;exit`],
  ["ios-15", HIDDEN, `${EDGE}; no 10`, `${EDGE}; no permit tcp any any eq 22;exit;${RENUMBER}`],
  ["ios-15", HIDDEN, `${EDGE}; no deny ip any any; permit 47 any any`, " permit gre any any; no deny ip any any"],
  [
    "ios-15",
    HIDDEN,
    HIDDEN.replace("22;", "22; remark --; permit udp 10.0.0.1 0.0.0.0 any eq 53;"),
    "; remark --; permit udp host 10.0.0.1 any eq domain; remark --; deny ip any any;",
  ],
  ["ios-15", "", `${EDGE}; remark --; deny icmp any any; remark --; permit ip any any`, "; remark --; permit ip"],
  ["ios-15", NUMBERED, "no access-list 10 deny any", "ip access-list standard 10; no deny any;exit"],
  ["ios-15", NUMBERED, "ip access-list standard 10; 15 permit 10.2.0.9 0.0.0.255", " 11 permit 10.2.0.0 0.0.0.255"],
  ["ios-15", NUMBERED, "no ip access-list standard 10", "no access-list 10"],
  ["ios-15", NUMBERED, "access-list 11 permit host 10.0.0.1", "access-list 11 permit 10.0.0.1"],
  [
    "ios-15",
    "ipv6 access-list V6; remark --; deny tcp any any",
    "ipv6 access-list V6; remark --; deny udp any any",
    "30 remark",
  ],
  [
    "ios-15",
    "object-group network G; host 10.0.0.1",
    "object-group network G; no host 10.0.0.1; 10.0.0.0 255.0.0.0",
    "255.0.0.0; no host",
  ],
  ["ios-xe-17", "", "access-list 11 permit host 10.0.0.1", "ip access-list standard 11; 10 permit 10.0.0.1"],
  ["ios-xe-17", SHOWN, `${EDGE}; permit tcp any any eq 80; deny ip any any`, "; 15 permit tcp any any eq www;exit"],
  ["ios-xe-17", SHOWN, `${EDGE}; no permit tcp any any eq 22`, `${EDGE}; no 10;exit`],
  [
    "ios-xe-17",
    SHOWN,
    `${EDGE}; 10 permit tcp any any range 22 23`,
    "; 9 permit tcp any any eq 22 log; no 10; 10 remark admins; 10 permit tcp any any range 22 telnet; no 9;",
  ],
  ...[
    ["ios-15", "ipv6 access-list V6; permit icmp any any; deny ipv6 any any"],
    ["ios-xe-17", "ipv6 access-list V6; sequence 10 permit icmp any any; sequence 20 deny ipv6 any any"],
  ].map((device) => [
    ...device,
    "ipv6 access-list V6; sequence 15 permit tcp 2001:db8::/32 any eq 80",
    "V6; sequence 15 permit tcp 2001:DB8::/32 any eq www;exit",
  ]),
  ...IOS.flatMap((release) => [
    [release, "", "mac access-list extended M; deny host 0000.5E00.5301 any", " deny host 0000.5e00.5301 any"],
    [release, "", `${EDGE}; permit ip object-group G any;object-group network G; host 10.0.0.1`, `1;exit;${EDGE}`],
    [release, "ip community-list standard B permit 1", "ip community-list standard A permit 2", "A permit 2"],
    [release, "ip as-path access-list 1 permit ^$", "ip as-path access-list 1 permit _1$", "1 permit _1$"],
  ]),
  ...EOS.flatMap((release) => [
    [release, ARISTA, "ip access-list EDGE; 25 permit tcp 10.0.0.1/32 any eq 443", "host 10.0.0.1 any eq https"],
    [release, ARISTA, "ip access-list EDGE; no deny ip any any; permit ip 10.0.0.0 0.0.0.255 any", "10.0.0.0/24"],
    [release, "ipv6 access-list V6; 10 deny ipv6 any any", "ipv6 access-list V6; 5 permit tcp any any", " 5 permit"],
    [release, "", "mac access-list M; remark all; permit any any", " 10 remark all; 20 permit any any"],
    [release, ARISTA, "ip access-list extended EDGE; 25 permit udp any any", "ip access-list EDGE; 25 permit"],
    [release, "", "ip as-path access-list P permit ^$", "P permit ^$ any"],
    [release, "ip community-list C permit 1:1", "ip community-list C permit 1:2", "C permit 1:2"],
  ]),
])("%s with %j takes %j without a gap", async ([release, config, text, commands]) => {
  const plan = await ticket(release, config, text);
  expect(sent(plan)).toContain(commands);
  expect(plan.gaps).toEqual([]);
  expect([...plan.commands, ...plan.revert].join("\n")).not.toMatch(/no access-list \d+ /u);
});

test("a plan names the neighbours of an entry, and warns if it can never match", async () => {
  const { affected, warnings } = await ticket("ios-15", HIDDEN, `${EDGE}; permit udp any any`);
  expect(affected).toEqual([`${EDGE}: "permit udp any any" is between "deny ip any any" and the end`]);
  expect(warnings).toEqual([`${EDGE}: "permit udp any any" can never match, because "deny ip any any" is above it`]);
});

test("a list is complete before it is bound, whatever the order of the text", async () => {
  const plan = await ticket("ios-15", "line vty 0 4", "line vty 0 4; access-class 5 in;access-list 5 permit any");
  expect(sent(plan)).toBe("access-list 5 permit any;line vty 0 4; access-class 5 in;exit");
  expect(plan.revert.at(-1)).toBe("no access-list 5");
});

test("a list that is typed again, in any spelling, does not change", async () => {
  expect(sent(await ticket("ios-15", HIDDEN, HIDDEN.replace("deny   ", "deny ")))).toBe("");
  expect(sent(await ticket("eos-4.35", ARISTA, ARISTA.replace(/; \d+/gu, ";").replace("ssh", "22")))).toBe("");
});

test("an unused list whose entries cannot be removed is written again", async () => {
  const list = "ip as-path access-list 1";
  const plan = await ticket("ios-15", `${list} permit ^$;${list} permit _1$`, `no ${list} permit ^$`);
  expect(sent(plan)).toBe(`no ${list};${list} permit _1$`);
  expect(plan.gaps).toEqual([]);
});

const PEER = "router bgp 1; neighbor 192.0.2.1 remote-as 2; neighbor 192.0.2.1";
const COMMUNITY = "ip community-list standard";
const matching = (lists) =>
  `${COMMUNITY} C permit 1;${COMMUNITY} C permit 2;${COMMUNITY} D permit 3;route-map M permit 10; match community ${lists};${PEER} route-map M out`;
const configured = ({ commands }) => commands.filter((each) => !/^(?:exit|route|do )/u.test(each)).join(";");

test.for(["C", "D C"])("`match community %s` reads a copy while its list is written again", async (lists) => {
  const plan = await ticket("ios-15", matching(lists), `no ${COMMUNITY} C permit 1`);
  const copy = "C-tenure-tmp";
  expect(configured(plan)).toBe(
    [
      `${COMMUNITY} ${copy} permit 1;${COMMUNITY} ${copy} permit 2; match community ${copy}; no match community C`,
      `no ${COMMUNITY} C;${COMMUNITY} C permit 2; match community C; no match community ${copy};no ${COMMUNITY} ${copy}`,
    ].join(";"),
  );
  expect([...plan.gaps, ...plan.undoGaps]).toEqual([]);
});

test("the copy of a numbered list has a free number", async () => {
  const list = "ip as-path access-list";
  const config = `${list} 1 permit ^$;${list} 1 permit _1$;${list} 99 permit _9$;${PEER} filter-list 1 out`;
  const plan = await ticket("ios-xe-17", config, `no ${list} 1 permit ^$`);
  expect(configured(plan)).toContain(`filter-list 98 out;no ${list} 1;${list} 1 permit _1$; neighbor`);
  expect(plan.gaps).toEqual([]);
});

test.for(["", `;${COMMUNITY} C permit 1`])(
  "an undo completes a list before its users leave the copy (%j)",
  (written) => {
    const halfway = matching("C").replaceAll(" C", " C-tenure-tmp") + written;
    const plan = ios.plan(rows(halfway), rows(matching("C"))).value;
    expect(configured(plan)).toContain("C permit 2; match community C; no match community C-tenure-tmp;no ip");
    expect(plan.gaps).toEqual([]);
  },
);

test.for(["C D", "C exact-match"])("a peer reads a copy of the map with `match community %s` too", async (lists) => {
  const plan = await ticket("ios-15", matching(lists), `no ${COMMUNITY} C permit 1`);
  expect(configured(plan)).toContain(
    `match community ${lists.replace("C", "C-tenure-tmp")}; neighbor 192.0.2.1 route-map M-tenure-tmp out;no ${COMMUNITY} C;${COMMUNITY} C permit 2; neighbor 192.0.2.1 route-map M out;`,
  );
  expect([...plan.gaps, ...plan.undoGaps]).toEqual([]);
});

test.for(["C D", "C exact-match"])(
  "an undo completes a list before a peer leaves the copy of its map (%s)",
  (lists) => {
    const copy = matching(lists).replaceAll(/ (C|M)\b/gu, " $1-tenure-tmp");
    const plan = ios.plan(rows(`${copy};route-map M permit 10; match community ${lists}`), rows(matching(lists))).value;
    expect(configured(plan)).toContain("C permit 2; neighbor 192.0.2.1 route-map M out;");
    expect(plan.gaps).toEqual([]);
  },
);

test.for(["L", "L OTHER"])("a prefix list behind `match %s` gets another rule under the same number", async (lists) => {
  const config = `ip prefix-list L seq 5 permit 10.0.0.0/25;ip prefix-list OTHER seq 5 permit 10.9.0.0/16;route-map M permit 10; match ip address prefix-list ${lists};${PEER} route-map M in`;
  const plan = await ticket("ios-xe-17", config, "no ip prefix-list L;ip prefix-list L seq 5 permit 10.0.0.0/24");
  expect([...plan.gaps, ...plan.undoGaps]).toEqual([]);
});

test.for([...IOS, ...EOS])("%s prints ICMP types and options as they are planned", async (release) => {
  const entries = [
    "icmp any any 8",
    "icmp any any 3 4",
    "icmp any any 3 99",
    "tcp any any log established",
    "ip any any dscp 46",
  ];
  const text = `${EDGE}${entries.map((each) => `; permit ${each}`).join("")};ipv6 access-list V6; permit 58 any any 128`;
  expect(sent(await ticket(release, "", text))).toMatch(/echo;.*packet-too-big;.*3 99;.*established log;.*dscp ef;/u);
});

test("IOS-XE prints the older command for persistent interface indexes in its newer form", async () => {
  const { changes } = await ticket("ios-xe-17", "", "snmp-server ifindex persist");
  expect(changes).toEqual(["+ snmp ifmib ifindex persist"]);
});

test.for([
  [
    `access-list 5 permit 10.0.0.1;route-map M deny 10; match ip address 5;route-map M permit 20;${PEER} route-map M out`,
    "access-list 5 remark bogon;access-list 5 permit 10.0.0.1",
  ],
])("with %j, %j could leak routes and is forbidden", async ([config, text]) => {
  const { gaps } = await ticket("ios-15", config, text);
  expect(forbiddenGapProblem(gaps)).toContain("under another name");
});

test("a list with another name replaces one in a single plan", async () => {
  const text = `no ${COMMUNITY} C;${COMMUNITY} B permit 2;route-map M permit 10; no match community C; match community B`;
  const plan = await ticket("ios-15", matching("C D"), text);
  expect(configured(plan)).toBe(`${COMMUNITY} B permit 2; match community B; no match community C;no ${COMMUNITY} C`);
  expect(plan.gaps).toEqual([]);
});

test.for([
  ["no 15", "none has this number"],
  ["10 permit udp any any", "another entry has that number"],
  ["permit tcp any eq 22", "not a valid entry"],
  ["no remark --", "several such lines"],
])("%j is refused", async ([line, reason]) => {
  await expect(ticket("ios-15", HIDDEN, `${EDGE}; ${line}`)).rejects.toThrow(reason);
});

const TWO_PERMITS = "; permit tcp any any; permit udp any any";

test.for([
  ["interface Vlan5; ip access-group EDGE in", EDGE + TWO_PERMITS, 1],
  [`${EDGE};line vty 5 15; access-class EDGE in`, EDGE + TWO_PERMITS, 1],
  ["interface Vlan5; ip access-group 5 out", "access-list 5 deny 10.0.0.1;access-list 5 permit any", 1],
  ["interface Vlan5; ipv6 traffic-filter V6 in", `ipv6 access-list V6${TWO_PERMITS}`, 1],
  ["interface Vlan5; ip access-group EDGE in", `${EDGE}; permit tcp any any; deny ip any any`, 0],
  ["interface Vlan5", `interface Vlan5; ip access-group EDGE in;${EDGE}${TWO_PERMITS}`, 0],
])("with %j, filling the list by %j has %i gaps", async ([config, text, count]) => {
  expect((await ticket("ios-15", config, text)).gaps).toHaveLength(count);
});

test.for([
  ["ios-15", ""],
  ["ios-xe-17", ""],
  ["ios-xe-17", "10 "],
])("%s refuses a remark that repeats one of its entry (number %j)", async ([release, seq]) => {
  const text = `${EDGE}; ${seq}remark --; ${seq}remark web; ${seq}remark --; ${seq}permit tcp any any`;
  await expect(ticket(release, "", text)).rejects.toThrow(/4.*two equal remarks/u);
});

test.for(IOS)("%s keeps equal remarks of different entries, and one at the end", async (release) => {
  const list = `${EDGE}; remark --; permit tcp any any; remark --; deny ip any any; remark --`;
  expect(sent(await ticket(release, "", list)).match(/remark --/gu)).toHaveLength(3);
  const { changes } = await ticket(release, list, `${EDGE}; permit udp any any; deny ip any any`);
  expect(changes).toEqual([expect.stringContaining("permit udp any any")]);
});

test("an appended entry takes the remark at the end, unless the text repeats it there", async () => {
  const append = (rest) => ticket("ios-xe-17", `${SHOWN}; remark end`, `${EDGE}; permit udp any any${rest}`);
  expect(sent(await append(""))).toContain(" no remark end; 30 remark end; 30 permit udp any any;exit");
  expect(sent(await append("; remark end"))).toContain(" no remark end; 30 permit udp any any; remark end;exit");
});

test.for([...IOS, ...EOS])("%s takes the word key in a remark of an IPv6 list", async (release) => {
  const plan = await ticket(release, "", "ipv6 access-list V6; remark key servers; permit tcp any any");
  expect(sent(plan)).toContain("remark key servers");
});

const standard = (entries) => rows(entries).replace(/^/gmu, "access-list 5 ");
const NET = "10.0.0.0 0.0.0.255";

test.for([
  ["permit 10.0.0.1;permit 10.0.0.2", "permit 10.0.0.2;permit 10.0.0.1", true],
  [`remark --;deny ${NET};remark --;permit 10.1.0.1`, `remark --;permit 10.1.0.1;remark --;deny ${NET}`, true],
  [`deny ${NET};permit 10.0.0.1`, `permit 10.0.0.1;deny ${NET}`, false],
  [`permit 10.0.0.1;deny ${NET}`, `deny ${NET};permit 10.0.0.1`, false],
  ["permit any log;permit 10.0.0.1", "permit 10.0.0.1;permit any log", false],
  ["remark a;permit 10.0.0.1;permit 10.0.0.2", "remark a;permit 10.0.0.2;permit 10.0.0.1", false],
])("the standard list %j, printed as %j, is in sync: %s", ([desired, running, isInSync]) => {
  const operations = ios.operations(ios.read(standard(running)), ios.read(standard(desired)));
  expect(operations.length === 0).toBe(isInSync);
});

test.for([
  ["ios-15", `permit ${NET}`, "permit 10.0.0.5", `1 permit 10.0.0.5; no permit ${NET}`, 0],
  ["ios-15", `permit ${NET}; permit 10.1.0.1`, "permit 10.0.0.5", `; 1 permit 10.0.0.5; no permit ${NET}`, 0],
  ["ios-15", `permit ${NET}`, "remark noc; permit 10.0.0.5", `no permit ${NET}; remark noc; permit 10.0.0.5`, 1],
  ["ios-xe-17", `10 permit ${NET}`, "20 permit 10.0.0.5", "0.0.0.1; no 10; 20 permit 10.0.0.5; no 12", 1],
])("%s with %j never gets %j below the range that it replaces", async ([release, old, host, commands, gaps]) => {
  const list = "ip access-list standard NOC";
  const plan = await ticket(release, `${list}; ${old}`, `${list}; no permit ${NET}; ${host}`);
  expect(sent(plan)).toContain(commands);
  expect(plan.gaps).toHaveLength(gaps);
});

test.for([
  ...IOS.map((release) => [release, `permit ${NET}`, "deny 10.0.0.5", "put it above the range"]),
  ["ios-15", "deny any", "permit 10.0.0.5", "would never match"],
])("%s with %j refuses the host %j below it at planning", async ([release, old, host, remedy]) => {
  await expect(ticket(release, standard(old), standard(host))).rejects.toThrow(remedy);
});

const NOC = "ip access-list standard NOC";
const MAC = "mac access-list extended M";
const STATION = "host 0000.5e00.5301 any";
const BROADCAST = "deny host ffff.ffff.ffff any";

test.for([
  {
    name: "its halves stand in for a range",
    config: `${NOC}; 10 deny ${NET}; 20 permit any`,
    text: `${NOC}; 10 deny 10.0.0.0 0.0.1.255`,
    commands: "8 deny 10.0.0.0 0.0.0.127; 9 deny 10.0.0.128 0.0.0.127; no 10; 10 deny 10.0.0.0 0.0.1.255; no 9; no 8",
    gaps: 0,
  },
  {
    name: "a wider range stands in for a denied host",
    config: `${NOC}; 10 deny 10.0.0.5; 20 permit any`,
    text: `${NOC}; 10 deny ${NET}`,
    commands: `9 deny 10.0.0.4 0.0.0.1; no 10; 10 deny ${NET}; no 9`,
    gaps: 1,
  },
  {
    name: "without a free number, the permit below a deny goes first",
    config: `${NOC}; 1 deny 10.0.0.5; 2 permit any; 3 deny any`,
    text: `${NOC}; 1 deny ${NET}`,
    commands: `no 2; no 1; 1 deny ${NET}; 2 permit any`,
    gaps: 1,
  },
  {
    name: "a MAC list is never empty",
    config: `${MAC}; deny any any`,
    text: `${MAC}; permit ${STATION}; deny any any`,
    commands: `${BROADCAST}; no deny any any; permit ${STATION}; deny any any; no ${BROADCAST}`,
    gaps: 0,
  },
])("$name", async ({ config, text, commands, gaps }) => {
  const plan = await ticket("ios-xe-17", config, text);
  expect(sent(plan)).toContain(`; ${commands};exit`);
  expect(plan.gaps).toHaveLength(gaps);
  expect(forbiddenGapProblem(plan.gaps)).toBeUndefined();
});

test.for([
  ["deny 10.0.0.5", "; 1 deny 10.0.0.5;"],
  ["deny 10.0.0.8 0.0.0.7", `0.0.0.127; no permit ${NET}; deny 10.0.0.8 0.0.0.7; permit ${NET}; no permit`],
])("%j lands above a range whose number a later host hides", async ([entry, commands]) => {
  const plan = await ticket("ios-15", `${NOC}; permit ${NET}; permit 10.1.0.1`, `${NOC}; ${entry}; permit ${NET}`);
  expect(sent(plan)).toContain(commands);
  expect(plan.gaps).toEqual([]);
});

test("a new entry does not move the hosts that the device has reordered", () => {
  const running = standard(`permit 10.1.0.2;permit 10.1.0.1;deny   ${NET}`);
  const desired = standard(`deny   ${NET};permit 10.1.0.1;permit 10.1.0.2;permit 10.1.0.3`);
  expect(ios.plan(running, desired).value.commands).toEqual(["access-list 5 permit 10.1.0.3"]);
});

test("a typed number is refused if it means another entry on the device", async () => {
  const desired = standard("permit 10.0.0.1;permit 10.0.0.2");
  const { counted } = typedDevice(ios, desired).compile("ip access-list standard 5\n no 10");
  const check = (running, numbers) =>
    refuseOtherNumbers(
      { readOutput: () => numbers.map((each) => `    ${each} permit`).join("\n") },
      ios.read(running),
      counted,
    );
  await expect(check(desired, [10, 20])).resolves.toBeUndefined();
  await expect(check(desired, [5, 10])).rejects.toThrow("has 5, 10");
  await expect(check(standard("permit 10.0.0.2;permit 10.0.0.1"), [10, 20])).rejects.toThrow("another order");
});

test.for([
  ["192.0.2.2", 1],
  ["198.51.100.2", 0],
])("a remark that opens a gap in an interface's list: a session to %s has %i guarded lines", ([address, count]) => {
  const ports = rows(
    "interface Vlan5; ip address 192.0.2.2 255.255.255.0; ip access-group 5 in;interface Vlan6; ip address 198.51.100.2 255.255.255.0;",
  );
  const before = ports + standard("permit 10.0.0.1");
  const after = ports + standard("remark noc;permit 10.0.0.1");
  const { gaps } = ios.plan(before, after).value;
  expect(inferredRisk(ios.profile, { address }, ios.read(before), ios.read(after), gaps).changed).toHaveLength(count);
});
