/** Refusals and findings of a plan that concern the managed scope. */
import { itemsOf } from "../../codec/items.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { foreignEntries } from "../../model/exclusive-list.ts";
import { itemsEqual } from "../../model/item.ts";
import { isAtOrBelow, formatInstancePath, parentPathText } from "../../model/path.ts";
import type { UnmanagedNode } from "../../model/unmanaged.ts";
import type { DesiredScope } from "../device/scope/desired-scope.ts";
import { excludedModules, exclusionsOf } from "../device/scope/managed-scope.ts";
import { shellWord } from "../device/scope/scope-text.ts";
import type { Finding } from "../finding.ts";
import type { PlanningInput } from "./planning-input.ts";
import { parseShortPath } from "../../codec/path/short-path.ts";
import { pathWords } from "../review/path-words.ts";
import type { Schema } from "../../model/schema.ts";
import { parseInstancePath } from "../../model/paths/parse-path.ts";
import { schemaAlong } from "../schema-along.ts";

export type ScopeDiagnosticCode = "unmanaged" | "unmanaged-write" | "unmanaged-delete" | "filter-rejected";

/** Errors for new values at unmanaged paths. A rollback or restore writes what it can and lists the rest. */
export function unmanagedWrites(
  { change, goalBefore, cause, restores }: PlanningInput,
  { index }: DesiredScope,
): readonly Diagnostic<ScopeDiagnosticCode>[] {
  const covered = change.put.filter(({ path }) => index.covering(path) !== undefined);
  if (covered.length === 0 || cause?.kind === "rollback" || restores !== undefined) return [];
  const stored = new Map(itemsOf(goalBefore).map((item) => [item.path, item]));
  const nodes = covered.flatMap((item) => {
    const before = stored.get(item.path);
    return before !== undefined && itemsEqual(before, item) ? [] : (index.covering(item.path) ?? []);
  });
  return [...new Set(nodes)].map(({ path, reason, message }) => ({
    code: "unmanaged-write",
    severity: "error",
    message: `the plan would write the unmanaged node ${path}: ${message}`,
    places: [],
    remedy:
      reason === "other-model" || reason === "secret-key"
        ? "change the service or the device's profile"
        : "correct the node on the device and import it again",
  }));
}

/** Errors for exclusive lists in which the plan cannot see, and so cannot delete, the other entries. */
export function unmanagedExclusions(
  { change, observed, profile }: PlanningInput,
  { unread }: DesiredScope,
): readonly Diagnostic<ScopeDiagnosticCode>[] {
  const { schema } = observed.tree;
  const exclusionOf = exclusionsOf(profile);
  return (change.only ?? []).flatMap((only) => {
    const list = only.path;
    const refusal = (message: string, remedy: string): Diagnostic<ScopeDiagnosticCode> => ({
      code: "unmanaged-delete",
      severity: "error",
      message: `the list ${list} cannot be exclusive: ${message}`,
      places: [],
      remedy: `${remedy}, or remove exclusive`,
    });
    const parsed = parseInstancePath(schema, list);
    const along = parsed.kind === "ok" ? schemaAlong(schema, parsed.value.path) : [];
    const [excluded] = along.flatMap((node) => exclusionOf(node) ?? []);
    if (excluded !== undefined)
      return [refusal(`it is unmanaged (${excluded.message})`, "change the device's profile")];
    const covering = unread.covering(list);
    const entries = unread
      .below(list)
      .filter(({ path }) => foreignEntries([{ kind: "entry", path, keyTypes: [] }], only).length > 0);
    return (covering === undefined ? entries : [covering]).map(({ path, message }) =>
      refusal(`${path} is unmanaged (${message})`, "correct or delete the node on the device"),
    );
  });
}

/** Errors for the endangered nodes that the user did not name. */
export function unmanagedDeletes(
  endangered: ReadonlyMap<UnmanagedNode, string>,
  given: readonly string[],
  schema: Schema,
): readonly Diagnostic<ScopeDiagnosticCode>[] {
  // The schema may lack an unmanaged node, so its words are compared as they are printed.
  const printedAs = (text: string): readonly string[] => {
    const paths = [...endangered.keys()].map(({ path }) => path).filter((path) => pathWords(path) === text);
    return paths.length === 1 ? paths : [];
  };
  const allowed = given.flatMap((text) => [text, expandedPath(schema, text), ...printedAs(text)]);
  return [...endangered]
    .filter(([{ path }]) => !allowed.some((name) => name.length > 1 && isAtOrBelow(path, name)))
    .map(([{ path }, cause]) => ({
      code: "unmanaged-delete",
      severity: "error",
      message: `the plan would delete the unmanaged node ${path}: ${cause}`,
      places: [],
      remedy: `--allow-delete-unmanaged ${shellWord(path)}`,
    }));
}

/** The last name may be a node that the schema lacks. */
function expandedPath(schema: Schema, text: string): string {
  const whole = parseShortPath(schema, text);
  if (whole.kind === "ok") return formatInstancePath(whole.value.path);
  const above = parentPathText(text);
  if (above === "/") return text;
  const parent = parseShortPath(schema, above);
  return parent.kind === "ok" ? formatInstancePath(parent.value.path) + text.slice(above.length) : text;
}

export function readFindings({ observed, profile }: Pick<PlanningInput, "observed" | "profile">): readonly Finding[] {
  const count = excludedModules(observed.tree.schema, profile).length;
  return [
    ...(observed.warnings ?? []).map((warning): Finding => ({ kind: "read-warning", ...warning })),
    ...(count === 0 ? [] : [{ kind: "excluded-modules", path: "/", count } as const]),
  ];
}
