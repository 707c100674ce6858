/** A `%fixed` line changes only with its block. If that block is `%replaceable`, it is deleted and written again. */
import { hasAnyRule } from "../../../codec/cli/pattern.ts";
import { related } from "../../../codec/cli/predict/relations.ts";
import { lineAt } from "../../../codec/cli/predict/state.ts";
import type { LineEdit } from "../line-edits.ts";
import { type PlacedLine, blocksAround, pathOf, quotedLine } from "../placed-lines.ts";
import { type Gap, linesText } from "./gaps.ts";
import { removeLines } from "./make-edit.ts";
import type { Script } from "./script.ts";

/** Whether it added commands. The scheduler writes the erased lines again. */
export function removeForFixedLine(script: Script, edit: LineEdit): boolean {
  const block = blocksAround(edit).at(-1);
  if (block?.pattern.has.replaceable === undefined || !hasAnyRule(edit.pattern, "fixed")) return false;
  if (lineAt(script.state, edit.path) === undefined) return false;
  const users = related(script.state, pathOf(block), "used-by").flatMap(({ lines }) => lines);
  if (removeLines(script, [block], ["early", "erasure"]) !== undefined) return false;
  if (users.length > 0) script.gaps.push(usersGap(block, users));
  return true;
}

/** The users count as missing, so that a tracked route which carries the session is guarded. */
function usersGap(block: PlacedLine, users: readonly PlacedLine[]): Gap {
  const message = `${quotedLine(block)} is missing for ${linesText(users)} until it is written again`;
  return { code: "missing-block", message, paths: users.map(pathOf), cause: pathOf(block), subject: message };
}
