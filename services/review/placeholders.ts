/** Keeps the text that was shown in place of a secret from becoming a device's password. */
import { type Diagnostic, type Result, failure, sourceError } from "../../model/diagnostic.ts";
import { entriesOf } from "../discovery/document-text.ts";
import type { ServiceDocument } from "../documents/document-types.ts";
import type { Submission } from "../documents/documents.ts";

type PlaceholderDiagnosticCode = "redacted-value";

const WHOLE = /^\((?:redacted|secret \d+)\)$/u;
/** In a definition: a key in a path, the list of a loop, or a member of a map in an expression. */
const PART = /=\(secret \d+\)\]|\sin\s\(secret \d+\)$|["']\s*:\s*\(secret \d+\)/u;

export function refusePlaceholders(read: Result<Submission>): Result<Submission> {
  if (read.kind === "error") return read;
  const errors = [...read.value.definitions, ...read.value.instances].flatMap(placeholderError);
  return errors.length === 0 ? read : failure(errors);
}

function placeholderError(document: ServiceDocument): readonly Diagnostic[] {
  const path =
    document.kind === "definition"
      ? pathOfMatch(document.json, [WHOLE, PART])
      : pathOfMatch(document.ownDefinition?.json ?? { parameters: document.parametersJson }, [WHOLE]);
  if (path === undefined) return [];
  const message = `${document.name}: ${path.join(".")} is the placeholder of a redacted secret`;
  const remedy = "give the secret or a secretRef, or start from: tenure service export";
  return [{ ...sourceError<PlaceholderDiagnosticCode>("redacted-value", message, document.position), remedy }];
}

function pathOfMatch(value: unknown, patterns: readonly RegExp[]): readonly string[] | undefined {
  if (typeof value === "string") return patterns.some((each) => each.test(value)) ? [] : undefined;
  for (const [key, each] of entriesOf(value)) {
    const path = pathOfMatch(each, patterns);
    if (path !== undefined) return [key, ...path];
  }
  return undefined;
}
