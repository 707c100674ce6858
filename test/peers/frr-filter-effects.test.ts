/** Real FRR judges the predicted effects of random policy edits: its own table for `in`, and its peers' tables for `out`. */
import { isDeepStrictEqual } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { commandsBetween } from "../../plan/cli/commands.ts";
import { filterChanges } from "../../services/filters/filter-changes.ts";
import { cliModel } from "../support/cli/dialects.ts";
import { FRR_RELEASES } from "../support/cli/frr-releases.ts";
import { lacksRouters } from "../support/cli/lab.ts";
import { fixedRoutes, policyEdit } from "../support/cli/policy/policy-edits.ts";
import { ASN, PEERS, PolicyLab, SINGLE } from "../support/cli/policy/policy-lab.ts";
import { valueOf } from "../support/results.ts";
import { runCount, testSeed } from "../support/seed.ts";

/** On each release. */
const EDITS = runCount(14, 200) / FRR_RELEASES.length;
const EXAMPLES = { permits: "permitted", denies: "denied", modifies: "modified" };
/** FRR drops these before any policy. */
const MARTIAN = /^(?:(?:0|127)\.[\d.]+\/(?!0$)|2(?:2[4-9]|[3-5]\d)\.|fe[89ab].:|ff..:)/u;

function canAdvertise({ prefix, asPath = "", communities = [], claim: _, ...others }, family) {
  if (Object.keys(others).length > 0) return false;
  const hasFamily = prefix.includes(":") === (family === "ipv6");
  const hasUsablePath = asPath.split(" ").every((asn) => /^(?:[1-9]\d*)?$/u.test(asn) && Number(asn) !== ASN);
  return hasFamily && !MARTIAN.test(prefix) && hasUsablePath && communities.every((each) => /^\d+:\d+$/u.test(each));
}

/** A round has each prefix once. */
function inRounds(routes) {
  const rounds = [];
  for (const route of routes) {
    const free = rounds.find((round) => round.every(({ prefix }) => prefix !== route.prefix));
    if (free === undefined) rounds.push([route]);
    else free.push(route);
  }
  return rounds;
}

/** These edits test that such a line gives no wrong answer. */
const editsUnmodelledLine = ({ kind }) => kind.endsWith("matches exactly");

function observedFate(before, after) {
  if (isDeepStrictEqual(before, after)) return "same";
  if (before === undefined) return "permitted";
  return after === undefined ? "denied" : "modified";
}

