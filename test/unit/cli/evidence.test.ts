/** Which lines of a read are ours, and what their undo sends. In these texts a semicolon is a line break. */
import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { allowedUndo } from "../../../plan/apply/cli/allowed-undo.ts";
import { commandEffects } from "../../../plan/apply/cli/command-effects.ts";
import { readPoints } from "../../../plan/apply/cli/read-points.ts";
import { contradictedLines } from "../../../plan/apply/cli/readable-words.ts";
import { differencesLine } from "../../../plan/apply/differences.ts";
import { judgeOutcome } from "../../../plan/apply/judge-outcome.ts";
import { adoptedLines, verifyExpected } from "../../../plan/apply/verify-change.ts";
import { commandsBetween } from "../../../plan/cli/commands.ts";
import { applyOperations } from "../../../plan/compare/apply-operations.ts";
import { plainDevice } from "../../../plan/device/device-words.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { valueOf } from "../../support/results.ts";

const few = await cliModel("test/support/cli/few-patterns.yaml");
const ios = await cliModel("cisco-ios-cli");
const frr = await cliModel("frr");
const BGP = "router bgp 1; neighbor A remote-as 2; neighbor B remote-as 3";
const ROUTE = "ip route 10.1.0.0/16 Null0";
const OTHER = "ip route 10.2.0.0/16 Null0";

const liveOf = (model, text) => ({ tree: model.read(text.replaceAll(";", "\n")), basicMode: "explicit" });

function changeOf(model, from, to) {
  const planned = liveOf(model, from).tree;
  const operations = model.operations(planned, liveOf(model, to).tree);
  const device = { ...plainDevice, quirks: model.profile.quirks };
  const profile = { shell: { fillsBlocks: model === ios } };
  return { planned, expected: applyOperations(planned, operations), operations, device, profile };
}

function runOf({ planned, expected }, foreign = []) {
  const { commands } = valueOf(commandsBetween(dialectOf(planned.schema), planned, expected));
  const effects = commandEffects(commands, [planned, expected], new Set(foreign));
  return { effects, accepted: commands.length, sent: commands.length, reads: [] };
}

/** The changing commands of the undo, or the outcome if there is nothing to undo. */
function judged({
  model = few,
  from = "",
  to,
  shown,
  first = shown,
  isLate = false,
  write = {},
  undos = [],
  beforeUndo,
}) {
  const dialect = dialectOf(model.schema);
  const change = changeOf(model, from, to);
  const live = liveOf(model, shown);
  const written = isLate ? undefined : liveOf(model, first).tree;
  const cli = {
    dialect,
    write: { ...runOf(change), ...write },
    undos,
    beforeUndo: beforeUndo && liveOf(model, beforeUndo).tree,
  };
  const evidence = { decision: "abort", commitClass: "direct", commits: 1, compensations: 0, live, written, cli };
  const { kind, operations, spared } = judgeOutcome(change, evidence);
  if (kind !== "compensate") return kind;
  const commands = allowedUndo(dialect, live.tree, applyOperations(live.tree, operations), { refused: [], spared });
  return commands
    .flatMap(({ changes, text }) => (changes.length > 0 ? text : []))
    .sort()
    .join("; ");
}

