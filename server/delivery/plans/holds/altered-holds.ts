/** A commit that corrects a held one may share no operation with it. It still needs a window of its own, or a lift. */
import { type PutCommit, commitText } from "../../../../contract/commit.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Condition } from "../../../../plan/approval/approval-window.ts";
import type { Reason } from "../../../../plan/review/reason.ts";
import { documentLabel } from "../../../../plan/review/services/document-label.ts";
import type { CacheContext } from "../../../base/caches.ts";
import { descendsFrom } from "../../../base/stored/origins.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import type { ZoneContext } from "../../../inventory/server-context.ts";
import { proposalFootprint } from "../../commits/separate/footprint.ts";
import { isOutstanding } from "../../commits/separate/separate-commits.ts";
import { type Hold, approvedHold, holdText, isHandedOn, isReleased, takesOver, unmetHolds } from "./holds.ts";

export async function alteredByPlan(
  context: CacheContext & ZoneContext,
  hold: Hold,
  { plan }: PlanView,
): Promise<Reason | undefined> {
  const later = (await planSubject(context, plan)).commit;
  const held = later && (await mergedCommit(context, hold));
  if (later === undefined || held === undefined || !(await descendsFrom(context.store, later, held))) return undefined;
  return alteredByProposal(context, hold, plan.proposal);
}

/** A commit that has no plan yet. */
interface ProposedCommit {
  readonly proposal: string | undefined;
  readonly ancestors: readonly string[];
  /** Its plan will be approved with it. */
  readonly condition: Condition | undefined;
}

/** What `alteredByPlan` will say about the commit's plan. */
export async function alteredByCommit(
  context: CacheContext & ZoneContext,
  { proposal, ancestors, condition }: ProposedCommit,
): Promise<readonly Reason[]> {
  const reasons: Reason[] = [];
  for (const hold of await unmetHolds(context.store)) {
    const held = takesOver(condition, hold) ? undefined : await unlessPruned(mergedCommit(context, hold));
    if (held === undefined || !ancestors.includes(held.link.id)) continue;
    const reason = await unlessPruned(alteredByProposal(context, hold, proposal));
    if (reason !== undefined) reasons.push(reason);
  }
  return reasons;
}

/** The proposal is of a later commit. A pure revert changes none of the held documents, because desired state lacks them. */
async function alteredByProposal(
  context: CacheContext & ZoneContext,
  hold: Hold,
  proposal: string | undefined,
): Promise<Reason | undefined> {
  const { store } = context;
  const { plan, proposal: heldProposal } = hold.view.plan;
  const commit = await mergedCommit(context, hold);
  if (commit === undefined || proposal === undefined || heldProposal === undefined) return undefined;
  if (!(await isOutstanding(store, commit))) return undefined;
  const document = await commonDocument(store, heldProposal, proposal);
  if (document === undefined || (await isRescheduled(store, plan)) || (await isReleased(context, hold)))
    return undefined;
  const remedy = `tenure plan lift ${plan}`;
  return {
    code: "held-change",
    subject: { kind: "plan", name: plan },
    message:
      `plan ${plan} of ${commitText(commit.link)} was approved for ${await holdText(context, hold)}, ` +
      `and this change alters its ${document}. Give this change a window too. To send it now, run: ${remedy}`,
    remedy,
  };
}

/** Undefined unless the held plan puts a directory of the branch. */
async function mergedCommit(context: CacheContext, { view }: Hold): Promise<PutCommit | undefined> {
  const { commit } = await planSubject(context, view.plan);
  return commit === undefined || commit.unmerged === true || commit.origins.length === 0 ? undefined : commit;
}

async function commonDocument(store: GraphStore, first: string, second: string): Promise<string | undefined> {
  const held = await proposalFootprint(store, first);
  const later = await proposalFootprint(store, second);
  const service = held.services.find((name) => later.services.includes(name));
  if (service !== undefined) return `service ${service}`;
  const definition = held.definitions.find((name) => later.definitions.includes(name));
  return definition && documentLabel(definition);
}

/** Whether a plan that superseded this one was approved with a condition. That hold then protects the change. */
async function isRescheduled(store: GraphStore, plan: string): Promise<boolean> {
  const by = store.superseded.table.find((each) => each.plan === plan)?.by;
  const next = by === undefined ? undefined : await store.plan(by);
  if (next === undefined) return false;
  if ((await approvedHold(store, next))?.condition !== undefined) return true;
  return (await isHandedOn(store, next)) || isRescheduled(store, next.plan.plan);
}
