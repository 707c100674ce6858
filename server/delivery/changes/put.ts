/** Makes the proposal of a put, a refresh, a pull request or a sync. Writes only documents. */
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { guardedPut } from "../../../services/put/guarded-put.ts";
import type { ProposedPut } from "../../../services/put/put.ts";
import { type CompileContext, type CompiledSubmission, orRefuse } from "../../inventory/compile-context.ts";
import { storeOwnDocuments } from "../../intent/changes/put-definitions.ts";
import { refuseLostEdits } from "./newer-puts/lost-edits.ts";
import { type PutDocuments, readDocuments } from "./put-documents.ts";
import { putNotes } from "./put-notes.ts";
import { type PutTerms, presentState } from "./put-state.ts";
import { putWarnings } from "./put-warnings.ts";
import { unfiledPut } from "./unfiled-put.ts";

/** The scope and the guards follow in `proposals.ts`, as for every change. */
export async function compilePut(
  context: CompileContext,
  submission: SubmissionDocument,
  terms: PutTerms = {},
): Promise<CompiledSubmission> {
  const documents = await readDocuments(context, submission, terms);
  const request = { ...documents, unread: new Set(terms.unread?.map(({ device }) => device)) };
  const present = presentState(context, documents, terms);
  const proposed = submission.isUnfiled
    ? await unfiledPut(request, present)
    : orRefuse(await guardedPut(request, present));
  refuseLostEdits(submission, documents.newer.lost, proposed.proposal.explanations);
  return finishPut(documents, proposed);
}

export async function finishPut(
  documents: PutDocuments,
  { compiled, state, proposal }: ProposedPut,
): Promise<CompiledSubmission> {
  await storeOwnDocuments(documents.store, documents.instances, documents.stored);
  const warnings = putWarnings(compiled, documents.records);
  return { state, proposal, warnings, terms: await putNotes(documents, compiled, proposal) };
}
