/** The rules by which the server finds a plan stale, the guards among them. Preflight and `staleBecause` both apply them. */
import type { ProposalDocument } from "../../../../contract/documents.ts";
import { entriesFor, sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { basisReasons } from "../../../../services/ownership/basis.ts";
import { type GoalContext, changedWrite, hasChangedGoal } from "./changed-goals.ts";
import { staleBecause, deviceStaleBecause, voidBecause } from "../guards.ts";
import { planCommit } from "../../../base/stored/stored-plan.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { type Reason, deviceReason, withCommand } from "../../../../plan/review/reason.ts";
import { presentBody } from "../../../inventory/dialects/present-body.ts";
import { sectionsInUse } from "../../../inventory/dialects/present-section.ts";
import { openedAt } from "../../../../graph/plans/plan-view.ts";

export interface StaleCause {
  readonly reason: Reason;
  /** The id of the device, if the rest of the plan is not affected. */
  readonly device?: string;
}

export type Reasons = Promise<readonly Reason[]>;

interface StaleQuestion {
  readonly view: PlanView;
  readonly sections: readonly { readonly device: string; readonly section: string }[];
  /** The revision body, if it is still to be committed. */
  readonly body: string | undefined;
  /** Absent: all devices of the plan. */
  readonly devices?: readonly string[];
  /** Compares a stored read with the section. Preflight has a device worker compare a fresh one instead. */
  readonly checkRead?: (section: string) => Reasons;
  /** May reuse a result while the desired state of the device, or without a device all desired state, is unchanged. */
  readonly reuse?: (device: string | undefined, compute: () => Reasons, otherInputs?: string) => Reasons;
}

/** Lazy, so that a caller who needs only the first causes does not pay for the rest. */
export async function* staleCauses(context: GoalContext, question: StaleQuestion): AsyncGenerator<StaleCause> {
  const { store } = context;
  const { view, sections, body, checkRead } = question;
  const reuse = question.reuse ?? ((_, compute) => compute());
  const { devices = sections.map(({ device }) => device) } = question;
  const { plan } = view.plan;
  const causes = (reasons: readonly Reason[], device?: string): readonly StaleCause[] =>
    reasons.map((reason) => ({ reason: withRefresh(reason, plan), ...(device !== undefined && { device }) }));
  const pending = body === undefined ? undefined : await presentBody(context, body);
  const anyDevice = devices[0] ?? sections[0]?.device;
  const voided = await voidBecause(context, { opened: openedAt(view), body: pending, anyDevice });
  yield* causes(voided);
  if (voided.length > 0) return;
  const change = body ?? (await assertedBody(context, view.plan));
  // A body that is committed needs its whole basis, whichever devices the transaction covers.
  const only = body === undefined && question.devices?.length !== 0 ? question.devices : undefined;
  const changed = change === undefined ? [] : await reuse(undefined, () => changedBasis(context, change, only));
  const commit = pending && (await planCommit(store, view.plan));
  // A body cannot be judged against a state that it no longer fits.
  const asked = changed.length > 0 ? { commit } : { commit, body: pending, plan: { record: view.plan, devices } };
  yield* causes(await staleBecause(context, asked, question.reuse && ((ask, key) => reuse(undefined, ask, key))));
  for (const device of devices) {
    yield* causes(await deviceStaleBecause(store, device), device);
    for (const { section } of await sectionsInUse(context, entriesFor(sections, [device]))) {
      if (checkRead !== undefined) yield* causes(await checkRead(section), device);
      if (change === undefined)
        yield* causes(await reuse(device, () => changedGoal(context, view.plan, section)), device);
    }
  }
  yield* causes(changed);
}

/** Unless its rule knows better, a reason is about the plan, and a refresh resolves it. */
function withRefresh(reason: Reason, plan: string): Reason {
  const subject = reason.subject ?? { kind: "plan", name: plan };
  return { ...reason, subject, remedy: reason.remedy ?? `tenure plan refresh ${plan}` };
}

/** The body of a change that only the devices lack. It is never committed, but holds only while its basis does. */
async function assertedBody({ read }: GoalContext, plan: PlanRecord): Promise<string | undefined> {
  if (plan.direction !== "change" || plan.proposal === undefined || plan.body !== undefined) return undefined;
  if (plan.lateDevice !== undefined) return undefined;
  return (await sharedDocument<ProposalDocument>(read, plan.proposal)).body;
}

/** The basis of a revision body is the desired state that it was computed from. */
async function changedBasis(context: GoalContext, body: string, only: readonly string[] | undefined): Reasons {
  const { basis: whole } = await presentBody(context, body);
  const basis = only === undefined ? whole : { ...whole, devices: entriesFor(whole.devices, only) };
  const state = await context.store.desiredState({
    devices: basis.devices.map((each) => each.device),
    services: basis.pools === undefined ? basis.services.map((each) => each.name) : "all",
  });
  return basisReasons(state, basis);
}

/**
 * An enforcing plan was approved for its whole goal, so any change counts. For a plan whose revision is already
 * committed, only a change at a path that it writes counts.
 */
async function changedGoal(context: GoalContext, { direction }: PlanRecord, digest: string): Reasons {
  const section = await storedSection(context.store, digest);
  const name = (await context.store.device(section.device))?.name ?? section.name;
  const changed = `the desired configuration of ${name} changed`;
  if (direction === "enforce")
    return (await hasChangedGoal(context, section)) ? [deviceReason("desired-changed", name, changed)] : [];
  const path = await changedWrite(context, section);
  if (path === undefined) return [];
  const conflict = deviceReason("desired-conflict", name, `${changed} at ${path}. Nothing was sent`);
  return [withCommand(conflict, `tenure plan create --device ${name}`)];
}