describe.skipIf(lacksRouters).for(FRR_RELEASES)("FRR %s", (release) => {
  const lab = new PolicyLab();
  const tally = {
    edits: 0,
    visible: 0,
    unknownEdits: 0,
    unmodelledEdits: 0,
    routes: 0,
    unknown: 0,
    unseen: 0,
    examples: 0,
    unsent: 0,
  };
  const reasons = new Set();
  let frr, factory;

  beforeAll(async () => {
    frr = await cliModel("frr");
    await lab.start(release);
    factory = await lab.running();
  });
  afterAll(() => lab.stop());

  /** Sends Tenure's own commands, and returns the tables for each round. */
  async function tablesWith(tree, family, rounds) {
    const { commands } = valueOf(commandsBetween(dialectOf(frr.schema), frr.read(await lab.running()), tree));
    await lab.configure(commands.map(({ text }) => text));
    expect(frr.print(frr.read(await lab.running()))).toBe(frr.print(tree));
    const tables = [];
    for (const round of rounds) tables.push(await lab.observe(family, round));
    return tables;
  }

  /** The fate of each route in each session, as predicted and as observed. */
  async function outcomesOf({ family, before, after }) {
    const trees = [before, after].map((text) => frr.read(`${factory}\n${text}`));
    const { routing } = filterChanges(frr.profile, ...trees);
    const claims = routing
      .filter(({ sessions }) => sessions.some((session) => session.family === family))
      .flatMap((change) =>
        Object.entries(EXAMPLES).flatMap(([list, fate]) =>
          change[list].map(({ example }) => ({ ...example, claim: { change, fate } })),
        ),
      );
    const examples = claims.filter((example) => canAdvertise(example, family));
    tally.examples += examples.length;
    tally.unsent += claims.length - examples.length;
    const rounds = inRounds([...fixedRoutes(family), ...examples]);
    const old = await tablesWith(trees[0], family, rounds);
    const now = await tablesWith(trees[1], family, rounds);

    const sessions = PEERS.flatMap((peer) => ["in", "out"].map((direction) => ({ peer, family, direction })));
    return sessions.flatMap(({ peer, direction }) => {
      const isOwn = (each) => each.peer === peer && each.family === family && each.direction === direction;
      const change = routing.find((each) => each.sessions.some(isOwn));
      return rounds.flatMap((round, at) =>
        round.map(({ claim, ...route }) => {
          const seen = [old, now].map((tables) => tables[at][direction][peer].get(route.prefix));
          const predicted = claim && claim.change === change ? claim.fate : (change?.fateOf(route) ?? "same");
          const ofPrefix = [
            ...(change?.fatesOfPrefix(route.prefix, { passesBefore: seen[0] !== undefined }) ?? ["same"]),
          ];
          const { verdict = "same", mayOpen = false, unknown = [] } = change ?? {};
          for (const line of unknown) reasons.add(line);
          return {
            peer,
            direction,
            route,
            verdict,
            mayOpen,
            predicted,
            ofPrefix,
            observed: observedFate(...seen),
            seen,
          };
        }),
      );
    });
  }

  /** A setting may change and leave no trace: eBGP carries no local preference, and a route may have the new value. */
  const isUnseen = ({ predicted, observed }) => predicted === "modified" && observed === "same";

  function isWrong({ verdict, mayOpen, predicted, ofPrefix, observed }) {
    const allows = (fate) => fate === observed || fate === "unknown" || isUnseen({ predicted: fate, observed });
    const isHidden = (verdict === "same" && observed !== "same") || (!mayOpen && observed === "permitted");
    return isHidden || !allows(predicted) || !ofPrefix.some(allows);
  }

  const first = testSeed() * 10_000 + Number.parseInt(release) * 301;
  const edits = Array.from({ length: EDITS }, (_, at) => policyEdit(first + at));

  test.for(edits)("edit $seed, which $kind for $family, has the predicted effect", async (edit) => {
    const outcomes = await outcomesOf(edit);
    const unknown = outcomes.filter(({ predicted }) => predicted === "unknown");
    tally.edits += 1;
    tally.visible += Number(outcomes.some(({ observed }) => observed !== "same"));
    const isUnknown = outcomes.some(({ verdict }) => verdict === "unknown");
    tally[editsUnmodelledLine(edit) ? "unmodelledEdits" : "unknownEdits"] += Number(isUnknown);
    tally.routes += outcomes.length;
    tally.unknown += unknown.length;
    tally.unseen += outcomes.filter(isUnseen).length;
    expect(outcomes.filter(isWrong).slice(0, 3), `${edit.before}\n! becomes\n${edit.after}\n`).toEqual([]);
  });

  /** `before` and `after` define the inbound map M of one peer. */
  async function inboundOutcomes(before, after) {
    const binding = `router bgp ${ASN}\n address-family ipv4 unicast\n  neighbor ${SINGLE} route-map M in`;
    const outcomes = await outcomesOf({
      family: "ipv4",
      before: `${before}\n${binding}`,
      after: `${after}\n${binding}`,
    });
    expect(outcomes.filter(isWrong).slice(0, 3)).toEqual([]);
    return outcomes.filter(({ peer, direction }) => peer === SINGLE && direction === "in");
  }

  test("the call of a deleted map is skipped", async () => {
    const caller = "route-map M permit 10\n call SUB";
    const outcomes = await inboundOutcomes(`${caller}\nroute-map SUB deny 10`, caller);
    const fates = outcomes.flatMap(({ predicted, observed }) => [predicted, observed]);
    expect(new Set(fates)).toEqual(new Set(["permitted"]));
  });

  test.for([
    ["0.0.0.0/0 le 32", "0.0.0.0/0 ge 0", "0.0.0.0/0"],
    ["any", "10.0.0.0/8", "10.0.0.0/8"],
  ])("a rule that changes from %s to %s permits only %s", async ([old, rule, prefix]) => {
    const map = "route-map M permit 10\n match ip address prefix-list P";
    const withRule = (text) => `ip prefix-list P seq 5 permit ${text}\n${map}`;
    const outcomes = await inboundOutcomes(withRule(old), withRule(rule));
    const kept = outcomes.filter(({ observed }) => observed === "same").map(({ route }) => route.prefix);
    expect(new Set(kept)).toEqual(new Set([prefix]));
  });

  test.for([
    ["set tag 5", "match tag 5", "match tag 6"],
    ["set community 64500:7", "match community C", "match community D"],
    ["description default", "match origin igp", "match origin incomplete"],
    ["description default", "match origin igp", "match metric 5"],
    ["description default", "match origin igp", "match local-preference 100"],
  ])("after %s, every route passes %s and none %s", async ([first, passed, failed]) => {
    const lists =
      "bgp community-list standard C seq 5 permit 64500:7\nbgp community-list standard D seq 5 permit 64500:1";
    const withMatch = (match) =>
      `${lists}\nroute-map M permit 10\n ${first}\n on-match next\nroute-map M permit 20\n ${match}`;
    const outcomes = await inboundOutcomes(withMatch(passed), withMatch(failed));
    const fates = outcomes.flatMap(({ predicted, observed }) => [predicted, observed]);
    expect(new Set(fates)).toEqual(new Set(["denied"]));
  });

  test("many edits have an effect, and few predictions are unknown or cannot be observed", async ({ annotate }) => {
    await annotate(JSON.stringify({ ...tally, reasons: [...reasons] }));
    expect(tally.edits).toBe(EDITS);
    expect(tally.visible).toBeGreaterThanOrEqual(runCount(1, EDITS / 3));
    expect(tally.unknownEdits).toBeLessThanOrEqual(Math.ceil(0.05 * EDITS));
    expect(tally.unseen).toBeLessThanOrEqual(runCount(0.1, 0.02) * tally.routes);
  });
});
