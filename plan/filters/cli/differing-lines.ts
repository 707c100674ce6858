/** The lines that differ between two configurations. Subtrees that they share are skipped. */
import { type Pattern, UNMATCHED } from "../../../codec/cli/pattern.ts";
import type { Statement } from "../../../codec/cli/statements.ts";
import { type Children, childrenIn } from "../../../model/tree.ts";
import { type PlacedLine, isSameLine, linesFrom } from "../../cli/placed-lines.ts";

/** A line that gets another value appears with both. If lines change places, all whose place may count appear. */
export function differingLines(root: Pattern, before: Children, after: Children): readonly PlacedLine[] {
  return [...linesLacking(root, before, after, []), ...linesLacking(root, after, before, [])];
}

function* linesLacking(
  parent: Pattern,
  own: Children,
  other: Children,
  above: readonly Statement[],
): Iterable<PlacedLine> {
  if (own === other) return;
  const isReordered = orderDiffers(own, other);
  for (const [key, node] of own) {
    const twin = other.get(key);
    if (twin === node && !isReordered) continue;
    const pattern = parent.children.get(node.schema.name);
    if (pattern === undefined) continue;
    const line = { pattern, node, above };
    if (twin === undefined) yield* linesFrom(line);
    else if (!isSameLine(line, twin) || (isReordered && (pattern.isOrdered || pattern.name === UNMATCHED))) yield line;
    if (twin !== undefined && pattern.children.size > 0)
      yield* linesLacking(pattern, childrenIn(node), childrenIn(twin), [...above, line]);
  }
}

function orderDiffers(own: Children, other: Children): boolean {
  const otherKeys = other.keys().filter((key) => own.has(key));
  return own.keys().some((key) => other.has(key) && otherKeys.next().value !== key);
}
