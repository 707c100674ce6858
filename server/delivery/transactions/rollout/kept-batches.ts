/**
 * The batches of an approved rollout when other devices answer. Each device keeps its batch. One that had none follows
 * alone, as a late device would.
 *
 *     approved        devices now    batches
 *     r1; r2 r3; r4   r1 r3 r4       r1; r3; r4
 *     r1; r3 r4       r1 r2 r3 r4    r1; r3 r4; r2
 */
import { isDeepStrictEqual } from "node:util";
import { compareNames } from "../../../../plan/review/device-ranges.ts";
import type { Rollout } from "../../../../plan/rollout/rollout.ts";

export function keptBatches({ batches }: Rollout, names: readonly string[]): Rollout["batches"] {
  const present = new Set(names);
  const placed = new Set(batches.flat());
  const kept = batches.map((batch) => batch.filter((name) => present.has(name))).filter(({ length }) => length > 0);
  const added = names.filter((name) => !placed.has(name)).sort(compareNames);
  return [...kept, ...added.map((name) => [name])];
}

export function canariesOf({ canary, batches }: Rollout): readonly string[] {
  return canary ? (batches[0] ?? []) : [];
}

/** Says nothing about which devices may join or leave: the comparison of each device's part does. */
export function keepsRollout(approved: Rollout | undefined, now: Rollout | undefined): boolean {
  if (approved === undefined || now === undefined) return approved === now;
  return (
    now.waitSeconds === approved.waitSeconds &&
    now.maxFailures <= approved.maxFailures &&
    isDeepStrictEqual(canariesOf(now), canariesOf(approved)) &&
    isDeepStrictEqual(now.batches, keptBatches(approved, now.batches.flat()))
  );
}
