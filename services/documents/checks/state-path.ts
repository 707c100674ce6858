/** The path of a health check: a short path in which list keys may be omitted. */
import { parseShortPath } from "../../../codec/path/short-path.ts";
import { type Result, failure, ok } from "../../../model/diagnostic.ts";
import { type PathPattern, patternSteps } from "../../../model/paths/path-pattern.ts";
import type { DataSchemaNode, Schema } from "../../../model/schema.ts";
import { checkProblem } from "./check-problem.ts";
import { type SecretTest, isHidden } from "../../compile/condition.ts";

export interface PathContext {
  readonly schema: Schema;
  readonly isSecret: SecretTest;
  /** Preferred where several modules have the path. */
  readonly roots: readonly DataSchemaNode[];
}

export function parseStatePath(text: string, { schema, isSecret, roots }: PathContext): Result<PathPattern> {
  const refused = (
    problems: readonly { readonly message: string; readonly expected?: string | undefined }[],
  ): Result<never> =>
    failure(
      problems.map(({ message, expected }) => ({
        ...checkProblem("check-path", `operational path ${text}: ${message}`),
        ...(expected === undefined ? {} : { expected }),
      })),
    );
  const hasData = (root: string): boolean => roots.some(({ id }) => `/${id}` === root);
  const resolved = parseShortPath(schema, text, { hasData, whole: "pattern" });
  if (resolved.kind === "error") return refused(resolved.diagnostics);
  const message = whyUncheckable(schema, resolved.value.path, isSecret);
  return message === undefined ? ok(resolved.value.path) : refused([{ message }]);
}

function whyUncheckable(schema: Schema, path: PathPattern, isSecret: SecretTest): string | undefined {
  const nodes = patternSteps(schema, path).map(({ node }) => node);
  const last = nodes.at(-1);
  if (last === undefined) return "name a node below the root";
  if (last.kind === "leaf" && last.isKey) return `${last.name} is a list key; name the entry instead`;
  if (path.some((segment) => segment.kind === "entry" && segment.keys.some(({ value }) => value === "*")))
    return "omit a key to match all its values";
  if (path.some((segment) => "position" in segment)) return "entries cannot be selected by position";
  return nodes.some((node) => isHidden(node, isSecret)) ? "secrets and anydata cannot be checked" : undefined;
}
