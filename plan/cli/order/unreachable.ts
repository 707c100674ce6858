/** Lines that the device accepts, but that no order of commands makes it show. */
import { hasAnyRule } from "../../../codec/cli/pattern.ts";
import { decidingRule, lineScope } from "../../../codec/cli/predict/conditions.ts";
import { related } from "../../../codec/cli/predict/relations.ts";
import { type CliState, chainAt, stateOf, topOf } from "../../../codec/cli/predict/state.ts";
import { statementsIn } from "../../../codec/cli/statements.ts";
import { childrenAt } from "../../../model/tree.ts";
import type { LineEdit } from "../line-edits.ts";
import { quotedLine } from "../placed-lines.ts";
import type { Task } from "./script.ts";

export function whyUnreachable(task: Task, goal: CliState, edit: LineEdit): string | undefined {
  if (edit.action === "remove") return undefined;
  return emptyBlockProblem(task, goal, edit) ?? memoryProblem(task, edit);
}

function emptyBlockProblem({ after }: Task, goal: CliState, { pattern, path }: LineEdit): string | undefined {
  if (pattern.has.vanishes !== undefined || !hasAnyRule(pattern, "vanishes")) return undefined;
  if (statementsIn(pattern, childrenAt(after, path)).length > 0) return undefined;
  const active = decidingRule(lineScope(topOf(goal), chainAt(goal, path)), "vanishes");
  return active && `the device does not show the empty block; ${active.rule.why ?? "leave it out"}`;
}

function memoryProblem({ before }: Task, { pattern, path }: LineEdit): string | undefined {
  if (!hasAnyRule(pattern, "remembers")) return undefined;
  const [old] = related(stateOf(before), path, "remembers").flatMap(({ lines }) => lines);
  return old && `the device keeps the notation of ${quotedLine(old)}, even after its removal; use that notation`;
}
