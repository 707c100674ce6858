/** How two configurations of a CLI device differ, line by line. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { UNMATCHED, isBlock, needsChild } from "../../../codec/cli/pattern.ts";
import {
  MASK,
  type Statement,
  bodyOf,
  groupText,
  hasSecret,
  inGroup,
  maskedText,
  ownText,
} from "../../../codec/cli/statements.ts";
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import { type Children, type DataNode, type DataTree, childrenIn } from "../../../model/tree.ts";
import { displayValue } from "../../../model/value.ts";
import { pathOf } from "../../cli/placed-lines.ts";

/** Each number of a set counts as a line. A group, or a block that is shown only with lines in it, does not. */
export interface LineDifference extends Statement {
  readonly path: InstancePath;
  /** The path as text. */
  readonly key: string;
  /** The blocks and groups around it, outermost first. */
  readonly above: readonly Statement[];
  readonly from: LineText | undefined;
  readonly to: LineText | undefined;
}

interface LineText {
  readonly exact: string;
  /** Without its secret, which a device may store in another form. */
  readonly masked: string;
}

/** A block comes before its lines. */
export function lineDifferences({ root }: Dialect, from: DataTree, to: DataTree): readonly LineDifference[] {
  return [...differencesIn(root, [], from.roots, to.roots)];
}

function* differencesIn(
  parent: Statement["pattern"],
  above: readonly Statement[],
  from: Children,
  to: Children,
): Iterable<LineDifference> {
  for (const [key, node] of new Map([...from, ...to])) {
    const pattern = parent.kind === "numbers" ? parent : parent.children.get(node.schema.name);
    if (pattern !== undefined) yield* differencesAt({ pattern, node, above }, from.get(key), to.get(key));
  }
}

/** Of one line and the lines below it. */
export function* differencesAt(
  { pattern, node, above }: Statement & Pick<LineDifference, "above">,
  old: DataNode | undefined,
  next: DataNode | undefined,
): Iterable<LineDifference> {
  if (old === next) return;
  const chain = [...above, { pattern, node }];
  const from = old && textOf({ pattern, node: old });
  const to = next && textOf({ pattern, node: next });
  if (!needsChild(pattern) && from?.exact !== to?.exact) {
    const path = pathOf({ pattern, node, above });
    yield { pattern, node, path, key: formatInstancePath(path), above, from, to };
  }
  yield* differencesIn(pattern, chain, childrenIn(old), childrenIn(next));
}

function textOf(line: Statement): LineText {
  const number = line.node.kind === "leaf-list-entry" ? displayValue(line.node.value) : "";
  const own = ownText(line, line.pattern.kind === "numbers" ? number : undefined);
  const exact = [own, bodyOf(line.node) ?? []].flat().join("\n");
  return { exact, masked: hasSecret(line) ? ownText(line, MASK) : exact };
}

/** The key of the block or group that holds the line. */
export function parentKey({ path }: Pick<LineDifference, "path">): string {
  return formatInstancePath(path.slice(0, -1));
}

/** It is one of many, as a route or a neighbor is, and no setting of its block. */
export function isKeyed({ pattern }: Statement): boolean {
  return pattern.kind === "list" && pattern.name !== UNMATCHED;
}

/** As `router bgp 64500 > neighbor 192.0.2.1 shutdown`. */
export function wholeLine({ pattern, above, from, to }: LineDifference): string {
  const blocks = above.flatMap((each, at) => (isBlock(each.pattern) ? maskedText(above.slice(0, at + 1)) : []));
  return [...blocks, inGroup(groupText(above), (to ?? from)?.masked ?? "", pattern.negation)].join(" > ");
}

/** `from` is the expected line, and `to` the one that was found. */
export function differenceText(difference: LineDifference): string {
  const { from, to } = difference;
  const line = JSON.stringify(wholeLine(difference));
  if (from === undefined) return `extra line ${line}`;
  if (to === undefined) return `missing line ${line}`;
  return from.masked === to.masked ? `another secret in ${line}` : `${line} instead of ${JSON.stringify(from.masked)}`;
}
