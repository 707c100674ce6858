import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { commandLines, commandsBetween, undoCommands } from "../../../plan/cli/commands.ts";
import { statusRows } from "../../../providers/cli/read-status.ts";
import { changeReader, effectMessages } from "../../../services/resources/read-change.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const frr = await cliModel("frr");
const dialect = dialectOf(frr.schema);

const CONFIG = `router bgp 64500
 neighbor G peer-group
 neighbor G remote-as 64501
 neighbor 10.0.0.1 peer-group G
 neighbor 10.0.0.2 peer-group G
 neighbor 10.0.0.3 peer-group G
 neighbor 10.0.0.3 shutdown
 bgp listen range 10.9.0.0/16 peer-group G
 address-family ipv4 unicast
  redistribute static route-map INNER
  neighbor G route-map OUTER out
  neighbor 10.0.0.2 route-map OWN out
  neighbor 10.0.0.2 prefix-list SENT out
router bgp 64500 vrf red
 no bgp default ipv4-unicast
 neighbor e1 interface remote-as external
 address-family ipv6 labeled-unicast
  neighbor e1 activate
  neighbor e1 prefix-list NETS in
route-map OUTER permit 10
 call INNER
route-map INNER permit 10
 match ip address prefix-list NETS
route-map OWN permit 10
ip prefix-list NETS seq 5 permit 10.1.0.0/16
ip prefix-list SENT seq 5 permit 10.1.0.0/16
ipv6 prefix-list NETS seq 5 permit 2001:db8::/32
`;
const MORE_NETS = `${CONFIG}ip prefix-list NETS seq 9 permit any`;

const planned = (goal) => valueOf(frr.plan(CONFIG, goal));
const refreshes = (lines) => lines.flatMap((line) => /^do clear bgp (.*)/u.exec(line)?.[1] ?? []);
const warnings = (before, after) => effectMessages(frr.profile, frr.read(before), frr.read(after));

test("a changed list names its users through maps, calls and groups", () => {
  expect(warnings(CONFIG, MORE_NETS).map((message) => message.replace(/: .*/u, ""))).toEqual([
    "route-map OUTER, used by peer 10.0.0.1 (ipv4 out), peer 10.9.0.0/16 (ipv4 out)",
    'route-map INNER, used by "redistribute static route-map INNER" in router bgp 64500, address-family ipv4 unicast',
  ]);
});

test.each([
  ["a list in a route map", MORE_NETS, ["ipv4 unicast 10.0.0.1 soft out", "ipv4 unicast peer-group G soft out"]],
  [
    "an inbound list in a VRF",
    `${CONFIG}ipv6 prefix-list NETS seq 9 permit any`,
    ["vrf red ipv6 labeled-unicast e1 soft in"],
  ],
  [
    "the rule for peers without a filter",
    CONFIG.replace("red\n", "red\n no bgp ebgp-requires-policy\n"),
    ["vrf red ipv6 labeled-unicast e1 soft out"],
  ],
  ["an outbound list", `${CONFIG}ip prefix-list SENT seq 9 permit any`, []],
  ["a binding", CONFIG.replace("OWN out", "INNER out"), []],
  ["a description", `${CONFIG}ip prefix-list NETS description ours`, []],
])("the soft refreshes after a change to %s, and after its undo", (_, goal, expected) => {
  expect(refreshes(planned(goal).commands)).toEqual(expected);
  expect(refreshes(commandLines(undoCommands(dialect, frr.read(goal), frr.read(CONFIG)).commands))).toEqual(expected);
});

test("a profile without a refresh command says that one is needed", () => {
  const policy = { ...dialect.policy, peers: { ...dialect.policy.peers, refresh: { bindings: true } } };
  const goal = frr.read(CONFIG.replace("OWN out", "INNER out"));
  expect(valueOf(commandsBetween({ ...dialect, policy }, frr.read(CONFIG), goal)).warnings).toMatchObject([
    { code: "manual-refresh", message: expect.stringContaining("only after a soft refresh of peer 10.0.0.2") },
  ]);
});

test("the call of a deleted map has a known effect, unless the map stays bound", () => {
  const withoutInner = (text) => text.replace(/^route-map INNER .*\n.*\n/mu, "");
  const unbound = CONFIG.replace("static route-map INNER", "static");
  expect(warnings(unbound, withoutInner(unbound)).join()).toContain("now advertises");
  expect(warnings(CONFIG, withoutInner(CONFIG)).join()).toContain("the call of route-map INNER, which has no entries");
});

test("a reference to a missing map is reported only when it is new", () => {
  const opened = expect.stringContaining("now advertises any IPv4 route other than 10.1.0.0/16");
  const typo = CONFIG.replace("call INNER", "call TYPO");
  expect(warnings(CONFIG, typo)).toEqual([
    'route-map TYPO does not exist, but is used by "call TYPO" in route-map OUTER permit 10',
    expect.stringContaining("Not modelled: the call of route-map TYPO, which has no entries"),
  ]);
  expect(warnings(typo, `${typo}ip route 10.0.0.0/8 Null0`)).toEqual([]);
  expect(warnings(CONFIG, `${typo}route-map TYPO permit 10`)).toEqual([opened]);
});

