/** The cause of an operation, as a review states it. */
import { causeText } from "../attribute.ts";
import type { OperationCause } from "../operation.ts";
import type { DiffLine, ReviewBlock } from "./review.ts";

const RESTORED = /(?<=^|; | and )restored from revision \d+/gu;

/** A revert is compiled as a rollback of some nodes. Later changes stay, so the text must not call it a rollback. */
export function shownCause(cause: OperationCause): string {
  return cause.kind === "rollback" ? `restored from revision ${String(cause.revision)}` : causeText(cause);
}

/** The documents of a plan do not name the plan that it reverts. */
export function asRevertOf(plan: string | undefined, blocks: readonly ReviewBlock[]): readonly ReviewBlock[] {
  if (plan === undefined) return blocks;
  const renamed = (text: string | undefined): string | undefined =>
    text?.replaceAll(RESTORED, `revert of plan ${plan}`);
  const renamedLines = (lines: readonly DiffLine[]): readonly DiffLine[] =>
    lines.map((line) => (line.remark === undefined ? line : { ...line, remark: renamed(line.remark) }));
  return blocks.map(({ cause, lines, brief, ...block }) => ({
    ...block,
    cause: renamed(cause),
    lines: renamedLines(lines),
    brief: brief?.lines === undefined ? brief : { ...brief, lines: renamedLines(brief.lines) },
  }));
}
