/** Seeded walks of typed commands on real FRR. After each command the router must be as predicted. */
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test } from "vitest";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { predict } from "../../codec/cli/predict/predict.ts";
import { stateOf, treeOf } from "../../codec/cli/predict/state.ts";
import { linesIn } from "../../codec/cli/print-lines.ts";
import { childrenIn } from "../../model/tree.ts";
import { cliModel } from "../support/cli/dialects.ts";
import { WALKS, randomCommands } from "../support/cli/frr-commands.ts";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { openVtysh } from "../support/cli/vtysh-session.ts";
import { runCount, testSeed } from "../support/seed.ts";

const ROUNDS = runCount(60, 400);
const frr = await cliModel("frr");
const dialect = dialectOf(frr.schema);

function flatLines(children, pattern = dialect.root, blocks = "") {
  return linesIn(pattern, children).flatMap((line) => [
    blocks + line.text,
    ...flatLines(childrenIn(line.node), line.pattern, `${blocks}${line.text} > `),
  ]);
}

function differences(state, tree, prompt) {
  const predicted = flatLines(treeOf(state).roots);
  const shown = flatLines(tree.roots);
  return [
    ...shown.filter((line) => !predicted.includes(line)).map((line) => `has "${line}"`),
    ...predicted.filter((line) => !shown.includes(line)).map((line) => `lacks "${line}"`),
    ...(prompt.endsWith("(config)#") === (state.mode.length === 0) ? [] : [`is at ${prompt}`]),
  ];
}

/** If the named line is absent, FRR removes a similar one or the whole neighbor. For an aggregate, bgpd 10 has crashed. */
const STRAY_NEGATION =
  /^no (?:ip(?:v6)? route|bgp (?:as-path|community-list)|area|aggregate|neighb\w* \S+ (?:remote-as|peer-group|bfd pro|shutd\w* mes))/u;
/** FRR 10 appends an entry that the list has already, and removes one of several equal entries. Tenure removes all. */
const UNNUMBERED_ENTRY = /^(?:no )?ip(?:v6)? prefix-list \S+ (?:permit|deny)/u;

/**
 * A member that joined its group later has not inherited the map of an inactive family, and takes the same map as its
 * own. The configuration does not show that, so Tenure refuses the line in both cases.
 */
const GROUP_MAP_OF_IPV6 = /^it conflicts with ".* ipv6 unicast > neighbor UP route-map /u;

/** FRR usually refuses a neighbor with an AS in a group that has a member without one, but not always. Tenure always does. */
const MEMBER_WITHOUT_AS = /^it conflicts with "router bgp \d+ > neighbor \S+ peer-group UP"/u;

/**
 * Where FRR would do what nobody asked for, Tenure deliberately changes nothing and sends nothing.
 * It also refuses to negate a line with another value, and to overwrite an `%unset` line.
 */
function isWithheld(command, { cause, reason, changes = [] }) {
  if (cause === "value" || reason?.startsWith("it cannot overwrite")) return true;
  if ([GROUP_MAP_OF_IPV6, MEMBER_WITHOUT_AS].some((each) => each.test(reason ?? ""))) return true;
  if (UNNUMBERED_ENTRY.test(command)) return changes.length !== 1;
  return changes.length === 0 && STRAY_NEGATION.test(command);
}

/** Tenure accepts more negations and abbreviations than vtysh, and never sends them. */
const NOT_PARSED = /^% (?:Unknown command|Command incomplete|Ambiguous command)/mu;

async function walk(session, rounds) {
  const read = async () => frr.read((await session.send("do show running-config")).output);
  const result = { mismatches: [], changes: 0 };
  let state = stateOf(await read());
  for (const commands of rounds) {
    await session.send("end");
    await session.send("configure");
    state = predict(dialect, state, "end").state;
    for (const command of commands) {
      const prediction = predict(dialect, state, command);
      if (isWithheld(command, prediction)) break;
      const { output, prompt } = await session.send(command);
      if (NOT_PARSED.test(output)) break;
      const tree = await read();
      const found =
        prediction.kind === "unknown" ? ["has no pattern"] : differences(prediction.state ?? state, tree, prompt);
      if (found.length > 0) {
        const problem = `${commands.join(" > ")}: ${found.join(", ")}`;
        result.mismatches.push({ problem, output, refusal: prediction.reason, before: frr.print(treeOf(state)) });
        state = stateOf(tree);
        break;
      }
      state = prediction.state ?? state;
      result.changes += prediction.changes?.length ?? 0;
    }
  }
  return result;
}

describe.skipIf(lacksRouters).each(FRR_RELEASES)("FRR %s", (release) => {
  test.each(WALKS)("does what is predicted for $subject", async ({ daemons, setup, rows }) => {
    const router = await startFrr(release, "walk", daemons);
    onTestFinished(() => router.stop());
    const session = await openVtysh(router);
    onTestFinished(() => session.close());
    await session.send("configure");
    const numbers = await fc.sample(fc.noBias(fc.nat()), { seed: testSeed(), numRuns: ROUNDS * 12 });
    const rounds = Array.from({ length: ROUNDS }, () => randomCommands(rows, (limit) => numbers.shift() % limit));

    const { mismatches, changes } = await walk(session, [setup, ...rounds]);

    expect(mismatches).toEqual([]);
    expect(changes).toBeGreaterThan(ROUNDS / 5);
  });
});
