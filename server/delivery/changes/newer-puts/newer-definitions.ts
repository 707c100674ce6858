/** An unchanged file does not replace a newer put of its definition, pool, rule or vendor document. */
import type { Difference } from "../../../../plan/documents/difference.ts";
import type { DefinitionDocument } from "../../../../services/documents/document-types.ts";
import { revisionFacts } from "../../../intent/history/revision-facts.ts";
import { definitionDigest } from "../../../intent/changes/put-definitions.ts";
import { type Comparison, isOwnPut, newerPut } from "./comparison.ts";

/** Undefined if the file's definition is to be put. */
export async function newerDefinition(
  comparison: Comparison,
  given: DefinitionDocument,
  stored: { readonly document: string; readonly revision: number } | undefined,
): Promise<Difference | undefined> {
  const { history, last } = comparison;
  const filed = last.definitions.get(given.name);
  if (stored === undefined || filed === undefined || filed.document === stored.document) return undefined;
  if (filed.document !== definitionDigest(given)) return undefined;
  const decision = await revisionFacts(history, stored.revision);
  // After a revert, the file's definition is stored again and the reverted services are left out.
  if (decision.kind === "revert" || decision.kind === "rollback") return undefined;
  const place = { directory: filed.directory, source: given.position.source };
  if (await isOwnPut(comparison, decision, place)) return undefined;
  return newerPut(given.name, decision, { kind: "definition", file: given.position.source, edits: [] });
}
