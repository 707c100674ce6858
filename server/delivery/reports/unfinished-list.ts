/** `tenure changes` without a period. */
import type { UnfinishedQuery } from "../../../contract/api/reports/requests.ts";
import type { UnfinishedChange } from "../../../contract/api/reports/views.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { CHANGE_STATUSES, type ChangeStatus } from "../../../plan/lifecycle/status.ts";
import type { ProcedureStatus } from "../../../plan/procedure/procedure-status.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planCredit } from "../../base/stored/plan-credit.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { appliedDevices, planWindow, unlessPruned } from "../../base/stored/stored-plan.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { findPlan } from "../plans/find-plan.ts";
import { changeReader, changeSummary } from "../plans/lifecycle/change-views.ts";
import type { ObservedChange } from "../plans/lifecycle/situation.ts";
import { unfinishedChanges } from "../plans/lifecycle/unfinished-changes.ts";
import { waitsFor } from "../plans/plan-views.ts";
import { procedureStatus } from "../procedures/procedure-status.ts";

/** By status, and then oldest first. */
export async function listUnfinished(
  context: RequestContext,
  { selector }: UnfinishedQuery,
): Promise<readonly UnfinishedChange[]> {
  const selected = selector === undefined ? undefined : await findDevices(context.store, [selector]);
  const names = selected && new Set(selected.map(({ name }) => name));
  const observed = await unfinishedChanges(context, changeReader(context));
  const all = await inGroups(observed, (each) => listedChange(context, each));
  const wanted = all.filter(({ devices }) => names === undefined || devices.some((name) => names.has(name)));
  return CHANGE_STATUSES.flatMap((status) => wanted.filter((each) => each.status === status));
}

async function listedChange(context: RequestContext, observed: ObservedChange): Promise<UnfinishedChange> {
  const summary = changeSummary(observed);
  const view = await findPlan(context.store, summary.plan);
  const { title, comment, author, plannedAgainBy, agent, approvers } = await planCredit(context, view.plan);
  const { devices } = await planSubject(context, view.plan);
  const isStale = (observed.situation.staleness?.get(summary.plan) ?? []).length > 0;
  const detail = isStale ? summary.reason : await detailOf(context, view, summary);
  const opened = new Date(observed.change.plans[0].opened).toISOString();
  return { ...summary, title, ticket: comment, author, plannedAgainBy, agent, approvers, devices, opened, detail };
}

async function detailOf(
  context: RequestContext,
  view: PlanView,
  { status, reason }: ChangeStatus,
): Promise<string | undefined> {
  if (status === "applying") return progressText(context, view);
  if (status === "needs-approval") return reason ?? waitText(context, view);
  if (status !== "scheduled" || (await isStartedManually(context.store, view))) return reason;
  // Only this knows the calendars.
  return (await waitText(context, view)) ?? reason;
}

async function isStartedManually(store: GraphStore, { plan }: PlanView): Promise<boolean> {
  return (await planWindow(store, plan.plan)).start === "manual";
}

async function waitText(context: RequestContext, view: PlanView): Promise<string | undefined> {
  const awaited = await waitsFor(context, view);
  return awaited && `waits for ${awaited}`;
}

async function progressText(context: RequestContext, view: PlanView): Promise<string | undefined> {
  const procedure = await unlessPruned(procedureStatus(context.store, view));
  if (procedure !== undefined) return stepProgress(procedure);
  const { devices } = await planSubject(context, view.plan);
  const { size } = await appliedDevices(context.store, view.plan.plan);
  return `applied on ${String(size)} of ${counted(devices.length, "device")}`;
}

/** Such as `step 2 of 4 (mtu) on spine1`. */
function stepProgress({ steps, device, isGoingBack, activity }: ProcedureStatus): string | undefined {
  const step = steps.find(({ state }) => state === "running");
  if (step === undefined || isGoingBack) return activity;
  const place = device === undefined ? "" : ` on ${device}`;
  return `step ${String(step.number)} of ${String(steps.length)} (${step.label})${place}`;
}
