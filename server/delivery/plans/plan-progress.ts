/** Live progress of a plan, from its workflows and the lock table. */
import type { PlanProgressView } from "../../../contract/api/plans/views.ts";
import type { RetriedStep } from "../../../contract/api/common.ts";
import { Message, type PlanProgress, type TransactionProgress } from "../../../contract/messages.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { planLockWait } from "./lock-waits.ts";
import { approvalWaitText } from "../../../plan/approval/approvals.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { RolloutProgress } from "../../../contract/workflows/fleet.ts";
import { countsText } from "../../../plan/rollout/rollout-text.ts";
import { temporalWait } from "./temporal-outage.ts";
import { runStatus } from "../procedures/procedure-status.ts";
import { presentPlan, readRun } from "../procedures/run/procedure-run.ts";

/** Phases come from the running transactions. */
export async function progressOf(context: RequestContext, view: PlanView): Promise<PlanProgressView> {
  const { store, temporal } = context;
  const { plan } = view.plan;
  if (FINAL_PLAN_STATES.has(view.state))
    return { plan, state: view.state, waitingFor: undefined, devices: [], retrying: [] };
  const outage = await temporalWait(context, plan);
  if (outage !== undefined) return { plan, state: view.state, waitingFor: outage, devices: [], retrying: [] };
  if (view.plan.isProcedure && view.state === PlanState.applying) return procedureProgress(context, view);
  const progress = (await temporal.query({ id: workflowId.planAndApply(plan), name: Message.progress })) as
    | PlanProgress
    | undefined;
  const rollout =
    progress?.rollout === undefined
      ? undefined
      : ((await temporal.query({ id: progress.rollout, name: Message.progress })) as RolloutProgress | undefined);
  const transactions = view.state === PlanState.applying ? (progress?.transactions ?? []) : [];
  const replies = await Promise.all(
    transactions.map((transaction) =>
      temporal.query({ id: workflowId.applyTransaction(transaction), name: Message.progress }),
    ),
  );
  const running = replies.flatMap((reply) => (reply as TransactionProgress | undefined)?.devices ?? []);
  const done =
    view.state === PlanState.applying ? (progress?.devices ?? []).filter(({ phase }) => phase === "done") : [];
  const devices = rollout?.devices ?? [...running, ...done];
  const named = await Promise.all(
    devices.map(async (each) => ({ ...each, name: (await store.device(each.device))?.name ?? each.device })),
  );
  const failing = named.flatMap(({ name, phase, trouble }): readonly RetriedStep[] =>
    trouble === undefined ? [] : [{ step: `${phase} ${name}`, message: trouble }],
  );
  const innermost = progress?.rollout === undefined ? progress : rollout;
  const lockWait = await planLockWait(store, plan);
  const steps = await temporal.retrying(workflowId.planAndApply(plan));
  return {
    plan,
    state: view.state,
    waitingFor: lockWait ?? (innermost ?? storedWait(view)).waitingFor,
    waitsOnlyForItself: lockWait === undefined ? innermost?.waitsOnlyForItself : undefined,
    counts: rollout?.counts,
    devices: named.map(({ device, name, phase, outcome }) => ({
      ...{ device, name, phase },
      ...(outcome === undefined ? {} : { outcome: outcome.kind }),
    })),
    retrying: [...failing, ...steps],
  };
}

/** The devices are those of the step that is being applied. */
async function procedureProgress(context: RequestContext, view: PlanView): Promise<PlanProgressView> {
  const { plan } = view.plan;
  const run = await readRun(context.store, view);
  if (run === undefined) return { plan, state: view.state, waitingFor: "its first step", devices: [], retrying: [] };
  const procedure = await runStatus(context.store, run);
  const step = presentPlan(run);
  const { devices, retrying } =
    step?.state === PlanState.applying
      ? await progressOf(context, step)
      : { devices: [], retrying: await context.temporal.retrying(workflowId.runProcedure(plan)) };
  return { plan, state: view.state, waitingFor: procedure.activity, devices, retrying, procedure };
}

/** For a workflow that does not reply in time, as after a restart. */
function storedWait({ state, plan }: PlanView): Pick<PlanProgress, "waitingFor"> {
  return {
    waitingFor: state === PlanState.waiting ? approvalWaitText(plan.digest) : "a workflow worker to report progress",
  };
}

/** The progress of a running plan in one line. */
export function progressText(progress: PlanProgressView): string | undefined {
  const { devices, retrying, waitingFor, counts, procedure } = progress;
  if (procedure !== undefined) return waitingFor;
  if (counts !== undefined)
    return waitingFor === undefined ? countsText(counts) : `${waitingFor} (${countsText(counts)})`;
  const active = devices.filter(({ phase }) => phase !== "done" && phase !== "waiting");
  if (active.length === 0) return waitingFor;
  const [trouble] = retrying;
  if (trouble !== undefined) return `${trouble.step}: ${trouble.message}`;
  return namesText(active.map(({ name, phase }) => `${name} ${phase}`));
}
