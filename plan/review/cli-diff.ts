/** The changes of a CLI device as its own lines, each block once. */
import { groupBy } from "../../model/grouped.ts";
import { sortNaturally } from "../../model/natural-order.ts";
import type { ChangedLines } from "../documents/section-write.ts";
import type { DiffLine } from "./review.ts";

export interface LineChange extends ChangedLines, Pick<DiffLine, "remark" | "risk"> {
  readonly isMove: boolean;
}

/** The keyword of `enable secret`, before a fingerprint that starts with the same word. */
const REPEATED_WORD = /(?<= )secret (?=secret [^\s:]+:[0-9a-f]{12}$)/u;

/** One line for a line and its replacement. */
export type JoinLines = (before: string, after: string) => string;

export function cliDiff(changes: readonly LineChange[], join?: JoinLines, depth = 0): readonly DiffLine[] {
  const keyOf = ({ context, before, after }: LineChange): string =>
    context[depth] ?? `${[...after, ...before].join("\n")}\n`;
  return groupBy(sortNaturally(changes, keyOf), keyOf).flatMap((group): readonly DiffLine[] => {
    const [{ context, before, after, isMove }] = group;
    const text = context[depth];
    if (text !== undefined) return [{ kind: "context", depth, text }, ...cliDiff(group, join, depth + 1)];
    const marked = (kind: DiffLine["kind"], rows: readonly string[]): readonly DiffLine[] =>
      rows.map((row) => ({
        kind,
        depth: depth + Math.max(row.search(/\S/u), 0),
        text: row.trimStart().replace(REPEATED_WORD, ""),
      }));
    const lines = isMove ? marked("move", after) : replaced(marked("delete", before), marked("create", after), join);
    const all = (field: "remark" | "risk"): string | undefined =>
      [...new Set(group.flatMap((each) => each[field] ?? []))].join("; ") || undefined;
    return lines.map((line, at) => (at === 0 ? { ...line, remark: all("remark"), risk: all("risk") } : line));
  });
}

function replaced(before: readonly DiffLine[], after: readonly DiffLine[], join?: JoinLines): readonly DiffLine[] {
  const [[old], [next]] = [before, after];
  const isOneLine = old !== undefined && next !== undefined && before.length + after.length === 2;
  return isOneLine && join ? [{ ...next, kind: "update", text: join(old.text, next.text) }] : [...before, ...after];
}
