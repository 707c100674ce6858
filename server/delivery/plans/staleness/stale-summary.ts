/** Names the plans and revisions that made a plan stale. */
import { PlanState, FINAL_PLAN_STATES } from "../../../../contract/plan-state.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { isStoreError } from "../../../../graph/store-error.ts";
import { type LaterChange, reasonsByCause, staleReasonOf } from "../../../../plan/review/brief/stale-reasons.ts";
import { deviceNames } from "../../../inventory/devices/device-views.ts";
import { entriesFor } from "../../../../graph/documents/shared-documents.ts";
import { readHeader, readSection } from "../../../base/stored/plan-document.ts";
import { planContents, unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { PlanDetail } from "../../../../contract/api/plans/views.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { groupBy } from "../../../../model/grouped.ts";
import { stateReasons } from "../plan-views.ts";
import { type Moment, changedAt, inCreationOrder, isAfter, openedAt } from "../../../../graph/plans/plan-view.ts";
import { isOpen } from "../../../../plan/lifecycle/change.ts";

/** Undefined unless the plan is stale, or ended stale for some of its devices. */
export async function staleSummary(
  store: GraphStore,
  view: PlanView,
  { staleReasons, outcomes }: Pick<PlanDetail, "staleReasons" | "outcomes">,
): Promise<readonly string[] | undefined> {
  if (!FINAL_PLAN_STATES.has(view.state))
    return staleReasons && reasonsByCause(staleReasons, await laterChanges(store, view));
  const ofDevices = outcomes.flatMap((outcome) => staleReasonOf(outcome) ?? []);
  if (view.state !== PlanState.stale && ofDevices.length === 0) return undefined;
  const ofPlan = stateReasons(view) ?? [];
  const stated = new Set(ofPlan.map(identity));
  const further = groupBy(ofDevices, identity).flatMap(([first]) => (stated.has(identity(first)) ? [] : first));
  return reasonsByCause([...ofPlan, ...further], await laterChanges(store, view));
}

function identity({ code, subject }: Reason): string {
  return `${code} ${subject?.name ?? ""}`;
}

async function laterChanges(store: GraphStore, view: PlanView): Promise<readonly LaterChange[]> {
  const { sections } = await readHeader(store, view.plan.digest);
  const names = await deviceNames(store);
  const changes = new Map<string, LaterChange>();
  const add = (label: string, ids: readonly string[], isSent: boolean): void => {
    const devices = ids.flatMap((id) => names.get(id) ?? []).filter((name) => Object.hasOwn(sections, name));
    if (devices.length > 0) changes.set(label, { label, devices, isSent });
  };
  const from = await keptRevisionAt(store, openedAt(view));
  const to = isOpen(view) ? await store.currentRevision() : await keptRevisionAt(store, changedAt(view));
  for (const made of [...(await store.revisions({ from, to }))].reverse()) {
    const { revision, cause, actor, devices } = made;
    if ("plan" in cause && cause.plan === view.plan.plan) continue;
    const label = "plan" in cause ? `plan ${cause.plan}` : `revision ${revision} (${cause.kind} by ${actor})`;
    if (isMeanwhile(view, made)) add(label, devices, false);
  }
  for (const { plan, devices } of await appliedMeanwhile(store, view))
    if (plan !== view.plan.plan) add(`plan ${plan}`, devices, true);
  return [...changes.values()];
}

/** The newest revision at that moment, or the oldest that is not pruned. */
async function keptRevisionAt(store: GraphStore, moment: Moment): Promise<number> {
  try {
    return await store.revisionBefore(moment);
  } catch (error) {
    if (!isStoreError(error, "pruned")) throw error;
    return (await store.prunedAt())?.revision ?? 0;
  }
}

/** The plans that wrote to devices while this one was open, with the ids of those devices. */
export async function appliedMeanwhile(
  store: GraphStore,
  view: PlanView,
): Promise<readonly { readonly plan: string; readonly devices: readonly string[] }[]> {
  const applied = [];
  const index = await store.planIndex();
  const active = [...index.changedAfter(openedAt(view)), ...index.classes.of([PlanState.applying])];
  for (const other of inCreationOrder(active)) {
    if (!isBeforeEnd(view, openedAt(other))) break;
    const { plan } = other;
    if (plan.operations === 0) continue;
    const devices = (await store.outcomes(plan.plan))
      .filter((each) => each.outcome.kind === "applied" && isMeanwhile(view, each))
      .map(({ device }) => device);
    applied.push({ plan: plan.plan, devices });
  }
  return applied;
}

/** The plans that wrote to a device after a place in the journal. */
export async function appliedSince(store: GraphStore, device: string, since: Moment): Promise<readonly string[]> {
  const index = await store.planIndex();
  const plans: string[] = [];
  for (const { plan } of inCreationOrder([...index.changedAfter(since), ...index.classes.of([PlanState.applying])])) {
    if (plan.operations === 0) continue;
    const outcomes = await store.outcomes(plan.plan);
    const applied = outcomes.find((each) => each.device === device && each.outcome.kind === "applied");
    if (applied === undefined || !isAfter(applied, since)) continue;
    if (await unlessPruned(hasOperations(store, plan, device))) plans.push(plan.plan);
  }
  return plans;
}

/** A device that the plan only read is `applied` too. */
async function hasOperations(store: GraphStore, plan: PlanView["plan"], device: string): Promise<boolean> {
  const [entry] = entriesFor((await planContents(store, plan)).sections, [device]);
  return entry !== undefined && (await readSection(store, entry.section)).operations.length > 0;
}

/** Why a running configuration differs from an earlier read. `plans` wrote to the device meanwhile. */
export function changedDeviceReason(name: string, plans: readonly string[]): Reason {
  if (plans.length === 0) return deviceReason("changed-out-of-band", name, `${name} was changed out of band`);
  const writers = namesText(plans.map((plan) => `plan ${plan}`));
  return deviceReason("running-changed", name, `${name} was changed by ${writers}`);
}

function isMeanwhile(view: PlanView, moment: Moment): boolean {
  return isAfter(moment, openedAt(view)) && isBeforeEnd(view, moment);
}

function isBeforeEnd(view: PlanView, moment: Moment): boolean {
  return isOpen(view) || isAfter(changedAt(view), moment);
}
