/** A whole configuration in its vendor's text, or as the indented tree that plans use. */
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type Children, type DataTree, hasChildren, isUserOrdered, segmentOf } from "../../model/tree.ts";
import { visibleText } from "../../model/visible-text.ts";
import { nodeToJson } from "../documents/node-json.ts";
import { type Change, nestedDiff } from "./nested-diff.ts";
import { dialectOf } from "../../codec/cli/dialect.ts";
import { configText } from "../../codec/cli/print-lines.ts";
import { setLines } from "../../codec/set-text/print-set-text.ts";
import { setSyntaxOf } from "../../codec/set-text/syntax.ts";

export function hasVendorText(schema: Schema): boolean {
  return (dialectOf(schema) ?? setSyntaxOf(schema)) !== undefined;
}

/** The mark that starts a comment in the vendor's text. */
export function commentMark(schema: Schema): string {
  return dialectOf(schema)?.ignore.some((each) => each.test("! text")) === true ? "!" : "#";
}

/**
 * The lines of a CLI device, or the `set` lines of Junos or SR Linux. Undefined for other modules. Redacted secrets are
 * fingerprints. Control characters are not escaped, so that the text can be loaded again.
 */
export function vendorText({ schema, roots }: DataTree): string | undefined {
  const dialect = dialectOf(schema);
  if (dialect !== undefined) return configText(dialect, roots);
  const syntax = setSyntaxOf(schema);
  return (
    syntax &&
    setLines(syntax, roots)
      .map((line) => `${line}\n`)
      .join("")
  );
}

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
