/** What is already known to stop the apply of an open plan or a preview. No device is contacted. */
import type { ProposalDocument } from "../../../contract/documents.ts";
import type { PlannedWrites } from "../transactions/paused-writes.ts";
import { blockedBy, deviceStaleBecause } from "./guards.ts";
import { sectionFacts } from "../../base/stored/plan-document.ts";
import { type DeviceInScope, type PlanParts, desiredChanges, planScope } from "../../base/stored/plan-scope.ts";
import { revisionBody } from "../../base/stored/stored-plan.ts";
import { type Reason, fewReasons } from "../../../plan/review/reason.ts";
import type { PendingWrites } from "./pending-change.ts";
import type { GoalContext } from "./staleness/changed-goals.ts";
import { isLostDocument, isStoreError } from "../../../graph/store-error.ts";
import { UnknownProfileError } from "../../base/profile-of.ts";
import { errorAnswer } from "../../base/request-error.ts";
import { sectionsInUse } from "../../inventory/dialects/present-section.ts";
import { UntranslatableError } from "../../inventory/dialects/translate.ts";

type Parts = PlanParts & Pick<PendingWrites, "plan" | "options">;

/** Preflight does not ask about a device that the plan never contacts, such as one of a renamed service. */
function contacted(parts: PlanParts): readonly DeviceInScope[] {
  const unread = new Set(parts.unreachable?.map(({ device }) => device));
  return planScope(parts).filter(({ device, section }) => section !== undefined || unread.has(device));
}

/** `kind` is that of the submission. On a device that was not read, the change of desired state stands for the operations. */
export async function knownBlockers(context: GoalContext, parts: Parts, kind?: string): Promise<readonly Reason[]> {
  const scope = contacted(parts);
  const services =
    kind === "put" || kind === "remove" ? new Set(parts.body?.services.map(({ name }) => name)) : undefined;
  const writes: PlannedWrites[] = [];
  for (const each of scope) {
    const { device, section } = each;
    if (section === undefined) {
      const changes = await desiredChanges(context, each);
      if (changes.length > 0) writes.push({ device, changes, desired: each.writes, services });
    } else if ((await sectionFacts(context, section)).operations > 0)
      writes.push(...(await sectionsInUse(context, [{ device, section }])));
  }
  return blockedBy(context, {
    plan: parts.plan,
    options: parts.options,
    devices: scope.map(({ device }) => device),
    writes,
  });
}

export async function proposalBlockers(context: GoalContext, digest: string): Promise<readonly Reason[]> {
  const { kind, wishes, body } = JSON.parse(await context.store.documents.getText(digest)) as ProposalDocument;
  return previewBlockers(
    context,
    { sections: [], unreachable: wishes, body: await revisionBody(context.store, body) },
    kind,
  );
}

/** Adds what an open plan shows as the staleness of a device, such as a failed import. */
export async function previewBlockers(context: GoalContext, parts: Parts, kind?: string): Promise<readonly Reason[]> {
  const reasons = [...(await knownBlockers(context, parts, kind))];
  for (const { device } of contacted(parts)) reasons.push(...(await deviceStaleBecause(context.store, device)));
  return fewReasons(reasons);
}

/** For `catch`. A damaged document or a missing profile must neither hide a plan nor count as "no objection". */
export function notChecked(error: unknown): readonly Reason[] {
  const isDamage = isLostDocument(error) || (isStoreError(error) && error.code.startsWith("document-"));
  const isOfProfile = error instanceof UnknownProfileError || error instanceof UntranslatableError;
  if (!(error instanceof Error) || !(isDamage || isOfProfile)) throw error;
  const remedy = errorAnswer(error)?.body.remedy ?? "tenure admin check";
  return [{ code: "not-checked", message: `cannot check whether the change may be applied: ${error.message}`, remedy }];
}
