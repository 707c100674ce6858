/** A rejection does not change the files, so a later put has the rejected change again. Its approvers are warned. */
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { pathWords } from "../../../../plan/review/path-words.ts";
import type { CacheKind } from "../../../base/caches.ts";
import { sharedChanges } from "../holds/held-changes.ts";
import { type HoldContext, changesOn } from "../holds/planned-changes.ts";
import { type UnsentChange, firstUnsent } from "../holds/unsent-changes.ts";
import { type PlanParts, planScope } from "../../../base/stored/plan-scope.ts";
import { planSubject } from "../../../base/stored/plan-subject.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { plansBy } from "../../../base/stored/groups/plans-by.ts";
import { REJECTED_BY_SERVICE } from "../../../base/stored/groups/groupings.ts";
import { changedAt, inCreationOrder } from "../../../../graph/plans/plan-view.ts";

/** Of each service. A comparison reads the sections of both plans. */
const COMPARED_REJECTIONS = 20;

const REPEATS: CacheKind<{ readonly change: UnsentChange | undefined }> = {
  name: "rejected-changes",
  bytes: () => 200,
};

export async function rejectedChangeWarnings(
  context: HoldContext,
  plan: PlanRecord,
  parts: PlanParts,
): Promise<readonly string[]> {
  const { caches } = context;
  const { services } = await planSubject(context, plan);
  const warnings: string[] = [];
  const byService = await plansBy(context, REJECTED_BY_SERVICE);
  const recent = services.flatMap((service) => byService.newest(service, COMPARED_REJECTIONS));
  for (const rejected of inCreationOrder(recent)) {
    if (rejected.plan.direction !== "change") continue;
    const { change } = await caches.load(REPEATS, `${plan.plan} ${rejected.plan.plan}`, async () => ({
      change: await unlessPruned(firstRepeated(context, rejected, parts)),
    }));
    if (change !== undefined) warnings.push(await warningText(context, rejected, change));
  }
  return warnings;
}

/** A change that another plan has sent since the rejection does not count. */
async function firstRepeated(
  context: HoldContext,
  view: PlanView,
  parts: PlanParts,
): Promise<UnsentChange | undefined> {
  const devices = planScope(parts).map(({ device }) => device);
  const shared = await sharedChanges(context, view, { devices, changesOn: (id) => changesOn(context, parts, id) });
  return firstUnsent(context, { view, since: changedAt(view) }, shared);
}

async function warningText(
  { store }: HoldContext,
  { plan, latest }: PlanView,
  { device, path }: UnsentChange,
): Promise<string> {
  const name = (await store.device(device))?.name ?? device;
  const comment = latest.comment === undefined ? "" : `: ${JSON.stringify(latest.comment)}`;
  return (
    `this plan repeats a change of plan ${plan.plan} (${name} ${pathWords(path)}), ` +
    `which ${latest.actor ?? "an approver"} rejected${comment}`
  );
}