test.each(["route-map OWN", "ip prefix-list NETS", "ipv6 prefix-list NETS"])(
  "removing %s while it is in use gives one warning, beside the lost routes",
  (name) => {
    const goal = CONFIG.replace(new RegExp(`^${name} .*\n`, "mu"), "");
    const [removal, ...others] = warnings(CONFIG, goal);
    expect(removal).toContain(`${name} is removed, but is still used by "`);
    expect(others.filter((each) => !each.includes(": no longer "))).toEqual([]);
  },
);

test("a session has prefix counts only if each of its address families has one", () => {
  const session = `BGP neighbor is 10.0.0.1, remote AS 64501
  BGP state = Established
 For address family: IPv4 Unicast
  7 accepted prefixes`;
  const counts = (output) => statusRows(output, frr.profile.shell.bgp.patterns)[0].family;
  expect(counts(session)).toEqual([{ name: "IPv4 Unicast", accepted: 7 }]);
  expect(counts(`${session}\n For address family: IPv6 Unicast`)).toBeUndefined();
});

const withPeer = (...settings) => `route-map ALL permit 10
route-map SOME permit 10
 match tag 1
route-map MOST deny 10
 match tag 2
route-map MOST permit 20
ip prefix-list DEFAULT seq 5 permit 0.0.0.0/0
router bgp 1
 neighbor 10.0.0.1 remote-as 2
 address-family ipv4 unicast
${settings.map((setting) => `  neighbor 10.0.0.1 ${setting}`).join("\n")}`;

test.each([
  ["weight 1", "maximum-prefix 5", ["the session drops"]],
  ["maximum-prefix 9", "maximum-prefix 5", ["the session drops"]],
  ["maximum-prefix 5", "maximum-prefix 9", ['only in that case, run "clear bgp ipv4 unicast 10.0.0.1"']],
  ["maximum-prefix 5", "weight 1", ["may stay down"]],
  ["weight 1", "maximum-prefix 5 warning-only", []],
])("the warnings for a peer that goes from %j to %j", (old, next, expected) => {
  const plan = valueOf(frr.plan(withPeer(old), withPeer(next)));
  expect(plan.warnings).toEqual(expected.map((text) => expect.stringContaining(text)));
});

test.each([
  ["route-map ALL out", "now advertises any IPv4 route without tag 1"],
  ["route-map MOST out", "now advertises any IPv4 route without tag"],
  ["weight 1", "no longer advertises any IPv4 route with tag 1"],
])("a peer that gets %j has one warning", (next, finding) => {
  const sides = [withPeer("route-map SOME out"), withPeer(next)];
  expect([...valueOf(frr.plan(...sides)).warnings, ...warnings(...sides)]).toEqual([expect.stringContaining(finding)]);
});

const AVOIDED = "so traffic will avoid this router where it has another path";

test.each([
  ["frr", "", "interface e1\n shutdown", ["e1 is shut down"]],
  ["frr", "interface e1\n shutdown", "", []],
  ["frr", "router bgp 1", " bgp graceful-shutdown", [`BGP starts a graceful shutdown, ${AVOIDED}`]],
  ["frr", "router ospf", " max-metric router-lsa administrative", [`OSPF advertises the maximum metric, ${AVOIDED}`]],
  ["frr", "router ospf", " max-metric router-lsa on-startup 60", []],
  ["frr", "router isis A", " set-overload-bit", [`IS-IS sets the overload bit, ${AVOIDED}`]],
  ["cisco-ios-cli", "router ospf 1", " max-metric router-lsa", [`OSPF advertises the maximum metric, ${AVOIDED}`]],
  ["cisco-ios-cli", "router ospf 1", " shutdown", ["router ospf 1 is shut down"]],
  ["cisco-ios-cli", "interface Loopback1", " shutdown", ["Loopback1 is shut down"]],
  ["arista-eos-cli", "router isis A", " set-overload-bit", [`IS-IS sets the overload bit, ${AVOIDED}`]],
  ["arista-eos-cli", "router isis A", " set-overload-bit on-startup 60", []],
])("on %s, after %j, adding %j is disruptive: %j", async (name, block, line, expected) => {
  const { profile, read } = await cliModel(name);
  const after = line === "" ? "" : `${block}\n${line}`;
  const { effects } = changeReader(profile)(read(block), read(after));
  const outages = effects.filter(({ kind, paths }) => ["outage", "Interface"].includes(kind) && paths.length > 0);
  expect(outages.map(({ message }) => message)).toEqual(expected);
});

test("a peer has its default route while its filters change", () => {
  const defaultOnly = withPeer("default-originate", "prefix-list DEFAULT out");
  const fullTable = withPeer("route-map MOST out");
  const settings = (from, to) => valueOf(frr.plan(from, to)).commands.filter((line) => line.includes("neighbor"));
  expect(settings(defaultOnly, fullTable).at(-1)).toContain("default-originate");
  expect(settings(fullTable, defaultOnly).at(0)).toContain("default-originate");
});

test("a plan explains its temporary copy", () => {
  expect(planned(`${CONFIG}route-map INNER deny 5\n match tag 1`).affected).toContainEqual(
    expect.stringContaining("The temporary route-map INNER-tenure-tmp keeps the old policy"),
  );
});

test("shutting down a port resets sessions", () => {
  expect(frr.profile.quirks.sessionReset).toContainEqual(
    expect.stringMatching(/interface\/(?:tenure-cli:)?shutdown$/u),
  );
});
