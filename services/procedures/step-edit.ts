/** The edit of a `set`, `delete` or `load` step. With `each`, its texts may have `${..}` expressions. */
import { type Diagnostic, type Result, type SourcePosition, failure, ok } from "../../model/diagnostic.ts";
import { CompileBudget } from "../compile/compile-budget.ts";
import { fill, readTemplate, scopeOn } from "../compile/expression.ts";
import type { Edit } from "../edits/edit.ts";
import type { InventoryDevice } from "../inputs/inventory.ts";
import type { StepFields } from "./procedure-schema.ts";

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export interface StepEdit {
  /** A name or a selector. Absent: the device of the round. */
  readonly target: string | undefined;
  readonly edit: Edit;
}

interface StepContext {
  /** That of the round, with `each`. */
  readonly device: InventoryDevice | undefined;
  readonly position: SourcePosition;
  /** The file or text of a `load`. */
  readonly file: TextFile;
}

const NAMES = { variables: new Set(["device", "vars", "labels"]), parameters: undefined };

export function stepEdit(step: StepFields, { device, position, file }: StepContext): Result<StepEdit> {
  const errors: Diagnostic[] = [];
  const budget = new CompileBudget();
  const filled = (text: string): string => {
    // Without an expression, `$$` stays as it is: a password hash may have it.
    if (device === undefined || !text.includes("${")) return text;
    const template = readTemplate(text, position, NAMES);
    const scope = scopeOn({ device: device.name, metadata: device }, {});
    const result = template.kind === "ok" ? fill(template.value, scope, budget) : template;
    if (result.kind === "ok") return result.value;
    errors.push(...result.diagnostics.map((each) => ({ ...each, message: `${device.name}: ${each.message}` })));
    return text;
  };
  const target = (step.set ?? step.delete ?? step.load)?.device;
  const made = { target: target && filled(target), edit: editOf(step, file, filled) };
  return errors.length > 0 ? failure(errors) : ok(made);
}

type Fill = (text: string) => string;

function editOf({ set, delete: deletion, load }: StepFields, file: TextFile, filled: Fill): Edit {
  if (deletion !== undefined) return { kind: "delete", path: filled(deletion.path) };
  if (set === undefined)
    return { kind: "load", file: { ...file, text: filled(file.text) }, replace: load?.replace?.map(filled) };
  const { path, value, secretRef } = set;
  return {
    kind: "set",
    path: filled(path),
    value: valueText(value, filled),
    secretRef: secretRef && filled(secretRef),
  };
}

/** As `tenure set` takes it: a leaf's value as text, anything else as JSON. */
function valueText(value: unknown, filled: Fill): string | undefined {
  if (typeof value === "string") return filled(value);
  if (value === undefined) return undefined;
  return JSON.stringify(value, (_, member: unknown) => (typeof member === "string" ? filled(member) : member));
}
