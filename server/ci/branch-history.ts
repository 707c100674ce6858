/** The merged commits that had a job, and their order according to the forge. */
import { appliedTo } from "../commits/origins.ts";
import { isForgeError } from "../forges/forge-error.ts";
import { type CiContext, originOf } from "./ci-context.ts";
import type { CiJob } from "./ci-log.ts";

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

/** The jobs of the merged commits after the last applied one, oldest first. */
export function unappliedJobs(context: CiContext, directory: string): readonly CiJob[] {
  const [jobs, applied] = [applyJobs(context, directory), appliedCommits(context, directory)];
  const last = jobs.map(({ commit }) => applied.includes(commit.id)).lastIndexOf(true);
  const past = new Set(jobs.slice(0, last + 1).map(({ commit }) => commit.id));
  return jobs
    .filter(({ commit, isBeforeMerge, isOffBranch }) => !past.has(commit.id) && !isBeforeMerge && !isOffBranch)
    .slice(-MAX_UNAPPLIED);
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
