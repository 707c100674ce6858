/** The merged commits that had a job, and their order according to the forge. */
import { appliedTo } from "../../base/stored/origins.ts";
import { isForgeError } from "../../base/forges/forge-error.ts";
import { type CiContext, originOf } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";
import { isAtOrBelow } from "../../../model/path.ts";
import type { HeldCommit } from "../../delivery/commits/separate/held-commits.ts";
import { passableCommits } from "../../delivery/commits/separate/missed-commits.ts";
import { separateMerges } from "../../delivery/commits/separate/separate-commits.ts";

const MAX_UNAPPLIED = 20;

/** Oldest first. */
export function applyJobs({ log, settings }: CiContext, directory: string): readonly CiJob[] {
  return log.table.jobs.filter(
    (each) => each.kind === "apply" && each.repository === settings.name && each.directory === directory,
  );
}

export function appliedCommits(context: CiContext, directory: string): readonly string[] {
  return appliedTo(context.store, [originOf(context, directory)]).map(({ commit }) => commit);
}

/** The jobs of the merged commits after the last applied one, and of those that it left out. Oldest first. */
export function unappliedJobs(context: CiContext, directory: string): readonly CiJob[] {
  const [jobs, applied] = [applyJobs(context, directory), appliedCommits(context, directory)];
  const last = jobs.map(({ commit }) => applied.includes(commit.id)).lastIndexOf(true);
  const past = new Set(jobs.slice(0, last + 1).map(({ commit }) => commit.id));
  const merged = jobs.filter(({ isBeforeMerge, isOffBranch }) => !isBeforeMerge && !isOffBranch);
  const recent = merged.filter(({ commit }) => !past.has(commit.id)).slice(-MAX_UNAPPLIED);
  const separate = separateIds(context, directory);
  return merged.filter((each) => recent.includes(each) || separate.includes(each.commit.id));
}

/** The merged commits that are applied apart from their order. */
export function separateIds(context: CiContext, directory: string): readonly string[] {
  return separateMerges(context.store, originOf(context, directory)).map(({ commit }) => commit.link.id);
}

/** The held and missed commits that put the directory, or one below it. */
export function heldIn(context: CiContext, directory: string): Promise<readonly HeldCommit[]> {
  const own = originOf(context, directory);
  const below = context.store.origins.table.map(({ origin }) => origin).filter((each) => isAtOrBelow(each, own));
  return passableCommits(context, [...new Set([own, ...below])]);
}

export async function ancestorsAmong(
  { forge }: CiContext,
  commit: string,
  candidates: readonly string[],
): Promise<string[]> {
  const found: string[] = [];
  for (const candidate of new Set(candidates)) {
    // A commit that was put from a local clone may never have been pushed.
    const descends = await forge.descendsFrom(commit, candidate).catch((error: unknown) => {
      if (isForgeError(error, "not-found")) return false;
      throw error;
    });
    if (descends) found.push(candidate);
  }
  return found;
}
