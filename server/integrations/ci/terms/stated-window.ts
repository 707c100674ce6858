/** A pull request's window also holds when its reviews do not count. */
import type { approveRequest } from "../../../../contract/api/plans/requests.ts";
import type { Output } from "../../../../contract/api/schema.ts";
import { shortCommit } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { OLDEST_START_DAYS, isOldStart } from "../../../../plan/approval/approval-window.ts";
import { planOfSubmission } from "../../../base/new-id.ts";
import { approvedHold } from "../../../delivery/plans/holds/holds.ts";
import { conflict } from "../../../base/request-error.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { CiJob } from "../ci-log.ts";
import { planChain } from "../plan-chain.ts";
import { wasPreviewed } from "./job-terms.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";

type Approval = Output<typeof approveRequest>;

/** The times that an approval of the job's plan gets. An old start is omitted, because an approval would refuse it as a typo. */
export function approvalTimes({ terms }: CiJob): Pick<Approval, "at" | "until"> {
  if (terms?.window === undefined) return {};
  const until = new Date(terms.window.until).toISOString();
  return isOldStart(terms.window.at, Date.now()) ? { until } : { at: new Date(terms.window.at).toISOString(), until };
}

/** Undefined unless the job's window opened long ago, and no plan job has checked it for a typo. */
function uncheckedStart(jobs: readonly CiJob[], job: CiJob, zone: string): string | undefined {
  const { window, digest = "" } = job.terms ?? {};
  if (window === undefined || !isOldStart(window.at, Date.now()) || wasPreviewed(jobs, job, digest)) return undefined;
  return `the pull request's window opened at ${timestampText(window.at, zone)}, more than ${String(OLDEST_START_DAYS)} days ago`;
}

/** Undefined unless the job has a window that has ended. */
export function missedWindow({ terms }: CiJob, zone: string): string | undefined {
  const until = terms?.window?.until ?? Infinity;
  return until <= Date.now() ? `the pull request's window ended at ${timestampText(until, zone)}` : undefined;
}

/** Unless the approval or a refresh names another time, the pull request's window holds. Error: `bad-window`. */
export async function inStatedWindow(
  { store, timeZone }: ZoneContext,
  jobs: readonly CiJob[],
  plan: string,
  approval: Approval,
): Promise<Approval> {
  if (approval.hold === "hold" || (approval.at ?? approval.until) !== undefined) return approval;
  const job = await jobWithWindow(store, jobs, plan);
  if (job === undefined) return approval;
  const problem = windowProblem(jobs, job, timeZone);
  if (problem !== undefined)
    throw conflict("bad-window", problem, "approve with a new window, such as --at +1m --until +1h");
  return { ...approval, ...approvalTimes(job) };
}

/** Why `inStatedWindow` refuses an approval of this plan that states no time. */
export async function whyNeedsWindow(
  { store, timeZone }: ZoneContext,
  jobs: readonly CiJob[],
  { plan, state }: PlanView,
): Promise<string | undefined> {
  const job = state === PlanState.waiting ? await unlessPruned(jobWithWindow(store, jobs, plan.plan)) : undefined;
  return job && windowProblem(jobs, job, timeZone);
}

function windowProblem(jobs: readonly CiJob[], job: CiJob, zone: string): string | undefined {
  return missedWindow(job, zone) ?? uncheckedStart(jobs, job, zone);
}

/** The job whose window holds for the plan, which has none of its own. */
async function jobWithWindow(store: GraphStore, jobs: readonly CiJob[], plan: string): Promise<CiJob | undefined> {
  const job = await jobOfPlan(store, jobs, plan);
  return job?.terms?.window === undefined || (await hasRequestedWindow(store, plan)) ? undefined : job;
}

async function hasRequestedWindow(store: GraphStore, plan: string): Promise<boolean> {
  const view = await store.plan(plan);
  return view !== undefined && (await readHeader(store, view.plan.digest)).window !== undefined;
}

/** The job that made the plan, or the one that it refreshes. */
async function jobOfPlan(store: GraphStore, jobs: readonly CiJob[], plan: string): Promise<CiJob | undefined> {
  if (jobs.length === 0) return undefined;
  const job = jobs.find(({ kind, submission = "" }) => kind === "apply" && planOfSubmission(submission) === plan);
  if (job !== undefined) return job;
  const view = await store.plan(plan);
  const [earlier] = view === undefined ? [] : (await store.planIndex()).refreshed(view.plan);
  return earlier && jobOfPlan(store, jobs, earlier.plan.plan);
}

/** Why no review counts for a plan that includes these jobs' commits. A window that was approved is a hold already. */
export async function unapprovedWindow(store: GraphStore, included: readonly CiJob[]): Promise<string | undefined> {
  for (const job of included.filter(({ terms, procedure }) => terms?.window !== undefined && !procedure)) {
    const holds = await Promise.all((await planChain(store, job)).map((view) => approvedHold(store, view)));
    if (holds.every((hold) => hold === undefined))
      return `the plan includes unapplied commit ${shortCommit(job.commit.id)}, whose pull request has its own window`;
  }
  return undefined;
}
