/** The attempts to make the next plan of a change: a replacement for a stale plan, or the plan of a late device. */
import type { Attempt, ChangeActivities, ChangeQuestion, ChangeStep } from "../../../../contract/activities/change.ts";
import { FailureType } from "../../../../contract/failure.ts";
import { deviceOfPlan, recordFact } from "../../../../graph/plans/plan-facts.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { compareText } from "../../../../model/compare-text.ts";
import { type DeviceWork, giveUp, nextActions } from "../../../../plan/lifecycle/next-actions.ts";
import type { RunFailure } from "../../../../runtime/temporal/temporal-port.ts";
import { askUntil } from "../../../base/long-poll.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { RequestError } from "../../../base/request-error.ts";
import { storedRollout } from "../../transactions/rollout/stored-rollout.ts";
import { findPlan } from "../find-plan.ts";
import { startLatePlan } from "../follow-ups/late-plan.ts";
import { planAgain } from "../follow-ups/refresh-plan.ts";
import { planFootprint } from "../plan-footprint.ts";
import { committedRevision, planContents } from "../../../base/stored/stored-plan.ts";
import { AttemptSlots } from "./attempt-slots.ts";
import { perform } from "./bookkeeping.ts";
import { readPlan } from "./read-change.ts";
import { observeChange } from "./situation.ts";

type Planning = Exclude<DeviceWork, { readonly kind: "compare-state" }>;
type Chosen = Pick<ChangeStep, "attempts" | "after" | "attemptCount">;

const PAGE = 50;
const PROBES_OF_A_PLAN = 5;
/** Less than the time-out of the activity. */
const PLANNING_SECONDS = 15 * 60;
/** Waiting does not resolve these. */
const LASTING: ReadonlySet<string> = new Set([FailureType.refused, FailureType.limitExceeded]);

/** A page of the round, if one is due, and the attempts whose device has answered somebody else meanwhile. */
export async function chooseAttempts(
  context: RequestContext,
  work: readonly DeviceWork[],
  { after, answeredSince = Infinity }: ChangeQuestion,
): Promise<Chosen> {
  const due = work.filter((each) => each.kind !== "compare-state").sort((a, b) => compareText(keyOf(a), keyOf(b)));
  const rest = after === undefined ? [] : due.filter((each) => compareText(keyOf(each), after) > 0);
  const page = rest.slice(0, PAGE);
  const answered = due.filter((each) => (lastAnswer(context, each) ?? -Infinity) > answeredSince).slice(0, PAGE);
  const attempts: Attempt[] = [];
  for (const each of new Set([...page, ...answered])) attempts.push(await attemptOf(context, each));
  const last = rest.length > PAGE ? page.at(-1) : undefined;
  return { attempts, after: last && keyOf(last), attemptCount: due.length };
}

/** A leader whose policies nobody has accepted makes no plan, and passes no approval on. */
export function hasOtherPolicies({ policies }: RequestContext): boolean {
  return policies?.alert() !== undefined;
}

/** When a late device was last read, or a person said that it is back. */
export function lastAnswer({ readTimes, retryTimes }: RequestContext, work: DeviceWork): number | undefined {
  if (work.kind !== "catch-up") return undefined;
  const times = [readTimes.get(work.device), retryTimes.get(work.device)].filter((time) => time !== undefined);
  return times.length === 0 ? undefined : Math.max(...times);
}

function keyOf(work: Planning): string {
  return work.kind === "catch-up" ? work.device : work.plan;
}

async function attemptOf(context: RequestContext, work: Planning): Promise<Attempt> {
  const { plan } = work;
  if (work.kind === "catch-up")
    return { key: keyOf(work), plan, device: work.device, label: `plan for ${work.name}`, probes: [work.device] };
  const probes: string[] = [];
  for (const id of await neededDevices(context, await findPlan(context.store, plan))) {
    const reach = await context.store.condition({ kind: "device", id }, "Reachable");
    if (reach?.status === "false" && probes.length < PROBES_OF_A_PLAN) probes.push(id);
  }
  return { key: keyOf(work), plan, label: `replace plan ${plan}`, probes };
}

/** Those without which it cannot be planned again. */
async function neededDevices(context: RequestContext, { plan }: PlanView): Promise<Iterable<string>> {
  const { devices } = await planFootprint(context, plan);
  if (plan.policy === "all-or-nothing" || devices.size === 1) return devices;
  const rollout = await storedRollout(context.store, plan);
  return (rollout?.canary === true ? rollout.batches[0] : undefined) ?? [];
}

