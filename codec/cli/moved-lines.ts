/**
 * A device with `%moves` lines has two layouts for the same settings, and no command returns to the first:
 *
 *     router bgp 1                       router bgp 1
 *      neighbor P remote-as 2             neighbor P remote-as 2
 *      network N                          address-family ipv4
 *                                          network N
 *                                          neighbor P activate
 */
import { type DataTree, childrenIn, nodeKey } from "../../model/tree.ts";
import { dialectOf } from "./dialect.ts";
import { type Pattern, isBlock } from "./pattern.ts";
import { predict } from "./predict/predict.ts";
import { stateOf, treeOf, withMode } from "./predict/state.ts";
import { type Statement, ownText, statementsIn } from "./statements.ts";

/** Moves the lines of top-level blocks to where `shown` has them. Returns the same tree if none moves. */
export function inLayoutOf(tree: DataTree, shown: DataTree): DataTree {
  const dialect = dialectOf(tree.schema);
  if (dialect === undefined) return tree;
  let moved = tree;
  for (const block of statementsIn(dialect.root, tree.roots)) {
    for (const home of missingHomes(block, shown)) {
      const entered = predict(dialect, withMode(stateOf(moved), [block]), home, { isLenient: true });
      if (entered.kind === "accepted" && entered.changes.some(({ isDerived }) => isDerived))
        moved = treeOf(entered.state);
    }
  }
  return moved;
}

/** The blocks that take lines of this one, and that only `shown` has. */
function missingHomes({ pattern, node }: Statement, shown: DataTree): readonly string[] {
  const other = shown.roots.get(nodeKey(node));
  if (other === node) return [];
  return statementsIn(pattern, childrenIn(other))
    .filter((line) => isBlock(line.pattern) && !childrenIn(node).has(nodeKey(line.node)))
    .map((line) => ownText(line))
    .filter((text) => movesLinesTo(pattern, text));
}

function movesLinesTo({ children }: Pattern, home: string): boolean {
  return [...children.values()].some(({ rules }) =>
    rules.some(({ name, argument }) => name === "moves" && argument === home),
  );
}
