/** Bounds the size of a schema: a few lines of nested groupings can expand to more nodes than memory holds. */
import { isNodeKeyword } from "./draft-node.ts";
import { type Definition, type Scope, type ScopeTable, lookUpDefinition } from "../linking/linked-module.ts";
import { type YangStatement, argumentOf, splitName } from "../statement.ts";
import type { YangReport } from "../yang-report.ts";

/** Junos 24.4 for QFX has about 860,000 data nodes. Compiling takes up to 1 GB for each million. */
export const DEFAULT_MAX_NODES = 6_000_000;
export const MAX_NODES_SETTING = "TENURE_YANG_MAX_NODES";

/** Bounds the recursion of the estimate. Deeper nodes are counted when they are expanded. */
const MAX_ESTIMATE_DEPTH = 200;

/** Counts nodes and `uses` alike: groupings that only use others take time without making a node. */
export class NodeBudget {
  readonly #max: number;
  readonly #scopes: ScopeTable;
  readonly #report: YangReport;
  readonly #sizes = new Map<YangStatement, number>();
  #count = 0;

  constructor(max: number, scopes: ScopeTable, report: YangReport) {
    this.#max = max;
    this.#scopes = scopes;
    this.#report = report;
  }

  /** Counts one statement. A `uses` whose grouping cannot fit fails before anything is allocated for it. */
  take(statement: YangStatement, grouping?: Definition): boolean {
    if (this.#count > this.#max) return false;
    this.#count += 1;
    if (this.#count + this.#groupingSize(grouping, 0) <= this.#max) return true;
    this.#count = Infinity;
    this.#report.fatal("schema-too-large", `more than ${String(this.#max)} nodes and uses`, statement.position, {
      remedy: `raise ${MAX_NODES_SETTING}, or use fewer modules`,
    });
    return false;
  }

  #groupingSize(grouping: Definition | undefined, depth: number): number {
    if (grouping === undefined) return 0;
    const known = this.#sizes.get(grouping.statement);
    if (known !== undefined) return known;
    // Ends a cycle of groupings.
    this.#sizes.set(grouping.statement, 0);
    const size = this.#blockSize(grouping.statement, grouping.scope, depth);
    this.#sizes.set(grouping.statement, size);
    return size;
  }

  #blockSize(block: YangStatement, outer: Scope, depth: number): number {
    if (depth > MAX_ESTIMATE_DEPTH) return 0;
    const scope = this.#scopes.within(block, outer);
    let size = 0;
    for (const child of block.children) {
      if (isNodeKeyword(child.keyword)) size += 1 + this.#blockSize(child, scope, depth + 1);
      else if (child.keyword === "uses")
        size += 1 + this.#groupingSize(lookUpDefinition("grouping", splitName(argumentOf(child)), scope), depth + 1);
    }
    return size;
  }
}
