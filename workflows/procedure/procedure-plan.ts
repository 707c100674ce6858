/** What `planAndApply` does for a procedure. Children preview and run it; the decisions on it are those of any plan. */
import { ParentClosePolicy, condition, executeChild, startChild } from "@temporalio/workflow";
import type { StoredPlan } from "../../contract/activities/plan.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { type PlanSource, workflowId } from "../../contract/workflows.ts";
import { graph } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { type PlanRun, enterRecorded } from "../plan/plan-run.ts";
import { previewProcedure } from "./preview-procedure.ts";
import { type ProcedureEnd, cancelSignal, runProcedure } from "./run-procedure.ts";

type ProcedureSource = Extract<PlanSource, { readonly kind: "procedure" }>;

export async function makeProcedure(run: PlanRun, source: ProcedureSource): Promise<StoredPlan> {
  const { plan, actor, options, timing, follows } = run.input;
  const procedure = { plan, actor, options, request: source.request };
  const steps = await executeChild(previewProcedure, {
    args: [{ procedure, terms: { actor, timing, scope: source.scope, maxDevices: source.maxDevices } }],
    workflowId: workflowId.previewProcedure(plan),
    parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
    staticSummary: `preview the steps of plan ${plan}`,
  });
  run.stored = await graph.storeProcedure({ ...procedure, steps, follows });
  run.approvals = run.stored.approvals;
  return run.stored;
}

export async function applyProcedure(run: PlanRun, { maxDevices }: ProcedureSource): Promise<void> {
  const { plan, actor, timing, retry } = run.input;
  // Until it has ended, there is always a step that a cancel can prevent.
  run.unstarted = 1;
  run.stored = await graph.openProcedure({ plan, retry, actor: run.startedBy?.actor });
  run.child = workflowId.runProcedure(plan);
  enterRecorded(run, PlanState.applying);
  const end = await awaitEnd(run, { plan, terms: { actor, timing, maxDevices } }).catch(async (error: unknown) => {
    const cancel = `its workflow ended unexpectedly: ${failureText(error).message}`;
    return (await graph.advanceProcedure({ plan, cancel })) as ProcedureEnd;
  });
  run.reason = end.reason;
  enterRecorded(run, end.state);
}

async function awaitEnd(run: PlanRun, input: Parameters<typeof runProcedure>[0]): Promise<ProcedureEnd> {
  const child = await startChild(runProcedure, {
    args: [input],
    workflowId: workflowId.runProcedure(input.plan),
    parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
    staticSummary: `run the steps of plan ${input.plan} (progress: see User Metadata)`,
  });
  void condition(() => run.cancelRequested && run.reason !== undefined)
    .then(() => child.signal(cancelSignal, run.reason))
    .catch(() => undefined);
  return child.result();
}
