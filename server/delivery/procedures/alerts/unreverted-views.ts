/** Unreverted changes in `tenure status` and in the metrics. */
import { Gauge, type Registry } from "prom-client";
import type { NextCommand } from "../../../../contract/api/plans/views.ts";
import type { UnrevertedView } from "../../../../contract/api/system/views.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { stepText } from "../../../../plan/procedure/steps.ts";
import { currentPlan } from "../../plans/follow-ups/current-plan.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { procedureCommands } from "../continue-procedure.ts";
import { progressTime } from "../run/progress.ts";
import { partnerWarning } from "../run/stop.ts";
import { stepsOf, termsOf } from "../../../base/stored/stored-procedure.ts";
import { type Halt, devicesOf, haltsOf, unfinishedRuns } from "./unreverted.ts";
import { isOpen } from "../../../../plan/lifecycle/change.ts";

export async function unrevertedViews(context: RequestContext): Promise<readonly UnrevertedView[]> {
  const views: UnrevertedView[] = [];
  for (const halt of await haltsOf(context, await unfinishedRuns(context)))
    if (halt.changes.length > 0) views.push(...(await viewsOf(context.store, halt)));
  return views;
}

async function viewsOf(store: GraphStore, { run, reason, changes }: Halt): Promise<readonly UnrevertedView[]> {
  const procedure = run.view.plan.plan;
  const since = reason === "stopped" ? undefined : await progressTime(store, procedure);
  const halt = { procedure, reason, since: since ?? run.view.latest.time, next: await commandsOf(store, run.view) };
  const warning = partnerWarning(run);
  const views: UnrevertedView[] = [];
  for (const { view, devices } of changes) {
    const step = (await unlessPruned(stepName(store, view))) ?? "a step";
    for (const device of devices)
      views.push({ device, step, plan: view.plan.plan, ...halt, ...(warning && { warning }) });
  }
  return views;
}

/** A procedure has none of its own while a later plan for its steps is open. */
async function commandsOf(store: GraphStore, view: PlanView): Promise<readonly NextCommand[]> {
  const commands = (await unlessPruned(procedureCommands(store, view))) ?? [];
  if (commands.length > 0) return commands;
  const index = await store.planIndex();
  const plan = currentPlan(index, index.descendants(view.plan.plan).filter(isOpen)) ?? view;
  return [{ purpose: "review the plan", command: `tenure plan show ${plan.plan.plan}` }];
}

/** As in the procedure that made the change, which may be an earlier one. */
async function stepName(store: GraphStore, { plan: { step: link } }: PlanView): Promise<string | undefined> {
  const procedure = link && (await store.plan(link.procedure));
  const step = link && procedure && stepsOf(await termsOf(store, procedure.plan), link.round)[link.index];
  return link && step && stepText(link.index, step);
}

export function addUnrevertedMetric(metrics: Registry, context: RequestContext): void {
  new Gauge({
    name: "tenure_devices_unreverted",
    help: "Devices on which a halted procedure has left a temporary change, such as a drain.",
    registers: [metrics],
    async collect() {
      if (!context.store.graph.isAvailable()) this.remove();
      else this.set(new Set((await haltsOf(context, await unfinishedRuns(context))).flatMap(devicesOf)).size);
    },
  });
}
