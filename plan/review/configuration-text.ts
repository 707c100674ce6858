/** A whole configuration as the indented tree that plans use. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { type Children, type DataTree, hasChildren, isUserOrdered, segmentOf } from "../../model/tree.ts";
import { visibleText } from "../../model/visible-text.ts";
import { nodeToJson } from "../documents/node-json.ts";
import { type Change, nestedDiff } from "./nested-diff.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { configText } from "../../codec/cli/print-lines.ts";

export function configurationTree({ schema, roots }: DataTree): string {
  const dialect = dialectOf(schema);
  if (dialect !== undefined) return configText(dialect, roots).split("\n").map(visibleText).join("\n");
  const lines = nestedDiff([...nodesOf(roots, [])]);
  return lines.map(({ depth, text }) => `${"  ".repeat(depth)}${visibleText(text)}\n`).join("");
}

/** Leafs first. */
function* nodesOf(children: Children, parent: InstancePath): Iterable<Change> {
  for (const node of [...children.values()].sort((a, b) => Number(hasChildren(a)) - Number(hasChildren(b)))) {
    const path = [...parent, segmentOf(node)];
    const change = { op: "create", path: formatInstancePath(path), keepsOrder: isUserOrdered(node.schema) } as const;
    yield hasChildren(node) ? change : { ...change, after: nodeToJson(node) };
    if (hasChildren(node)) yield* nodesOf(node.children, path);
  }
}
