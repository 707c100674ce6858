/** The apply jobs of procedures. They never expire, so they record which procedures of a repository have run. */
import type { CiProcedure } from "../../../../contract/api/ci/requests.ts";
import { PlanState, stateWord } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { readRun } from "../../../delivery/procedures/run/procedure-run.ts";
import { type RequestError, conflict } from "../../../base/request-error.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { planChain } from "../plan-chain.ts";

export function procedureRefusal(message: string, remedy?: string): RequestError {
  return conflict("ci-procedure", message, remedy);
}

/** It stays the same if the files are moved together. */
export function procedureDigest({ file, files }: CiProcedure): string {
  return jsonDigest([file.text, files.map(({ path, text }) => [path, text])]);
}

/** Those of all directories that have a plan, or may get one. Oldest first. */
export function procedureJobs({ log, settings }: CiContext): readonly CiJob[] {
  return log.table.jobs.filter(
    ({ kind, repository, procedure, result }) =>
      kind === "apply" && repository === settings.name && procedure !== undefined && result?.kind !== "refused",
  );
}

export interface Attempt {
  readonly job: CiJob;
  /** Its newest plan. Undefined if it was pruned, or is not stored yet. */
  readonly view: PlanView | undefined;
  /** A step was sent. */
  readonly hasStarted: boolean;
  /** It runs, or the network has a part of it. Also true if that is unknown. */
  readonly hasRun: boolean;
}

export const RUN_STATES: readonly PlanState[] = [PlanState.applying, PlanState.partial, PlanState.applied];

export async function attemptOf({ store }: CiContext, job: CiJob): Promise<Attempt> {
  const chain = await planChain(store, job);
  const hasRun = chain.length === 0 || chain.some(({ state }) => RUN_STATES.includes(state));
  let hasStarted = hasRun;
  for (const view of chain) hasStarted ||= ((await unlessPruned(readRun(store, view)))?.progress.plans ?? 0) > 0;
  return { job, view: chain.at(-1), hasStarted, hasRun };
}

/** Such as `plan p-7k2m4xqa, which is applied`. */
export function attemptText({ job, view }: Attempt): string {
  if (view !== undefined) return `plan ${view.plan.plan}, which is ${stateWord(view.state)}`;
  return job.result?.kind === "planned" ? `plan ${job.result.plan ?? ""}` : `job ${job.id}`;
}
