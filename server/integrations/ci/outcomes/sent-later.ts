/**
 * Finds the later plans that sent the change of a plan which was superseded or partial. Each changed node must be
 * among the operations of a plan that its device applied:
 *
 *     p-1 aborted   r1 mtu 9000, r2 mtu 9000
 *     p-2 applied   r1 mtu 9000, r2 mtu 9000, r2 description "x"   ->   sent by p-2
 *     p-2 partial   the same, and r2 is down                       ->   not sent yet
 *     p-2 applied   r1 mtu 9000, r2 mtu 4000                       ->   not sent
 */
import { PlanState } from "../../../../contract/plan-state.ts";
import { isAfter, openedAt } from "../../../../graph/plans/plan-view.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { NodeChange } from "../../../../plan/approval/node-changes.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import { instancesEqual } from "../../../../services/ownership/instance-differences.ts";
import { supersededText } from "../../../delivery/commits/superseded.ts";
import { changesOn } from "../../../delivery/plans/holds/planned-changes.ts";
import { type ChangesByDevice, sentSince } from "../../../delivery/plans/holds/unsent-changes.ts";
import { type PlanParts, planScope } from "../../../base/stored/plan-scope.ts";
import { appliedDevices, planParts, revisionBody, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { devicesLacking, devicesLackingChange } from "../../../inventory/transactions/unfinished-plans.ts";
import { unappliedJobs } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { isOpen } from "../../../../plan/lifecycle/change.ts";

export interface SentLater {
  /** Oldest first. Undefined unless they have sent the whole change. */
  readonly sentBy?: readonly string[] | undefined;
  /** A later plan may still send it. */
  readonly isExpected?: boolean;
}

/** `view` is the newest plan of a merged commit. */
export async function sentLater(context: CiContext, job: CiJob, view: PlanView): Promise<SentLater> {
  const { store } = context;
  if (view.plan.isProcedure) return {};
  const isEnded =
    view.state === PlanState.partial
      ? (await devicesLacking(store, view))?.length === 0
      : !isOpen(view) && supersededText(store, view) !== undefined;
  const parts = isEnded ? await unlessPruned(planParts(store, view.plan)) : undefined;
  if (parts === undefined) return {};
  // Asked first, so that a plan which ends meanwhile is not missed.
  const isExpected = await mayBeSent(context, job, parts);
  const sentBy = await unlessPruned(senders(context, view, parts));
  return sentBy === undefined ? { isExpected } : { sentBy };
}

async function mayBeSent(context: CiContext, job: CiJob, parts: PlanParts): Promise<boolean> {
  const { store } = context;
  if (unappliedJobs(context, job.directory).some(({ id }) => id === job.id)) return true;
  const devices = planScope(parts).map(({ device }) => device);
  if ((await devicesLackingChange(store, devices)).size > 0) return true;
  return (await store.plans([PlanState.applying])).length > 0;
}

async function senders(context: CiContext, view: PlanView, parts: PlanParts): Promise<readonly string[] | undefined> {
  const changes = await unsentChanges(context, view, parts);
  if (changes.size === 0) return documentSender(context, view, parts.body);
  const sent = await sentSince(context, openedAt(view), changes);
  return sent.unsent.size === 0 ? sent.senders : undefined;
}

async function unsentChanges(context: CiContext, { plan }: PlanView, parts: PlanParts): Promise<ChangesByDevice> {
  const applied = await appliedDevices(context.store, plan.plan);
  const unsent = new Map<string, readonly NodeChange[]>();
  for (const { device } of planScope(parts)) {
    const changes = applied.has(device) ? [] : await changesOn(context, parts, device);
    if (changes.length > 0) unsent.set(device, changes);
  }
  return unsent;
}

/** For a change that needs no operation, such as a new calendar: the applied plan that stored the same documents. */
async function documentSender(
  { store }: CiContext,
  view: PlanView,
  own: RevisionBody | undefined,
): Promise<readonly string[] | undefined> {
  if (own === undefined || own.services.length + own.definitions.length === 0) return undefined;
  const opened = openedAt(view);
  const later = (await store.planIndex()).changedAfter(opened).filter((each) => isAfter(openedAt(each), opened));
  for (const { plan, state } of later) {
    if (state !== PlanState.applied || plan.direction === "accept") continue;
    const body = await revisionBody(store, plan.body);
    if (body !== undefined && hasDocuments(body, own)) return [plan.plan];
  }
  return undefined;
}

function hasDocuments(later: RevisionBody, own: RevisionBody): boolean {
  const definitions = new Map(later.definitions.map(({ name, document }) => [name, document]));
  if (own.definitions.some(({ name, document }) => definitions.get(name) !== document)) return false;
  const services = new Map(later.services.map((write) => [write.name, write]));
  return own.services.every((write) => {
    const other = services.get(write.name);
    return write.kind === "put" && other?.kind === "put" ? instancesEqual(other, write) : write.kind === other?.kind;
  });
}