test.for([
  ["a route beside ours", { to: ROUTE, shown: `${ROUTE};${OTHER}` }, `no ${ROUTE}`],
  ["a removal beside our line", { from: OTHER, to: `${ROUTE};${OTHER}`, shown: ROUTE }, `no ${ROUTE}`],
  [
    "a line of the same neighbor",
    {
      from: BGP,
      to: `${BGP}; neighbor A description x`,
      shown: `${BGP}; neighbor A description x; neighbor A shutdown`,
    },
    "no neighbor A description",
  ],
  [
    "a line that we had not sent yet",
    { to: `${ROUTE};${OTHER}`, shown: `${ROUTE};${OTHER}`, write: { accepted: 1, sent: 1 } },
    `no ${ROUTE}`,
  ],
  [
    "a network in our new process",
    {
      to: "router ospf; network 10.0.0.0/8 area 0",
      shown: "router ospf; network 10.0.0.0/8 area 0; network 11.0.0.0/8 area 0",
    },
    "no network 10.0.0.0/8 area 0",
  ],
  [
    "a setting of our new entry, which keeps its match",
    {
      to: `${ROUTE};route-map M permit 1; match tag 5`,
      shown: `${ROUTE};route-map M permit 1; match tag 5; set metric 7`,
    },
    `no ${ROUTE}`,
  ],
  [
    "a newer value of our line",
    { to: "interface e1; description x", first: "interface e1; description x", shown: "interface e1; description y" },
    "compensated",
  ],
  [
    "a repair at the console",
    { to: "interface e1; ip ospf passive", shown: "interface e1; description repaired", isLate: true },
    "compensated",
  ],
  [
    "a line that was there before the unpredictable command",
    {
      to: "router ospf; passive-interface e1",
      from: "router ospf",
      shown: "router ospf;interface e1; ip ospf passive; description x",
      write: { reads: [{ after: 1, tree: liveOf(few, "router ospf;interface e1; description x").tree }] },
    },
    "no ip ospf passive",
  ],
  [
    "a VLAN in the same list",
    {
      model: ios,
      from: "interface Ethernet1; switchport trunk allowed vlan 5",
      to: "interface Ethernet1; switchport trunk allowed vlan 5,6",
      shown: "interface Ethernet1; switchport trunk allowed vlan 5-7",
    },
    "switchport trunk allowed vlan remove 6",
  ],
])("the undo leaves %s", ([, trial, expected]) => {
  expect(judged(trial)).toBe(expected);
});

test.for([
  ["another key", { to: `${ROUTE} 1`, shown: `${ROUTE};${OTHER}` }, `no ${ROUTE}`],
  ["another key after a lost session", { to: `${ROUTE} 1`, shown: `${ROUTE};${OTHER}`, isLate: true }, `no ${ROUTE}`],
  [
    "another line of its neighbor only",
    { from: BGP, to: `${BGP}; neighbor A bfd 3 50 50`, shown: `${BGP}; neighbor A bfd; neighbor B shutdown` },
    "no neighbor A bfd",
  ],
  [
    "the replacement of its earlier form",
    { from: "router ospf; distance 5", to: "router ospf; distance 5; distance 6", shown: "router ospf; distance 6" },
    "distance 5; no distance 6",
  ],
])("a line that is stored as %s is undone", ([, trial, expected]) => {
  expect(judged(trial)).toBe(expected);
});

test("a line that no read shows is not-applied only if nothing else appeared with it", () => {
  expect(judged({ to: "zebra fast", shown: "" })).toBe("not-applied");
  expect(judged({ to: "zebra fast", shown: "queue 9" })).toBe("compensation-refused");
  expect(judged({ to: ROUTE, shown: "queue 9" })).toBe("compensation-refused");
  expect(judged({ to: ROUTE, shown: "queue 9", write: { accepted: 0, isRefused: true } })).toBe("not-applied");
});

test("a difference that came with an unaccounted command is not compensated, although the other lines are undone", () => {
  const trial = { to: `${ROUTE};${OTHER}`, first: `${OTHER};queue 9`, shown: "queue 9" };
  expect(judged(trial)).toBe("compensation-refused");
  expect(judged({ ...trial, first: `${ROUTE};${OTHER};queue 9` })).toBe("compensated");
  // Its output was unknown, so it counts neither as accepted nor as refused.
  expect(judged({ to: ROUTE, shown: "queue 9", write: { accepted: 0 } })).toBe("compensation-refused");
});

test("after a lost session, a line of the same pattern is suspect unless the read before the undo showed ours", () => {
  const trial = { to: ROUTE, shown: OTHER, isLate: true };
  expect(judged(trial)).toBe("compensation-refused");
  expect(judged({ ...trial, beforeUndo: `${ROUTE};${OTHER}` })).toBe("compensated");
});

test.for([false, true])("a line in the other notation of its number is undone (late read: %s)", (isLate) => {
  const from = "router ospf6";
  const trial = { model: frr, from, to: `${from}; area 0.0.0.2 nssa`, shown: `${from}; area 2 nssa`, isLate };
  expect(judged(trial)).toBe("no area 2 nssa");
});

