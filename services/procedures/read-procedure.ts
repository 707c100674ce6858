/** Reads a procedure's file, and checks all that needs neither devices nor other files. */
import { fieldProblems } from "../../codec/yaml/document-fields.ts";
import { type PositionedValue, jsonData, positionAt, readYaml } from "../../codec/yaml/read-yaml.ts";
import { type Diagnostic, type Result, type SourcePosition, failure, ok, sourceError } from "../../model/diagnostic.ts";
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";
import { readTargets, splitSelectors } from "../documents/targets.ts";
import { ACTIONS, type ProcedureFields, type StepFields, procedureSchema } from "./procedure-schema.ts";

export type ProcedureDiagnosticCode = "procedure-field" | "procedure-step" | "procedure-file";

export interface ProcedureDocument extends ProcedureFields {
  readonly source: PositionedValue;
}

export interface FileReference {
  /** As the procedure has it. */
  readonly path: string;
  readonly position: SourcePosition;
}

export const procedureProblem: (
  code: ProcedureDiagnosticCode,
  message: string,
  position: SourcePosition,
  expected?: string,
) => Diagnostic = sourceError;

const CHANGES = ["put", "load", "set", "delete"] as const;
const CHECK_FIELDS = ["delay", "settle", "witnesses", "except", "prefixes", "tolerance"] as const;

export function readProcedure(name: string, text: string): Result<ProcedureDocument> {
  const documents = readYaml(name, text);
  if (documents.kind === "error") return documents;
  const [source, second] = documents.value;
  if (source === undefined || second !== undefined) {
    const position = second === undefined ? { source: name, line: 1, column: 1 } : positionAt(second, []);
    return failure([procedureProblem("procedure-field", "the file must have exactly one document", position)]);
  }
  const parsed = procedureSchema.safeParse(jsonData(source), PLAIN_MESSAGES);
  if (!parsed.success) {
    const problems = fieldProblems(source, parsed.error);
    return failure(problems.map(({ message, position }) => procedureProblem("procedure-field", message, position)));
  }
  const document = { ...parsed.data, source };
  const errors = [...wholeErrors(document), ...document.steps.flatMap((_, index) => stepErrors(document, index))];
  return errors.length > 0 ? failure(errors) : ok(document);
}

export function stepPosition(
  { source }: ProcedureDocument,
  index: number,
  ...path: readonly (string | number)[]
): SourcePosition {
  return positionAt(source, ["steps", index, ...path]);
}

/** Some devices of a `load`, and their file or text. */
export interface LoadPart extends Omit<NonNullable<StepFields["load"]>, "also" | "replace"> {
  /** Within the step. */
  readonly path: readonly (string | number)[];
}

export function loadParts({ load }: StepFields): readonly LoadPart[] {
  if (load === undefined) return [];
  const { device, file, text, also = [] } = load;
  return [{ device, file, text, path: ["load"] }, ...also.map((part, at) => ({ ...part, path: ["load", "also", at] }))];
}

/** The files that one step names. */
export function stepFiles(document: ProcedureDocument, index: number): readonly FileReference[] {
  const step = document.steps[index] ?? {};
  const put = [step.put ?? []].flat().map((path, at) => ({ path, position: stepPosition(document, index, "put", at) }));
  const loaded = loadParts(step).flatMap(({ file, path }) =>
    file === undefined ? [] : { path: file, position: stepPosition(document, index, ...path, "file") },
  );
  return [...put, ...loaded];
}

export function procedureFiles(document: ProcedureDocument): readonly FileReference[] {
  return document.steps.flatMap((_, index) => stepFiles(document, index));
}

function isChange(step: StepFields): boolean {
  return CHANGES.some((action) => step[action] !== undefined);
}

function wholeErrors({ source, steps, each, checkEach }: ProcedureDocument): readonly Diagnostic[] {
  const errors: Diagnostic[] = [];
  if (!steps.some(isChange)) {
    const expected = `a step with ${CHANGES.join(", ")}`;
    errors.push(
      procedureProblem("procedure-step", "no step changes anything", positionAt(source, ["steps"]), expected),
    );
  }
  if (each === undefined && checkEach !== undefined)
    errors.push(procedureProblem("procedure-field", "checkEach needs each", positionAt(source, ["checkEach"])));
  if (Array.isArray(each)) errors.push(...splitSelectors(readTargets(source, each, "each")));
  return errors;
}

function stepErrors(document: ProcedureDocument, index: number): readonly Diagnostic[] {
  const step = document.steps[index] ?? {};
  const problem = (message: string, path: StepError["path"], expected?: string): Diagnostic =>
    procedureProblem(
      "procedure-step",
      `step ${String(index + 1)}: ${message}`,
      stepPosition(document, index, ...path),
      expected,
    );
  const [action, second] = ACTIONS.filter((each) => step[each] !== undefined);
  if (action === undefined) return [problem("it does nothing", [], `one of ${ACTIONS.join(", ")}`)];
  if (second !== undefined) return [problem(`it has both ${action} and ${second}`, [second], "one step for each")];
  return [...fieldErrors(step, document.each !== undefined), ...nameErrors(document.steps, index)].map((each) =>
    problem(each.message, each.path, each.expected),
  );
}

interface StepError {
  readonly message: string;
  readonly path: readonly (string | number)[];
  readonly expected?: string;
}

function fieldErrors(step: StepFields, hasEach: boolean): readonly StepError[] {
  const errors: StepError[] = [];
  for (const field of CHECK_FIELDS)
    if (step[field] !== undefined && step.check === undefined)
      errors.push({ message: `${field} belongs to a step with check`, path: [field] });
  if (step.repair !== undefined && step.put === undefined)
    errors.push({ message: "repair belongs to a step with put", path: ["repair"] });
  for (const field of ["checks", "expectLoss", "expectGain"] as const)
    if (step[field] !== undefined && !isChange(step) && step.revert === undefined)
      errors.push({ message: `${field} belongs to a change`, path: [field] });
  for (const action of ["load", "set", "delete"] as const)
    if (step[action] !== undefined && step[action].device === undefined && !hasEach)
      errors.push({
        message: `${action} names no device`,
        path: [action],
        expected: "device, or each in the procedure",
      });
  for (const { file, text, path } of loadParts(step))
    if ((file === undefined) === (text === undefined)) errors.push({ message: "load needs either file or text", path });
  if (step.set?.value !== undefined && step.set.secretRef !== undefined)
    errors.push({ message: "set has both value and secretRef", path: ["set", "secretRef"] });
  if (step.set?.value === null) errors.push({ message: "value is empty", path: ["set", "value"] });
  return errors;
}

function nameErrors(steps: readonly StepFields[], index: number): readonly StepError[] {
  const { name, revert } = steps[index] ?? {};
  const earlier = steps.slice(0, index);
  const errors: StepError[] = [];
  if (name !== undefined && earlier.some((each) => each.name === name))
    errors.push({ message: `an earlier step also has the name ${name}`, path: ["name"] });
  if (revert === undefined) return errors;
  const changes = earlier.filter(isChange).flatMap((each) => each.name ?? []);
  if (!changes.includes(revert)) {
    const expected = changes.length === 0 ? "the name of an earlier change" : `one of ${changes.join(", ")}`;
    errors.push({ message: `no earlier change has the name ${revert}`, path: ["revert"], expected });
  } else if (earlier.some((each) => each.revert === revert))
    errors.push({ message: `an earlier step already reverts ${revert}`, path: ["revert"] });
  return errors;
}
