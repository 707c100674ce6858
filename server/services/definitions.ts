import { readServiceDocuments } from "../../services/documents/documents.ts";
import type { DefinitionDocument } from "../../services/documents/document-types.ts";
import { RefusedError } from "../refused-error.ts";
import type { RevisionQuery } from "../../contract/api/history/requests.ts";
import type { DefinitionDetail, DefinitionView } from "../../contract/api/services/views.ts";
import type { GraphStore } from "../../graph/store.ts";
import { revisionOf } from "../history/revision-query.ts";
import { notFound } from "../request-error.ts";

export async function listDefinitions(store: GraphStore, query: RevisionQuery): Promise<readonly DefinitionView[]> {
  return store.definitions({ revision: await revisionOf(store, query) });
}

export async function getDefinition(store: GraphStore, name: string, query: RevisionQuery): Promise<DefinitionDetail> {
  const found = (await listDefinitions(store, query)).find((each) => each.name === name);
  if (found === undefined)
    throw notFound("unknown-definition", `there is no definition ${name}`, "tenure definition list shows the names");
  return { ...found, content: JSON.parse(await store.documents.getText(found.document)) as unknown };
}

const MAX_INDENTED_LENGTH = 1_000_000;

/** Parses a stored definition. Positions in errors refer to the output of `definition show`. */
export function storedDefinition(text: string, name: string): DefinitionDocument {
  const read = readServiceDocuments(`definition ${name}`, indented(text));
  const documents =
    read.kind === "ok" ? read.value.map((each) => (each.kind === "service" ? (each.ownDefinition ?? each) : each)) : [];
  const found = documents.find((each) => each.kind === "definition" && each.name === name);
  if (found?.kind !== "definition") {
    const why = read.kind === "error" ? read.diagnostics : [];
    throw new RefusedError(`the stored definition ${name} is invalid. Run: tenure check`, why);
  }
  return found;
}

/** Returns the text unchanged if parsing would alter a number or the order of members. */
function indented(text: string): string {
  const value: unknown = JSON.parse(text);
  if (JSON.stringify(value) !== text) return text;
  const pretty = JSON.stringify(value, undefined, 2);
  return pretty.length > MAX_INDENTED_LENGTH ? text : pretty;
}
