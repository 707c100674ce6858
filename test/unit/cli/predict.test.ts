import * as fc from "fast-check";
import { expect, test } from "vitest";
import { predict } from "../../../codec/cli/predict/predict.ts";
import { related, removalOf, selectLines } from "../../../codec/cli/predict/relations.ts";
import { stateOf, treeOf } from "../../../codec/cli/predict/state.ts";
import { configText } from "../../../codec/cli/print-lines.ts";
import { ownDialect, replayed } from "../../support/cli/transcript.ts";
import { runCount, testSeed } from "../../support/seed.ts";

const own = ownDialect(`
hostname {word}
map <name> {action:permit|deny} <seq:number>
  match {word} %refers="/list $value"
list <name> %inline %held-by="/map ... > match $name"
  seq <seq:number> {rule:text} %ignored %if="list $name seq * $rule"
port <name> %vanishes
  note {note}
  label <label:note> => note $label
  member {word} %requires="/process $value"
  speed {word} %default=auto-10 %remove="speed auto-10"
  unlock <id:number> {secret-word} <scope:local|all> %full %requires="/allow $line"
process <name> %owns="/port * > member $name"
both <name> => hostname $name ; /port p > member $name
ping {number} %adds="pong $(plus $value 1)"
pong {number} %adds="ping $(plus $value 1)"
`);
const { dialect, read } = own;
const textOf = (state) => configText(dialect, treeOf(state).roots);
const after = (state, commands) => commands.reduce((at, command) => predict(dialect, at, command).state ?? at, state);

test("every state keeps its value, in whatever order states are used", async () => {
  const lines = [
    "process a",
    "port p1",
    "port p2",
    "member a",
    "map m permit 1",
    "map m deny 1",
    "match l",
    "both a",
    "list l seq 1 x",
    "list l seq 2 x",
  ];
  const command = fc.constantFrom(...lines, ...lines.map((line) => `no ${line}`), "no list l");
  const base = read(Array.from({ length: 12 }, (_, at) => `port p${at + 2}\n note n`).join("\n"));
  const property = fc.property(fc.array(fc.tuple(fc.nat(3), command), { minLength: 25 }), (steps) => {
    const seen = [{ state: stateOf(base), commands: [] }];
    for (const [back, next] of steps) {
      const { state, commands } = seen.at(-1 - back) ?? seen[0];
      seen.push({ state: after(state, [next]), commands: [...commands, next] });
    }
    for (const { state, commands } of seen) {
      const text = textOf(after(stateOf(base), commands));
      expect(textOf(state)).toBe(text);
      expect(selectLines(state, "/port * > member a")).toHaveLength(
        text.match(/(?<=^port .*\n(?: .*\n)*) member a/gmu)?.length ?? 0,
      );
    }
    expect(treeOf(seen[0].state).roots).toBe(base.roots);
  });
  await fc.assert(property, { seed: testSeed(), numRuns: runCount(2, 200) });
});

test("a refusal of one part of a command leaves no other part behind", () => {
  const state = stateOf(read("hostname old"));
  expect(predict(dialect, state, "both x")).toMatchObject({ cause: "precondition", missing: ["process x"] });
  expect(textOf(state)).toBe("hostname old\n");
  expect(predict(dialect, state, "both x", { isLenient: true }).changes).toHaveLength(2);
});

test("a block keeps its lines when its value changes, and a missing reference is found", () => {
  const state = after(stateOf(read("map m permit 1\n match l")), ["map m deny 1"]);
  expect(textOf(state)).toBe("map m deny 1\n match l\n!\n");
  const [{ path }] = selectLines(state, "map ... > match *");
  expect(related(state, path, "refers")).toEqual([{ selector: "list l", lines: [] }]);
});

test.each([
  ["a value is never read as notation", "> port p\n> label a ; b > $name  [c]\n+ port p > note a ; b > $name  [c]"],
  [
    "a value is no abbreviation of a default",
    "> port p\n> speed auto\n+ port p > speed auto\n> speed auto-10\n- port p > speed auto",
  ],
  ["a very long line is refused", `> hostname${" x".repeat(500)}\n! it has more than 500 words; shorten the line`],
  ["effects that cause each other end", "> ping 1\n+ ping 1\n+ pong 2\n+ ping 3"],
  ["a line that the device shows is no abbreviation", "hostname a\nhost a\n> no host a\n- host a (no pattern)"],
  [
    "a negation with another value removes nothing",
    'hostname a\n> no hostname b\n! the line has another value on the device: "hostname a"; to remove that line, write: no hostname',
  ],
  [
    "a refusal masks the secret",
    '> port p\n> unlock 1 hunter2 all\n! it needs "allow unlock 1 (secret) all"; add that line',
  ],
])("%s", (_, session) => {
  expect(replayed(own, session)).toBe(session);
});

test("the words after a secret are readable only in a line that fits its pattern", () => {
  const state = stateOf(read("port p\n unlock 1 hunter2 all\n unlock 1 hunter3 all\n unlock 2 hunter4 other"));
  const lines = selectLines(state, "port p > ...");
  expect(lines.map(({ text }) => text)).toEqual(["unlock 1 (secret) all", "unlock 1 (secret)", "unlock 2 (secret)"]);
  expect(JSON.stringify(lines.map(({ path }) => path))).not.toContain("hunter");
  expect(textOf(state)).toContain("unlock 1 hunter3 all");
  expect(removalOf(state, lines[0].path, "(secret)")).toEqual(["no unlock 1 (secret) all"]);
});

test("an encrypted secret can be set and removed", () => {
  const secret = { kind: "sealed", type: "string", keyId: "k1", hmac: "ab".repeat(32) };
  const start = after(stateOf(read("")), ["port p"]);
  const { state, changes } = predict(dialect, start, "unlock 1 (secret) all", { secret, isLenient: true });
  expect(textOf(state)).toContain("unlock 1 secret k1:abababababab all");
  expect(textOf(after(state, removalOf(state, changes[0].path)))).toBe("");
});

test("a later text extends a block without repeating its optional value", () => {
  const extended = ownDialect("", { patterns: ["bgp <asn> {word?}\n  id {number}", "bgp <asn>\n  own {number}"] });
  const session = "bgp 1 dot\n> bgp 1 dot\n> own 2\n+ bgp 1 dot > own 2";
  expect(replayed(extended, session)).toBe(session);
});

test("a keyword in another case is not ambiguous", () => {
  const session = "> via null0\n+ via Null0";
  expect(replayed(ownDialect('via {text} %syntax="(Null0|</[a-z0-9]+/>)"'), session)).toBe(session);
});

test("a dialect can have another negation word", () => {
  const other = ownDialect("peer <name> %inline\n  enable %toggle %default=true\n  as {number}", { negation: "undo" });
  const session = "peer a as 1\n> undo peer a enable\n+ undo peer a enable\n> undo peer a as\n- peer a as 1";
  expect(replayed(other, session)).toBe(session);
});

test.each([
  ['a {text} %syntax="[b"', "a closing ] is missing"],
  ['a {text} %syntax="<n:port>"', "<n:port> has no known type"],
  ["a %if=b", "%if must follow the property"],
  ["a %hidden %if=@old", "no condition @old"],
  ["a => b $(half 2)", "no function half"],
  ["@use common", "no fragment common"],
  ["a\n%hidden", "indent a row of properties"],
  ['a %requires="b c', "a closing quote is missing"],
  ["a => b\n  c", "a spelling can have no lines below it"],
])("the pattern %j is refused", (patterns, message) => {
  expect(() => ownDialect(patterns)).toThrow(message);
});
