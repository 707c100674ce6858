/** Parses a definition, pool, vendor document or resource in the form in which it is stored. */
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import type { DefinitionDocument } from "./document-types.ts";
import { readServiceDocuments } from "./documents.ts";

const MAX_INDENTED_LENGTH = 1_000_000;

/** Positions refer to the output of `definition show`. A valid text of another name is an error without diagnostics. */
export function readStoredDefinition(
  text: string,
  name: string,
  source = `definition ${name}`,
): Result<DefinitionDocument> {
  const read = readServiceDocuments(source, indented(text));
  if (read.kind === "error") return read;
  const documents = read.value.map((each) => (each.kind === "service" ? (each.ownDefinition ?? each) : each));
  const found = documents.find((each) => each.kind === "definition" && each.name === name);
  return found?.kind === "definition" ? ok(found) : failure([]);
}

/** Returns the text unchanged if parsing would alter a number or the order of members. */
function indented(text: string): string {
  const value: unknown = JSON.parse(text);
  if (JSON.stringify(value) !== text) return text;
  const pretty = JSON.stringify(value, undefined, 2);
  return pretty.length > MAX_INDENTED_LENGTH ? text : pretty;
}
