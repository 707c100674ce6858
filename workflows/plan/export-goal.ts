/** Plans for hosts: one goal file against another. The host fetches what was approved; nobody writes to it. */
import { workflowInfo } from "@temporalio/workflow";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanSource } from "../../contract/workflows.ts";
import { graph } from "../activity-proxies.ts";
import type { MadePlan } from "./make-plan.ts";
import { type PlanRun, enter } from "./plan-run.ts";
import { withLocks } from "../with-locks.ts";

type HostSource = Extract<PlanSource, { readonly kind: "host" }>;

export async function makeHostPlan(run: PlanRun, { host, goal }: HostSource): Promise<MadePlan> {
  const { plan, actor, options, follows } = run.input;
  const stored = await graph.storeHostPlan({ plan, actor, host, goal, follows: follows?.plan, window: options.window });
  run.stored = stored;
  run.approvals = stored.approvals;
  return { stored, devices: [], unreachable: [], body: undefined, keys: [] };
}

/** Of two plans made from the same revision, the second to be exported is stale. */
export async function exportGoal(run: PlanRun, { host }: HostSource): Promise<void> {
  await enter(run, PlanState.applying);
  const { plan } = run.input;
  const { workflowId } = workflowInfo();
  const request = { request: plan, keys: [`host/${host}`], workflowId, transaction: undefined };
  const verdict = await withLocks(request, () => graph.exportHostGoal({ plan }));
  if (verdict.kind === "stale") run.reason = verdict.reason;
  await enter(run, verdict.kind === "stale" ? PlanState.stale : PlanState.applied);
}