/** `cancellation`: of the running activity. A worker that stops waits for its activities, and these wait for that worker. */
export function attemptSteps(
  context: RequestContext,
  cancellation: () => AbortSignal,
): Omit<ChangeActivities, "advanceChange"> {
  const slots = new AttemptSlots();
  const holder = ({ plan, key }: Attempt): string => `${plan} ${key}`;
  return {
    async beginAttempt(attempt) {
      await slots.take(holder(attempt), cancellation());
      return Promise.all(attempt.probes.map(async (id) => context.referenceOf(await context.device(id))));
    },

    async makeNextPlan(attempt) {
      await makeNextPlan(context, attempt, cancellation());
      slots.release(holder(attempt));
    },

    async failAttempt(attempt) {
      slots.release(holder(attempt));
      if (attempt.device !== undefined || (await dueWork(context, attempt)) === undefined) return;
      const message = "it is out of date, and planning it again failed. Tenure keeps trying";
      await recordFact(context.store, attempt.plan, "Spoiled", message);
    },
  };
}

/** The journal decides, and not the workflow's input: the change may have been cancelled since. */
async function dueWork(context: RequestContext, { plan, key }: Attempt): Promise<Planning | undefined> {
  const view = await context.store.plan(plan);
  if (view === undefined || hasOtherPolicies(context)) return undefined;
  const { change, situation } = await observeChange(context, view);
  const planning = nextActions(change, situation).filter((each) => each.kind === "replan" || each.kind === "catch-up");
  return planning.find((each) => each.plan === plan && keyOf(each) === key);
}

async function makeNextPlan(context: RequestContext, attempt: Attempt, signal: AbortSignal): Promise<void> {
  const work = await dueWork(context, attempt);
  if (work === undefined) return;
  const view = await findPlan(context.store, work.plan);
  const failure = await startPlanning(context, view, work).then(
    (started) => awaitPlan(context, started, signal),
    refusalOf,
  );
  // Another attempt may have made the plan first.
  if (failure === undefined || (await dueWork(context, attempt)) === undefined) return;
  if (!LASTING.has(failure.code)) throw new RefusedError(failure.message, [], FailureType.failedPrecondition);
  await noteRefusal(context, view, work, failure.message);
}

type Failure = Pick<RunFailure, "code" | "message">;

function refusalOf(error: unknown): Failure {
  if (error instanceof RequestError && error.status < 500) return { code: FailureType.refused, message: error.message };
  throw error;
}

/** Returns when the plan is stored, or with the failure of its workflow. */
async function awaitPlan(
  { store, temporal }: RequestContext,
  started: Awaited<ReturnType<typeof planAgain>>,
  signal: AbortSignal,
): Promise<Failure | undefined> {
  const isStored = async (): Promise<boolean> => (await store.plan(started.plan)) !== undefined;
  const hasEnded = async (): Promise<boolean> =>
    (await isStored()) || (await temporal.state(started.run))?.kind !== "running";
  await askUntil(hasEnded, { done: Boolean, waitSeconds: PLANNING_SECONDS, signal });
  if (await isStored()) return undefined;
  const run = await temporal.state(started.run);
  return run?.kind === "failed" ? run.failure : { code: FailureType.internal, message: "planning has stored no plan" };
}

async function startPlanning(context: RequestContext, view: PlanView, work: Planning): ReturnType<typeof planAgain> {
  const actor = view.plan.author;
  const follows = { kind: "refresh", plan: work.plan, isAutomatic: true } as const;
  if (work.kind === "replan") {
    const { options } = await planContents(context.store, view.plan);
    return planAgain(context, view, { options, actor, follows });
  }
  const revision = (await committedRevision(context.store, view)) ?? 0;
  return startLatePlan(context, view, { device: work.device, revision, actor, follows });
}

async function noteRefusal(context: RequestContext, view: PlanView, work: Planning, refusal: string): Promise<void> {
  const { store } = context;
  if (work.kind === "replan") {
    for (const note of giveUp(await readPlan(store, view), refusal)) await perform(context, note);
    return;
  }
  await recordFact(store, work.plan, "Spoiled", `it cannot be planned for ${work.name}: ${refusal}`);
  await recordFact(store, deviceOfPlan(work.plan, work.device), "Stopped", refusal);
}
