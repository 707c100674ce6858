import type { Dialect } from "../../codec/cli/dialect.ts";
import { predict } from "../../codec/cli/predict/predict.ts";
import { stateOf } from "../../codec/cli/predict/state.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { DataTree } from "../../model/tree.ts";
import { commandsBetween } from "./commands.ts";
import { firstDifference } from "./listed-commands.ts";

/**
 * The order of a plan's commands, as an author's order of lines. New patterns change the default order, which alone
 * is no reason to make the plan again. Empty if the default order gives the listed commands.
 */
export function listedOrder(
  dialect: Dialect,
  before: DataTree,
  after: DataTree,
  listed: readonly string[],
): readonly string[] {
  const usual = commandsBetween(dialect, before, after, { writesSetup: true });
  if (usual.kind === "ok" && firstDifference(listed, usual.value.commands) === undefined) return [];
  const paths = new Set<string>();
  let state = stateOf(before);
  for (const [at, command] of listed.entries()) {
    const opensBlock = indentOf(listed[at + 1] ?? "") > indentOf(command);
    const prediction = predict(dialect, state, command.trim(), { isLenient: true, opensBlock });
    if (prediction.kind === "refused") continue;
    state = prediction.state;
    for (const { path, isDerived } of prediction.changes) if (!isDerived) paths.add(formatInstancePath(path));
  }
  return [...paths];
}

function indentOf(command: string): number {
  return command.search(/\S/u);
}
