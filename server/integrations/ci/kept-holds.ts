/** A merge that cannot be planned may still revert a held change. Its documents show whether it does. */
import type { CiApplyRequest } from "../../../contract/api/ci/requests.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { decryptedSubmission } from "../../base/stored/stored-submission.ts";
import { unmetHolds } from "../../delivery/plans/holds/holds.ts";
import { planParts } from "../../base/stored/stored-plan.ts";
import {
  type DocumentDigests,
  documentDigests,
  keepsDocuments,
} from "../../delivery/commits/separate/document-digests.ts";
import { heldIn } from "./branch-history.ts";
import type { CiContext } from "./ci-context.ts";
import { isUndecided } from "../../../plan/lifecycle/change.ts";

/** The plans of holds and missed commits whose changed documents are the same in this content. Undefined if there is none. */
export async function keptHolds(
  context: CiContext,
  { directory, content }: CiApplyRequest,
): Promise<string[] | undefined> {
  const holds = [
    ...(await unmetHolds(context.store)).filter(({ view }) => isUndecided(view)),
    ...(await heldIn(context, directory)).filter(({ isMissed }) => isMissed),
  ];
  if (holds.length === 0 || "problem" in content) return undefined;
  const later = await documentDigests(content.files);
  const kept: string[] = [];
  for (const { view } of holds) if (await isKept(context, view.plan, later)) kept.push(view.plan.plan);
  return kept.length === 0 ? undefined : kept;
}

async function isKept({ store }: CiContext, plan: PlanRecord, later: DocumentDigests): Promise<boolean> {
  const { submission, body } = (await planParts(store, plan)) ?? {};
  if (submission?.kind !== "put" || submission.commit === undefined || body === undefined) return false;
  const earlier = await documentDigests((await decryptedSubmission(store, submission.document)).files);
  return keepsDocuments(earlier, later, {
    services: body.services.map(({ name }) => name),
    definitions: body.definitions.map(({ name }) => name),
  });
}
