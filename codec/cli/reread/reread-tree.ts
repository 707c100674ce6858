/** A configuration as another dialect would have read it from the device. */
import type { Schema } from "../../../model/schema.ts";
import { type Children, type DataTree, childrenIn } from "../../../model/tree.ts";
import type { Dialect } from "../dialect.ts";
import type { Pattern } from "../pattern.ts";
import { linesIn } from "../print-lines.ts";
import { treeOfLines } from "../read-lines.ts";
import { type Line, isIgnoredRow } from "../split-lines.ts";
import { bodyOf } from "../statements.ts";
import { type Identify, withIdentities } from "../line-identity.ts";

export interface CliModel {
  readonly schema: Schema;
  readonly dialect: Dialect;
  readonly identify?: Identify;
}

/** A secret that is not in clear text is read as the words of its fingerprint. Throws CliTextError. */
export function rereadTree(roots: Children, from: Dialect, to: CliModel): DataTree {
  const block = (parent: Pattern, children: Children, depth: number): readonly Line[] =>
    linesIn(parent, children)
      .filter(({ text }) => !isIgnored(to.dialect, text, depth))
      .map(({ text, pattern, node }) => ({
        text,
        number: 0,
        body: bodyOf(node),
        children: block(pattern, childrenIn(node), depth + 1),
      }));
  return withIdentities(treeOfLines(to.schema, to.dialect, block(from.root, roots, 0)), to.identify);
}

export function isIgnored(dialect: Dialect, text: string, depth: number): boolean {
  return isIgnoredRow(dialect, dialect.indent.repeat(depth) + text);
}
