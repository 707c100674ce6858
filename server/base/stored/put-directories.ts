import type { ProposalDocument } from "../../../contract/documents.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { PutDirectories } from "../../../plan/documents/difference.ts";
import type { PlanHeader } from "../../../plan/documents/plan-document.ts";
import { unlessPruned } from "./stored-plan.ts";

/** The proposal is read only for a plan that lists something as not corrected. */
export async function putDirectories(
  { documents }: GraphStore,
  { proposal, notCorrected }: Pick<PlanHeader, "proposal" | "notCorrected">,
): Promise<PutDirectories> {
  if (proposal === undefined || notCorrected === undefined) return {};
  const stored = await unlessPruned(sharedDocument<ProposalDocument>((each) => documents.getText(each), proposal));
  return { directories: stored?.directories };
}
