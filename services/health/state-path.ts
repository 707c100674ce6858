/** The path of a health check: an instance path or a gNMI path, in which module names and list keys may be omitted. */
import { parseGnmiPath } from "../../codec/path/gnmi-path-text.ts";
import { keyReader } from "../../codec/path/key-text.ts";
import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { type PathPattern, patternSteps } from "../../model/paths/path-pattern.ts";
import { resolvePath } from "../../model/paths/resolve-path.ts";
import { type SpelledPath, type SpelledSegment, scanPath } from "../../model/paths/spelled-path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import { checkProblem } from "./check-problem.ts";
import { type SecretTest, isHidden } from "./condition.ts";

export interface PathContext {
  readonly schema: Schema;
  readonly isSecret: SecretTest;
  /** Their modules win where a name is ambiguous. */
  readonly roots: readonly DataSchemaNode[];
}

export function parseStatePath(text: string, { schema, isSecret, roots }: PathContext): Result<PathPattern> {
  const refused = (
    problems: readonly { readonly message: string; readonly expected?: string | undefined }[],
  ): Result<never> =>
    failure(
      problems.map(({ message, expected }) => ({
        ...checkProblem("check-path", `health check path ${text}: ${message}`),
        ...(expected === undefined ? {} : { expected }),
      })),
    );
  const spelled = spell(text);
  if (spelled.kind === "error") return refused(spelled.diagnostics);
  const options = {
    moduleOf: (name: string) => (schema.modules.has(name) ? name : undefined),
    prefers: (module: string) => roots.some((root) => root.module === module),
    whole: "pattern",
    read: keyReader(schema, { kind: "modules-or-alone" }),
  } as const;
  const strict = resolvePath(schema, spelled.value, { ...options, unqualified: "parent-module" });
  const resolved =
    strict.kind === "ok" ? strict : resolvePath(schema, spelled.value, { ...options, unqualified: "only-candidate" });
  if (resolved.kind === "error") return refused(resolved.diagnostics);
  const message = whyUncheckable(schema, resolved.value.path, isSecret);
  return message === undefined ? ok(resolved.value.path) : refused([{ message }]);
}

function whyUncheckable(schema: Schema, path: PathPattern, isSecret: SecretTest): string | undefined {
  const nodes = patternSteps(schema, path).map(({ node }) => node);
  const last = nodes.at(-1);
  if (last === undefined) return "name a node below the root";
  if (last.kind === "leaf" && last.isKey) return `${last.name} is a list key; name the entry instead`;
  if (path.some((segment) => "position" in segment)) return "entries cannot be selected by position";
  return nodes.some((node) => isHidden(node, isSecret)) ? "secrets and anydata cannot be checked" : undefined;
}

function spell(text: string): Result<SpelledPath> {
  const quoted = scanPath(text, "doubling");
  if (quoted.kind === "ok" || /['"]/u.test(text)) return quoted;
  const gnmi = parseGnmiPath(text);
  if (gnmi.kind === "error" || gnmi.value.origin !== "") return quoted;
  const segments = gnmi.value.elem.map(({ name, key }): SpelledSegment => {
    const keys = [...key].filter(([, value]) => value !== "*").map(([each, value]) => ({ ...qualified(each), value }));
    return { ...qualified(name), predicate: keys.length === 0 ? undefined : { kind: "keys", keys } };
  });
  return ok({ text, segments });
}

function qualified(name: string): Omit<SpelledSegment, "predicate"> {
  const colon = name.indexOf(":");
  return { at: 0, qualifier: colon < 0 ? undefined : name.slice(0, colon), name: name.slice(colon + 1) };
}
