/** Reads the paths of a validation policy against the modules of a device. */
import { formatInstancePath } from "../model/path.ts";
import type { Schema } from "../model/schema.ts";
import { VALIDATION_RULES } from "../model/validation/finding.ts";
import type { PolicyRule, ValidationPolicy } from "../model/validation/policy.ts";
import { type ProfilePath, readProfilePath } from "./device/profile/profile-path.ts";

export interface RulePath {
  readonly field: "paths" | "schemaPaths";
  readonly path: string;
}

/** The paths that must be usable: those of the rules that refuse changes. */
export function refusingPaths({ rules }: ValidationPolicy): readonly RulePath[] {
  return rules.filter(refusesChanges).flatMap(pathsOf);
}

export function unusablePathText({ name }: ValidationPolicy, { field, path }: RulePath, reason: string): string {
  return `validation policy ${name} cannot use ${JSON.stringify(path)} in ${field}: ${reason}`;
}

/** A rule for the codes of readers, such as `unknown-node`, may rightly name a node that no module has. */
function refusesChanges({ severity, codes }: PolicyRule): boolean {
  return severity === "error" && (codes?.some((code) => code in VALIDATION_RULES) ?? true);
}

function pathsOf(rule: PolicyRule): readonly RulePath[] {
  const fields = ["paths", "schemaPaths"] as const;
  return fields.flatMap((field) => (rule[field] ?? []).map((path) => ({ field, path })));
}

/** `paths` are compared with findings as text, so they need the same keys and spelling. */
export function readRulePath(schema: Schema, { field, path }: RulePath): ProfilePath {
  const read = readProfilePath(schema, path);
  if (read.kind !== "found" || field === "schemaPaths") return read;
  let { node } = read;
  for (const segment of [...read.pattern].reverse()) {
    const isWholeList = node === read.node && segment.kind === "node";
    const needed = node?.kind === "list" && !isWholeList ? node.keys.map(({ name }) => name) : [];
    const given = segment.kind === "entry" ? segment.keys.map(({ name }) => name) : [];
    if (needed.join() !== given.join())
      return { kind: "invalid", reason: `give the keys of ${segment.name} (${needed.join(", ")}), or use schemaPaths` };
    node = node?.parent;
  }
  const canonical = formatInstancePath(read.pattern);
  return canonical === path ? read : { kind: "invalid", reason: `write it as ${canonical}` };
}
