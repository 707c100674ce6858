/** Some devices put lines of their own into a new block. */
import { isBlock, needsChild } from "../../../codec/cli/pattern.ts";
import type { Statement } from "../../../codec/cli/statements.ts";
import { type DataTree, findNode } from "../../../model/tree.ts";
import type { ShellRules } from "../../device/profile/cli-rules.ts";
import { type LineDifference, isKeyed } from "./line-differences.ts";
import { formatInstancePath, isWithin } from "../../../model/path.ts";
import type { SectionCli } from "../../documents/section-write.ts";
import { type Operation, operationPath } from "../../operation.ts";

export interface BlockChange {
  readonly planned: DataTree;
  readonly expected: DataTree;
  readonly section?: { readonly cli?: Pick<SectionCli, "absent"> | undefined };
  readonly profile?: { readonly shell?: ShellRules };
}

/** A setting that nobody planned, in a block that the plan creates. A further route or neighbor there is somebody's work. */
export function isFilledIn({ planned, expected, profile }: BlockChange, line: LineDifference): boolean {
  if (profile?.shell?.fillsBlocks === false || line.from !== undefined) return false;
  const isIn = (tree: DataTree, depth: number): boolean => findNode(tree, line.path.slice(0, depth + 1)) !== undefined;
  const isCreated = ({ pattern }: Statement, depth: number): boolean =>
    isBlock(pattern) && !needsChild(pattern) && isIn(expected, depth) && !isIn(planned, depth);
  const isOtherEntry = (each: Statement, depth: number): boolean => isKeyed(each) && !isIn(expected, depth);
  return line.above.some(isCreated) && ![...line.above, line].some(isOtherEntry);
}

/** Where a pattern has a default, desired state asks for it by lacking the line. So `shutdown` is never adopted. */
export function isAdoptable(change: BlockChange, line: LineDifference): boolean {
  const { has } = line.pattern;
  if (isWithin(formatInstancePath(line.path), new Set(change.section?.cli?.absent))) return false;
  return isFilledIn(change, line) && has.no === undefined && has.default === undefined;
}

/** Those of a request's cleared paths that lie in the blocks which the plan creates. */
export function statedAbsences(clear: readonly string[], operations: readonly Operation[]): readonly string[] {
  const created = new Set(operations.filter(({ op }) => op === "create").map(operationPath));
  return clear.filter((path) => !created.has(path) && isWithin(path, created));
}
