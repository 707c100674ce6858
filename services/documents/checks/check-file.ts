/** The file that `--checks` names. */
import { z } from "zod";
import { fieldProblems } from "../../../codec/yaml/document-fields.ts";
import { type PositionedValue, jsonData, readYaml } from "../../../codec/yaml/read-yaml.ts";
import { type Result, allOk, failure, mapOk, ok } from "../../../model/diagnostic.ts";
import { checkProblem } from "./check-problem.ts";
import { type CheckSpec, checkListSchema } from "./check-spec.ts";
import { PLAIN_MESSAGES } from "../../../model/field-messages.ts";

export const checkFileSchema = z
  .strictObject({ kind: z.literal("checks").optional(), checks: checkListSchema.min(1) })
  .describe("Health checks of a plan.");

export function readCheckFile(source: string, text: string): Result<readonly CheckSpec[]> {
  const documents = readYaml(source, text);
  if (documents.kind === "error") return documents;
  if (documents.value.length === 0)
    return failure([checkProblem("check-field", "the file has no checks", { source, line: 1, column: 1 })]);
  const files = allOk(documents.value.map((document) => readFields(checkFileSchema, document)));
  return mapOk(files, (all) => all.flatMap(({ checks }) => checks));
}

export function readFields<T>(schema: z.ZodType<T>, document: PositionedValue): Result<T> {
  const parsed = schema.safeParse(jsonData(document), PLAIN_MESSAGES);
  if (parsed.success) return ok(parsed.data);
  return failure(
    fieldProblems(document, parsed.error).map(({ message, position }) =>
      checkProblem("check-field", message, position),
    ),
  );
}
