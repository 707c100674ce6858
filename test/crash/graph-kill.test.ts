/**
 * kill -9 of a process that writes to a store, a hundred rounds: half of them in each phase of its work in turn, half at
 * random moments. A process that recovers from a kill is killed as well. `TENURE_CRASH_SEED` repeats a run,
 * `TENURE_CRASH_ROUNDS` says how many.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { testFolder } from "../support/graph-bodies.ts";
import { describeRounds, runKillRounds } from "../support/graph-kill-rounds.ts";
import { PHASES as ALL_PHASES } from "../support/graph-phases.ts";
import { onPostgres } from "../support/postgres/either-store.ts";
import { testSeed } from "../support/seed.ts";

/** PostgreSQL writes a document in one step. */
const PHASES = ALL_PHASES.filter((phase) => !onPostgres || !/^document: (?!write)/u.test(phase));
const ALL = process.env["TENURE_CRASH_POINTS"] === "all";
const SEED = testSeed("TENURE_CRASH_SEED");
/** `npm run test:all` aims at a few phases, chosen by the seed, and a few random moments. */
const ROUNDS = Number(process.env["TENURE_CRASH_ROUNDS"] ?? (ALL ? 100 : 8));
const AIMED = Math.floor(ROUNDS / 2);
const STEP = Math.max(1, Math.floor(PHASES.length / AIMED));
const aimed = Array.from({ length: AIMED }, (_, index) => PHASES[(SEED + index * STEP) % PHASES.length] ?? "close");

test(`kill -9, ${String(ROUNDS)} rounds, seed ${String(SEED)}: nothing acknowledged is lost, nothing half there`, {
  timeout: 60_000 + ROUNDS * 30_000,
}, async () => {
  const rounds = await runKillRounds({
    folder: join(testFolder(), "data"),
    seed: SEED,
    aimed,
    random: ROUNDS - AIMED,
  });
  console.log(describeRounds(rounds, SEED));
  expect(rounds.wrong).toEqual([]);
  expect(rounds.acknowledged).toBeGreaterThan(AIMED);
  expect(aimed.filter((phase) => !rounds.hits.has(phase))).toEqual([]);
  expect(rounds.kills).toBeGreaterThanOrEqual(ROUNDS);
  expect(rounds.revisions).toBeGreaterThan(ROUNDS);
});
