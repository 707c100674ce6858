/** An unchanged file does not replace a newer put of its definition, pool, rule or vendor document. An edited one must include it. */
import type { Difference } from "../../../../plan/documents/difference.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import { documentLabel } from "../../../../plan/review/services/document-label.ts";
import type { DefinitionState } from "../../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../../services/documents/document-types.ts";
import { isSubmitted } from "../../../../services/documents/origins.ts";
import { documentsOf } from "../../../../services/instance-details.ts";
import { type DataMap, writtenData } from "../../../../services/pull/data/document-data.ts";
import { repairHint } from "../../../../services/put/put-request.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { refusal } from "../../../inventory/compile-context.ts";
import { revisionFacts } from "../../../intent/history/revision-facts.ts";
import { definitionDigest } from "../../../intent/changes/put-definitions.ts";
import { type Comparison, filesAt, isOwnPut, newerPut } from "./comparison.ts";
import type { FilePlace } from "./file-location.ts";
import { decidingPut } from "./last-files.ts";
import { lacksField, notPulled } from "./lost-edits.ts";
import { newerDefinitionEdits } from "./newer-edits.ts";

/** Undefined if the file's definition is to be put. Refuses an edited file that would undo a field of the newer put. */
export async function newerDefinition(
  comparison: Comparison,
  given: DefinitionDocument,
  stored: DefinitionState,
): Promise<Difference | undefined> {
  const { history, last } = comparison;
  const filed = last.definitions.get(given.name);
  if (filed === undefined || filed.document === stored.document) return undefined;
  const digest = definitionDigest(given);
  if (digest === stored.document) return undefined;
  const decision = await revisionFacts(history, stored.revision);
  // After a revert, the file's definition is stored again and the reverted services are left out.
  if (decision.kind === "revert" || decision.kind === "rollback") return undefined;
  const place = { directory: filed.directory, source: given.position.source };
  if (await isOwnPut(comparison, decision, place)) return undefined;
  if (digest === filed.document)
    return newerPut(given.name, decision, { kind: "definition", file: given.position.source, edits: [] });
  if (comparison.submission.isGuarded !== true || (await cameFrom(comparison, decision, place))) return undefined;
  if (!(await undoesChange(comparison, given, filed.document, stored))) return undefined;
  throw refusal([notPulled(documentLabel(given.name), given.position, decision, remedyFor(comparison, given.name))]);
}

/** For a file that replaces the stored document, whether or not it has a record. */
export async function refuseLostDefinitionEdit(
  comparison: Comparison,
  given: DefinitionDocument,
  stored: DefinitionState,
): Promise<void> {
  const { submission } = comparison;
  if (submission.isGuarded !== true) return;
  const edits = await unlessPruned(newerDefinitionEdits(comparison, definitionDigest(given), stored));
  if (edits === undefined) return;
  for (const { document } of edits.replaced) {
    if (!(await undoesChange(comparison, given, document, stored))) continue;
    const source = "from the output of tenure service export --out NEW_DIR";
    const remedy = `add that change to the file ${source}; to undo it, ${repairHint(submission)}`;
    throw refusal([notPulled(documentLabel(given.name), given.position, edits.decision, remedy)]);
  }
}

/** `earlier` is the digest of a version from which the file may derive. */
async function undoesChange(
  comparison: Comparison,
  given: DefinitionDocument,
  earlier: string,
  stored: DefinitionState,
): Promise<boolean> {
  const base = await unlessPruned(storedData(comparison, earlier));
  const desired = await storedData(comparison, stored.document);
  return lacksField({ base, file: writtenData(JSON.stringify(given.json)), desired });
}

/** Whether the revision put this file alone. Its author may take that edit back, but a commit from another checkout may not. */
async function cameFrom({ history, commit }: Comparison, decision: RevisionFacts, place: FilePlace): Promise<boolean> {
  const put = await decidingPut(history, decision);
  if (put === undefined || put.directories !== undefined) return false;
  const files = await filesAt(history, put, place);
  return files.some(({ directory }) => commit === undefined || directory === place.directory);
}

async function storedData({ history }: Comparison, document: string): Promise<DataMap> {
  return writtenData(await history.documents.getText(document));
}

function remedyFor({ services, submission }: Comparison, name: string): string {
  const own = [...services.values()].filter(({ details }) => isSubmitted(submission, details?.origin));
  const user = own.find((each) => !each.paused && documentsOf(each).some((used) => used.name === name));
  // A pull needs a service of the directory, and a bare --repair would also undo every override and all drift.
  const pull = own.length === 0 ? "" : " with tenure pull DIR";
  return `add that change to the file${pull}; to undo it, ${repairHint(submission, user?.name)}`;
}
