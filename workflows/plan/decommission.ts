/** Applies a decommissioning plan. It has no transaction and no device outcomes, because no device is contacted. */
import { workflowInfo } from "@temporalio/workflow";
import { PlanState } from "../../contract/plan-state.ts";
import { graph } from "../activity-proxies.ts";
import { withLocks } from "../with-locks.ts";
import type { MadePlan } from "./make-plan.ts";
import { type PlanRun, enter, isCancelRequested } from "./plan-run.ts";

/** The device locks make it wait for a running transaction. */
export async function decommission(run: PlanRun, made: MadePlan, devices: readonly string[]): Promise<void> {
  // It can be cancelled until it has the locks.
  run.unstarted = 1;
  await enter(run, PlanState.applying);
  const { plan } = run.input;
  const keys = [...devices.map((device) => `device/${device}`), ...made.keys];
  const request = {
    request: plan,
    keys,
    body: made.body,
    workflowId: workflowInfo().workflowId,
    transaction: undefined,
    plan,
  };
  const verdict = await withLocks(request, async () => {
    run.unstarted = 0;
    return isCancelRequested(run) ? undefined : await graph.decommissionDevices({ plan });
  });
  if (verdict?.kind === "applied") run.revision = verdict.revision;
  else if (verdict !== undefined) {
    run.reason = verdict.reason;
    run.causes = verdict.causes;
  }
  await enter(run, verdict?.kind ?? PlanState.cancelled);
}
