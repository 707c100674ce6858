/** What a form or a JSON Schema says about the fields of a document, with the place where each field is written. */
import type { ErrorObject } from "ajv";
import type { z } from "zod";
import type { SourcePosition } from "../../model/diagnostic.ts";
import type { FieldPath } from "../../model/document-fields.ts";
import { type PositionedValue, positionAt } from "./read-yaml.ts";
import { entryOf } from "./positioned-value.ts";

export interface FieldProblem {
  readonly issue: z.core.$ZodIssue;
  readonly path: FieldPath;
  readonly message: string;
  /** The parts of a message that opens with the name of the field. */
  readonly invalidField?: { readonly path: string; readonly problem: string };
  readonly position: SourcePosition;
}

/** One problem for each field that is not as the form has it; an unknown field is blamed where its name stands. */
export function fieldProblems(document: PositionedValue, error: z.ZodError): readonly FieldProblem[] {
  return error.issues.flatMap((issue): readonly FieldProblem[] => {
    const path = issue.path.map((step) => (typeof step === "number" ? step : String(step)));
    if (issue.code === "unrecognized_keys") {
      return issue.keys.map((key) => ({
        issue,
        path: [...path, key],
        message: `unknown field ${[...path, key].join(".")}`,
        position: keyPositionAt(document, [...path, key]),
      }));
    }
    const isKey = issue.code === "invalid_key";
    const problem = isKey ? issue.issues.map((each) => each.message).join("; ") : issue.message;
    const position = isKey ? keyPositionAt(document, path) : positionAt(document, path);
    if (path.length === 0) return [{ issue, path, message: `the document: ${problem}`, position }];
    const where = path.join(".");
    return [{ issue, path, message: `${where}: ${problem}`, position, invalidField: { path: where, problem } }];
  });
}

/** Where the name of a field stands; where there is none, as `positionAt`. */
export function keyPositionAt(document: PositionedValue, path: FieldPath): SourcePosition {
  const parent = valueAt(document, path.slice(0, -1));
  const entry = parent?.kind === "map" ? entryOf(parent.entries, String(path.at(-1))) : undefined;
  return entry?.position ?? positionAt(document, path);
}

export interface SchemaErrorField {
  readonly path: FieldPath;
  /** The schema has no such field. */
  readonly isUnknown: boolean;
  /** Undefined where there is no document: all of it is missing. */
  readonly position: SourcePosition | undefined;
}

/** The field that an error of a JSON Schema's validator is about. */
export function fieldOfSchemaError(document: PositionedValue | undefined, error: ErrorObject): SchemaErrorField {
  const path = fieldOfPointer(document, error.instancePath);
  const unknown: unknown = error.params["additionalProperty"];
  const key = typeof unknown === "string" ? unknown : error.propertyName;
  const field = key === undefined ? path : [...path, key];
  return {
    path: field,
    isUnknown: typeof unknown === "string",
    position:
      document === undefined
        ? undefined
        : key === undefined
          ? positionAt(document, field)
          : keyPositionAt(document, field),
  };
}

/** The validator writes it as a JSON pointer (RFC 6901). */
function fieldOfPointer(document: PositionedValue | undefined, pointer: string): FieldPath {
  const path: (string | number)[] = [];
  let here = document;
  for (const escaped of pointer.split("/").slice(1)) {
    const name = escaped.replaceAll("~1", "/").replaceAll("~0", "~");
    // Only where a list stands is a number a place: a field may be called 7.
    const step = here?.kind === "sequence" ? Number(name) : name;
    path.push(step);
    here = here === undefined ? undefined : valueAt(here, [step]);
  }
  return path;
}

export function valueAt(document: PositionedValue, path: FieldPath): PositionedValue | undefined {
  let here: PositionedValue | undefined = document;
  for (const step of path) {
    if (here?.kind === "sequence" && typeof step === "number") here = here.items[step];
    else here = here?.kind === "map" ? entryOf(here.entries, String(step))?.value : undefined;
  }
  return here;
}
