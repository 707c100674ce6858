/** The desired configuration of a CLI device, as the device would show it. */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { type Pattern, needsChild } from "../../codec/cli/pattern.ts";
import { treeFromItems } from "../../codec/items.ts";
import { formatDiagnostic } from "../../model/diagnostic.ts";
import type { Item } from "../../model/item.ts";
import type { Schema } from "../../model/schema.ts";
import { type Children, type DataTree, NO_CHILDREN, hasChildren } from "../../model/tree.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { type CliState, stateOf, treeOf } from "../../codec/cli/predict/state.ts";

type Items = DesiredDevice["items"];

/** All rounds of a rule ask for the same device. One tree is kept, because a fleet's would fill the memory. */
let latest: { readonly items: Items; readonly state: CliState } | undefined;

/** Shared, so that its indexes are built once. */
export function presentState(dialect: Dialect, schema: Schema, items: Items | undefined): CliState {
  if (items === undefined) return stateOf({ schema, roots: NO_CHILDREN });
  if (latest?.items !== items || latest.state.schema !== schema)
    latest = {
      items,
      state: stateOf(
        shownTree(
          dialect,
          schema,
          Array.from(items.values(), ({ item }) => item),
        ),
      ),
    };
  return latest.state;
}

export function presentTree(dialect: Dialect, schema: Schema, items: Items): DataTree {
  return treeOf(presentState(dialect, schema, items));
}

export function shownTree(dialect: Dialect, schema: Schema, items: readonly Item[]): DataTree {
  const tree = treeFromItems(schema, items);
  if (tree.kind === "error") throw new RangeError(tree.diagnostics.map(formatDiagnostic).join("; "));
  return { schema, roots: withoutEmpty(dialect.root, tree.value.roots) };
}

/** Desired state keeps a group after its last line is deleted. */
function withoutEmpty(parent: Pattern, children: Children): Children {
  const kept = new Map(children);
  for (const [key, node] of children) {
    const pattern = parent.children.get(node.schema.name);
    if (pattern === undefined || pattern.children.size === 0 || !hasChildren(node)) continue;
    const below = withoutEmpty(pattern, node.children);
    if (below.size === 0 && needsChild(pattern)) kept.delete(key);
    else kept.set(key, { ...node, children: below });
  }
  return kept;
}
