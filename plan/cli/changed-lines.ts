/** A changed node as the lines of its device, for people. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { isBlock } from "../../codec/cli/pattern.ts";
import { type PrintedLine, linesIn, withBody } from "../../codec/cli/print-lines.ts";
import { inGroup, ownText } from "../../codec/cli/statements.ts";
import type { InstancePath } from "../../model/path.ts";
import { type DataTree, childrenIn, childrenOf, findNode } from "../../model/tree.ts";
import type { ChangedLines } from "../documents/section-write.ts";

/** Undefined for other devices. A path inside a line, or inside a block that only one side has, stands for all of it. */
export function changedLines(before: DataTree, after: DataTree, path: InstancePath): ChangedLines | undefined {
  const dialect = dialectOf(after.schema);
  if (dialect === undefined) return undefined;
  const rows = (lines: readonly PrintedLine[], isWhole: boolean): readonly string[] =>
    lines.flatMap((line) => [
      ...withBody(dialect, line)
        .split("\n")
        .map((row, at) => (at === 0 ? row : ` | ${row}`)),
      ...(isWhole ? rows(linesIn(line.pattern, childrenIn(line.node)), true).map((row) => ` ${row}`) : []),
    ]);
  const context: string[] = [];
  let [parent, group] = [dialect.root, ""];
  for (const [at, { name }] of path.entries()) {
    const pattern = parent.children.get(name);
    const [old, next] = [before, after].map((tree) => findNode(tree, path.slice(0, at + 1)));
    if (old === undefined || next === undefined || pattern?.children.has(path[at + 1]?.name ?? "") !== true) {
      const sides = [
        [old, next],
        [next, old],
      ].map(([own, other]) => ({ nodes: childrenOf(own ? [own] : []), isWhole: !other }));
      const texts: (readonly string[])[] = [];
      for (const { nodes, isWhole } of sides) texts.push(rows(linesIn(parent, nodes, group), isWhole));
      return (old ?? next) && { context, before: texts[0] ?? [], after: texts[1] ?? [] };
    }
    const text = inGroup(group, ownText({ pattern, node: next }), pattern.negation);
    if (isBlock(pattern)) context.push(text);
    [parent, group] = [pattern, isBlock(pattern) ? "" : text];
  }
  return undefined;
}
