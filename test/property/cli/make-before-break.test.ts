/** After each command of random policy edits and of their undo, a peer gets each route as before or as after. */
import { expect, test } from "vitest";
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { predict } from "../../../codec/cli/predict/predict.ts";
import { stateOf, treeOf } from "../../../codec/cli/predict/state.ts";
import { commandLines, commandsBetween, undoCommands } from "../../../plan/cli/commands.ts";
import { cliModel } from "../../support/cli/dialects.ts";
import { ROUTES, advertised } from "../../support/cli/policy/advertised.ts";
import { WATCHERS, policyPair } from "../../support/cli/policy/random-policies.ts";
import { valueOf } from "../../support/results.ts";
import { testSeed } from "../../support/seed.ts";

const PAIRS = process.env["TENURE_TEST_LONG"] === undefined ? 15 : 400;
const frr = await cliModel("frr");
const dialect = dialectOf(frr.schema);

/** Returns the configuration after each command. */
function expectSafe(start, goal, { commands, gaps }) {
  let state = stateOf(start);
  const trees = [start];
  for (const { text } of commands.filter(({ isAction }) => !isAction)) {
    state = predict(dialect, state, text).state;
    if (treeOf(state).roots !== trees.at(-1).roots) trees.push(treeOf(state));
  }
  const configs = trees.map(frr.print);
  for (const peer of WATCHERS) {
    const sides = [configs[0], frr.print(goal)].map((config) => advertised(config, peer));
    const mayLose = gaps.some(({ message }) => message.includes(`${peer} of router bgp 64500 loses`));
    const wrong = configs.flatMap((config) => {
      const now = advertised(config, peer);
      const odd = ROUTES.filter(({ prefix }) => sides.every((side) => side[prefix] !== now[prefix]));
      return odd.filter(({ prefix }) => prefix in now || !mayLose);
    });
    expect(wrong, [peer, configs[0], ...commandLines(commands)].join("\n")).toEqual([]);
  }
  return trees;
}

test.for(Array.from({ length: PAIRS }, (_, at) => testSeed() * 10_000 + at))("policy pair %i", (seed) => {
  const pair = policyPair(seed);
  const version = `frr version ${seed % 3 === 0 ? "10.3" : "8.4.4"}\n`;
  const before = frr.read(version + pair.before);
  const after = frr.read(version + pair.after);
  const planned = valueOf(commandsBetween(dialect, before, after));
  const trees = expectSafe(before, after, planned);
  expect(frr.print(trees.at(-1))).toBe(frr.print(after));

  // Only leaving a group has no safe order: FRR deletes the peer.
  const leaving = pair.regrouped.filter((peer) => pair.before.includes(`${peer} peer-group`));
  const needless = planned.gaps
    .map(({ message }) => message)
    .filter((message) => !leaving.some((peer) => message.includes(peer)));
  expect(needless, [pair.before, ...commandLines(planned.commands)].join("\n")).toEqual([]);

  const halfway = trees[seed % trees.length];
  const undo = undoCommands(dialect, halfway, before);
  expect(frr.print(expectSafe(halfway, before, undo).at(-1))).toBe(frr.print(before));

  const refused = undo.commands.filter(({ changes }) => changes.length > 0).slice(seed % 2, 1 + (seed % 2));
  expectSafe(halfway, before, undoCommands(dialect, halfway, before, refused));
});

test("a map with too many outcomes to compare is edited behind a copy", () => {
  const attributes = ["metric", "weight", "tag", "local-preference", "as-path prepend", "distance"];
  const entry = (seq, value) =>
    `route-map M permit ${seq}\n match metric ${seq}\n set ${attributes[seq % 6]} ${value}\n on-match next\n`;
  const configOf = (offset) => {
    const entries = Array.from({ length: 60 }, (_, at) => entry(at + 1, at + (at < 2 ? offset : 1)));
    return frr.read(`${entries.join("")}ip protocol bgp route-map M`);
  };
  const { commands, gaps } = valueOf(commandsBetween(dialect, configOf(1), configOf(100)));
  expect(commandLines(commands)).toContain("ip protocol bgp route-map M-tenure-tmp");
  expect(gaps).toEqual([]);
});
