/** Lines that cannot be sent must not keep an enforce plan, a revert or a restore from writing the others. They stay drift. */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { type Pattern, needsChild } from "../../../codec/cli/pattern.ts";
import { decidingRule, lineScope } from "../../../codec/cli/predict/conditions.ts";
import { lineAt, stateOf, topOf } from "../../../codec/cli/predict/state.ts";
import { statementsIn } from "../../../codec/cli/statements.ts";
import { coded } from "../../../model/coded-text.ts";
import { groupBy } from "../../../model/grouped.ts";
import { type InstancePath, formatInstancePath, isWithin } from "../../../model/path.ts";
import { PathIndex } from "../../../model/paths/path-index.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  childrenIn,
  childrenOf,
  hasChildren,
  nodeKey,
  segmentOf,
} from "../../../model/tree.ts";
import { applyOperations } from "../../compare/apply-operations.ts";
import { type Comparison, compare } from "../../compare/compare.ts";
import type { Roles } from "../../device/profile/cli-roles.ts";
import type { CodedEffect } from "../../documents/plan-document.ts";
import type { Operation } from "../../operation.ts";
import { driftFinding } from "../../target.ts";
import { READ_ONLY, editProblem } from "../edit-problems.ts";
import { type LineEdit, lineEdits } from "../line-edits.ts";
import { pathOf, quotedLine } from "../placed-lines.ts";
import { type Barred, type LeftOut, withDependents } from "./dependents.ts";

/** To a device that has lost its configuration, or of a version to one that has not. Only the first gets lines with `%setup`. */
export type Restore = "replacement" | "version";

export interface LeavingOut {
  readonly restores: Restore | undefined;
  readonly roles: Roles | undefined;
  /** What earlier attempts at this plan found. */
  readonly barred: readonly Barred[];
}

export interface Corrections extends Comparison {
  readonly skipped?: readonly CodedEffect[];
}

export const UNWRITABLE = "unwritable";

/** If an enforce plan or a revert has nothing else to correct, the operations stay, and it is refused with the reasons. */
export function withoutUnwritable(
  running: DataTree,
  all: Comparison,
  { restores, roles = {}, barred }: LeavingOut,
): Corrections {
  const dialect = dialectOf(running.schema);
  if (dialect === undefined) return all;
  const goal = applyOperations(running, all.operations);
  const edits = lineEdits({ above: [], pattern: dialect.root, before: running.roots, after: goal.roots });
  const unwritable = edits.flatMap((edit) => {
    const reason = editProblem(dialect, edit, restores === "replacement") ?? setupProblem(running, edit);
    return reason === undefined ? [] : { path: edit.path, reason };
  });
  const change = { running, goal, edits, roles, isRestore: restores !== undefined };
  const leftOut = withDependents(change, [...unwritable, ...barred]);
  if (leftOut.length === 0) return all;

  const kept = new PathIndex<true>();
  for (const { edit } of leftOut) kept.add(edit.path, true);
  const reached = { ...goal, roots: merged({ kept, pattern: dialect.root, path: [] }, running.roots, goal.roots) };
  const operations = operationsBetween(running, reached);
  if (operations.length === 0 && restores === undefined) return all;
  const drift = operationsBetween(reached, goal).map((each) => driftFinding(each, "unrelated"));
  return { operations, findings: [...all.findings, ...drift], skipped: effectsOf(leftOut) };
}

/** A read-only line is never removed, and is written only while the device meets the conditions of its `%setup`. */
function setupProblem(running: DataTree, edit: LineEdit): string | undefined {
  const chain = [...edit.above, edit];
  if (chain.every(({ pattern }) => pattern.has.readonly === undefined)) return undefined;
  if (edit.action === "remove") return READ_ONLY;
  if (edit.pattern.has.readonly === undefined) return undefined;
  const state = stateOf(running);
  const scope = lineScope(topOf(state), chain, lineAt(state, edit.path));
  return decidingRule(scope, "setup") === undefined ? READ_ONLY : undefined;
}

function operationsBetween(from: DataTree, to: DataTree): readonly Operation[] {
  return compare(to, from, { defaultsMode: "explicit" }).operations;
}

interface Place {
  /** The lines that stay as the device has them. */
  readonly kept: PathIndex<true>;
  readonly pattern: Pattern;
  readonly path: InstancePath;
}

/** The goal's lines of one block, with the device's in place of those that are left out. */
function merged({ kept, pattern: parent, path }: Place, running: Children, goal: Children): Children {
  const pathTo = (node: DataNode): InstancePath => [...path, segmentOf(node)];
  const isLeftOut = (node: DataNode): boolean =>
    goal.has(nodeKey(node)) ? kept.at(pathTo(node)).length > 0 : kept.overlaps(pathTo(node));
  const lines = [...statementsIn(parent, running), ...statementsIn(parent, goal)];
  const sequences = new Set(
    lines.flatMap(({ pattern, node }) => (pattern.isOrdered && isLeftOut(node) ? node.schema : [])),
  );
  const isKept = (node: DataNode): boolean => isLeftOut(node) || sequences.has(node.schema);
  const reached = (node: DataNode): readonly DataNode[] => {
    const pattern = parent.children.get(node.schema.name);
    if (pattern === undefined || !hasChildren(node) || !kept.overlaps(pathTo(node))) return [node];
    const present = childrenIn(running.get(nodeKey(node)));
    const children = merged({ kept, pattern, path: pathTo(node) }, present, node.children);
    return needsChild(pattern) && statementsIn(pattern, children).length === 0 ? [] : [{ ...node, children }];
  };
  const written = [...goal.values()].filter((node) => !isKept(node)).flatMap(reached);
  return childrenOf([...written, ...[...running.values()].filter(isKept)]);
}

/** One warning for each reason. */
function effectsOf(leftOut: readonly LeftOut[]): readonly CodedEffect[] {
  const blocks = new Set(leftOut.map(({ shown }) => formatInstancePath(pathOf(shown))));
  const isImplied = ({ shown, isCause }: LeftOut): boolean =>
    !isCause && isWithin(formatInstancePath(pathOf(shown).slice(0, -1)), blocks);
  const listed = leftOut.filter((each) => !isImplied(each));
  return groupBy(listed, ({ reason }) => reason).map((same) => {
    const lines = [...new Set(same.map(({ shown }) => quotedLine(shown)))];
    const message = `${lines.join("; ")} ${lines.length === 1 ? "is" : "are"} not corrected: ${same[0].reason}`;
    return { kind: UNWRITABLE, ...coded("not-corrected", [lines], message), operations: [] };
  });
}