test.for([
  ["auth sha ? priv aes 128 ?", "auth md5 one priv des two", true],
  ["auth sha ? priv aes 128 ?", "auth sha one priv aes 256 two", true],
  ["auth sha ?", "auth sha one priv aes 128 two", true],
  ["auth sha ? access 7", "auth sha one access 70", true],
  ["auth sha ? priv aes 128 ? access 7", "encrypted auth SHA one priv aes 128 two access 7", false],
  ["auth sha256 ?", "auth sha-2 256 one", false],
  ["auth sha-2 ?", "auth sha-2 512 one", false],
  ["auth sha-2-384 ?", "auth sha384 one", false],
  ["auth sha-1 ?", "auth sha one", false],
  ["auth sha ?", "auth sha-2 256 one", true],
  ["auth sha-2 ?", "auth sha one", true],
  ["auth sha-256 ?", "auth sha512 one", true],
  ["auth sha ? access 7", "auth sha one", false],
  ["auth sha ?", "auth sha priv", false],
])("does an SNMPv3 user with %j contradict the command %j", ([found, typed, expected]) => {
  const user = "snmp-server user nms OPS v3";
  const [shown, sent] = [found, typed].map((rest) => ios.read(`${user} ${rest}`));
  const lines = contradictedLines(dialectOf(ios.schema), new Set([`${user} (secret)`]), { sent, shown });
  expect(lines).toEqual(expected ? [`${user} (secret)`] : []);
});

test("another algorithm proves that the passwords have not arrived, but a missing access list does not", () => {
  const user = "snmp-server user nms OPS v3";
  const isProven = (typed) => {
    const trees = { shown: ios.read(`${user} auth sha ?`), sent: ios.read(`${user} ${typed}`), isProof: true };
    return contradictedLines(dialectOf(ios.schema), new Set([`${user} (secret)`]), trees).length > 0;
  };
  expect(["auth md5 one", "auth sha one priv des two", "auth sha one access 7"].map(isProven)).toEqual([
    true,
    true,
    false,
  ]);
});

test("a host name that the device has completed is undone", () => {
  expect(judged({ model: ios, to: "ntp server time", shown: "ntp server time.example.net" })).toBe(
    "no ntp server time.example.net",
  );
});

test("a line that an interrupted undo has left is ours", () => {
  const undos = [runOf(changeOf(few, ROUTE, `${ROUTE};${OTHER}`))];
  expect(judged({ to: ROUTE, first: ROUTE, shown: OTHER, undos })).toBe(`no ${OTHER}`);
});

test("a colleague's line that an undo has set again is still not ours", () => {
  const undos = [runOf(changeOf(few, ROUTE, OTHER), ["/tenure-cli:ip-route[prefix='10.2.0.0/16'][via='Null0']"])];
  expect(judged({ to: ROUTE, first: ROUTE, shown: OTHER, undos })).toBe("compensated");
});

test("a line that the device adds to a new block is adopted and listed, unless its absence was asked for", () => {
  const trial = {
    model: ios,
    to: "interface Vlan30; description x",
    shown: "interface Vlan30; description x; shutdown; no mop enabled",
  };
  const change = changeOf(ios, "", trial.to);
  const live = liveOf(ios, trial.shown);
  expect(adoptedLines(change, live)).toEqual(["interface Vlan30 > no mop enabled"]);
  expect(differencesLine(verifyExpected(change, live).mismatches, live.tree)).toBe(
    'extra line "interface Vlan30 > shutdown"',
  );
  expect(judged(trial)).toBe("no interface Vlan30");
});

test("each run of unpredictable commands lies between two reads, of which there are few", () => {
  const points = (kinds) =>
    readPoints(kinds.split("").map((kind) => ({ isPredicted: kind !== "?", changes: kind === "-" ? [] : [{}] })));
  expect(points("-?p-?-?-p")).toEqual([2, 4, 7]);
  expect(points("p?".repeat(500))).toHaveLength(21);
});

test("the outcome names a line that the device accepted and never showed", () => {
  const change = changeOf(few, "", ROUTE);
  const live = liveOf(few, "");
  const cli = { dialect: dialectOf(few.schema), write: runOf(change), undos: [] };
  const evidence = {
    decision: "abort",
    commitClass: "direct",
    commits: 1,
    compensations: 0,
    live,
    written: live.tree,
    cli,
  };
  expect(judgeOutcome(change, evidence).says.at(-1)).toContain(`running configuration, so not undone: "${ROUTE}"`);
});
