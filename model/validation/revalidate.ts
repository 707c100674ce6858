/**
 * Validates a configuration that is similar to a validated one. A subtree is skipped if it is unchanged, had no finding,
 * and none of its constraints reads a changed node outside it. The findings are those of a whole validation.
 */
import { getOrCreate } from "../grouped.ts";
import { stillPacked } from "../packed-entries.ts";
import type { DataSchemaNode, Schema } from "../schema.ts";
import type { Children, DataTree } from "../tree.ts";
import { depthOf } from "../xpath/looked-at.ts";
import { secretNames } from "./conditions.ts";
import { type Reads, readsOf } from "./constraint-reads.ts";
import { Findings, type ValidationFinding } from "./finding.ts";
import { rulesOf } from "./schema-rules.ts";
import { TreeDifference } from "./tree-difference.ts";
import { usedRules } from "./used-rules.ts";
import { type Revisit, TreeValidation } from "./validate-tree.ts";

/** Far above what anybody reads, so that a rule that is already broken never hides a new violation. */
const LIMIT = 100_000;
const MAX_KEYS = 100;

/** At least the nodes with a finding at or below them. It is small enough to outlive its tree. */
export class FaultyNodes {
  readonly schema: Schema;
  readonly #keys = new Map<DataSchemaNode, Set<string> | "all">();

  constructor(schema: Schema) {
    this.schema = schema;
  }

  add(node: DataSchemaNode, key: string): void {
    const keys = getOrCreate(this.#keys, node, () => new Set());
    if (keys !== "all" && keys.add(key).size > MAX_KEYS) this.#keys.set(node, "all");
  }

  has(node: DataSchemaNode, key: string): boolean {
    const keys = this.#keys.get(node);
    return keys === "all" || keys?.has(key) === true;
  }
}

/** Shared by the trees that are read from one text. */
export interface ValidationRecord {
  faulty?: FaultyNodes;
}

export interface Validation {
  readonly findings: readonly ValidationFinding[];
  readonly faulty: FaultyNodes;
}

const records = new WeakMap<Children, ValidationRecord>();
const results = new WeakMap<Children, Validation>();

export function shareValidation(tree: DataTree, record: ValidationRecord): void {
  records.set(tree.roots, record);
}

function faultyNodesOf({ schema, roots }: DataTree): FaultyNodes | undefined {
  const faulty = records.get(roots)?.faulty;
  return faulty?.schema === schema ? faulty : undefined;
}

/** Undefined unless one of the trees has been validated, which makes this cheap. */
export function inheritValidation(tree: DataTree, similar: DataTree): FaultyNodes | undefined {
  return faultyNodesOf(tree) ?? (faultyNodesOf(similar) && revalidate(tree, similar).faulty);
}

/** Makes `inheritValidation` work from this tree. */
export function ensureValidated(tree: DataTree): void {
  if (faultyNodesOf(tree) === undefined) revalidate(tree);
}

/** `similar` is validated first, unless it has been. Neither tree may change afterwards. */
export function revalidate(tree: DataTree, similar: DataTree = tree): Validation {
  const { schema, roots } = tree;
  const known = results.get(roots);
  if (known?.faulty.schema === schema) return known;
  const [findings, faulty, rules] = [new Findings(LIMIT), new FaultyNodes(schema), rulesOf(schema, "config")];
  if (!rules.quiet) {
    const base = faultyNodesOf(tree) === undefined && similar.schema === schema ? similar : tree;
    const before = faultyNodesOf(base) ?? (base.roots === roots ? undefined : revalidate(base).faulty);
    const revisit = before && toRevisit(base, tree, before);
    // A whole validation unpacks most entries. The tree is cached, and would stay five times as large.
    const borrowed = revisit === undefined ? stillPacked(roots) : [];
    new TreeValidation(tree, { rules, nodes: "config", findings, faulty }).run(revisit);
    for (const entry of borrowed) entry.repack();
  }
  getOrCreate(records, roots, () => ({})).faulty = faulty;
  const result = { findings: findings.all(), faulty };
  results.set(roots, result);
  return result;
}

/**
 * False only if `before` has every finding of `after`. It validates what the change can affect, so neither tree is
 * validated whole: any other subtree has the same findings in both.
 */
export function mayAddFindings(before: DataTree, after: DataTree): boolean {
  const { schema } = after;
  const rules = rulesOf(schema, "config");
  if (rules.quiet) return false;
  const revisit = before.schema === schema ? toRevisit(before, after, new FaultyNodes(schema)) : undefined;
  if (revisit === undefined) return true;
  const findings = new Findings(1);
  new TreeValidation(after, { rules, nodes: "config", findings }).run(revisit);
  return findings.count > 0;
}

function toRevisit(before: DataTree, after: DataTree, faulty: FaultyNodes): Revisit | undefined {
  const { schemas, added, removed, above } = new TreeDifference(before.roots, after.roots);
  const affected = new Set<DataSchemaNode>();
  if (schemas.size > 0) {
    // Secrets decide which conditions can be evaluated.
    const changesSecret = secretNames([...added, ...removed]).size > 0;
    if (changesSecret && secretsOf(before) !== secretsOf(after)) return undefined;
    const isChanged = ({ nodes }: Reads): boolean => nodes === "any" || [...nodes].some((node) => schemas.has(node));
    for (const rules of usedRules(before)) {
      const depth = Math.min(
        ...readsOf(after.schema, rules)
          .filter(isChanged)
          .map((reads) => reads.depth),
      );
      for (let at: DataSchemaNode | undefined = rules.schema; at !== undefined && depthOf(at) > depth; at = at.parent)
        affected.add(at);
    }
  }
  return { added, above, isInDoubt: (schema, key) => affected.has(schema) || faulty.has(schema, key) };
}

function secretsOf({ roots }: DataTree): string {
  return [...secretNames(roots.values())].sort().join();
}
