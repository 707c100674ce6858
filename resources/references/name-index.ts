/** Where names occur in a configuration: as values, as list keys, and as words of longer values. */
import { appendTo } from "../../model/grouped.ts";
import { mayMatch } from "../../model/packed-entries.ts";
import type { InstancePath } from "../../model/path.ts";
import type { LeafListSchema, LeafSchema } from "../../model/schema.ts";
import { type Children, type DataNode, type DataTree, hasChildren, pathText, segmentOf } from "../../model/tree.ts";

export interface Occurrence {
  /** A leaf or leaf-list entry, or the list entry of a key. */
  readonly path: InstancePath;
  readonly node: DataNode;
  readonly leaf: LeafSchema | LeafListSchema;
  /** Set if the name is one word of the value: the words before it in its line. A value may have the name several times. */
  readonly wordsBefore?: readonly string[];
  /** The value has several lines, like an IOS-XR route policy. */
  readonly isProgram?: boolean;
}

interface Word {
  readonly name: string;
  readonly wordsBefore: readonly string[];
}

/** The further names that a value stands for, such as each ID of a VLAN range. */
export type Aliases = (text: string, node: DataNode) => readonly string[];

const FREE_TEXT =
  /(?:^|-)(?:descriptions?|remarks?|comment|contact|body|message|announcement|location|full-name|text)$|banner/u;
const SEPARATORS = /[\s()[\]{}!&|,;"]+/u;
const SEPARATED = new RegExp(`${SEPARATORS.source}|\\.[a-zA-Z]`, "u");
/** With more names, searching the text of an entry costs more than unpacking it. */
const MAX_SEARCHED_NAMES = 50;

/** Free text, such as a description, has no names. One walk, which without `aliases` unpacks only entries that have a name. */
export function indexNames(
  tree: DataTree,
  names: ReadonlySet<string>,
  aliases?: Aliases,
): ReadonlyMap<string, readonly Occurrence[]> {
  const index = new Map<string, Occurrence[]>();
  const pattern = aliases === undefined ? searchPattern(names) : undefined;
  const stack: DataNode[] = [];

  const examine = (node: DataNode, leaf: Occurrence["leaf"], text: string): void => {
    const spellings = aliases === undefined ? [text] : new Set([text, ...aliases(text, node)]);
    for (const name of spellings)
      if (names.has(name) && !FREE_TEXT.test(node.schema.name))
        appendTo(index, name, { path: stack.map(segmentOf), node, leaf });
    const words = SEPARATED.test(text) && pattern?.test(text) !== false ? namesIn(text, names) : [];
    if (words.length === 0 || FREE_TEXT.test(node.schema.name)) return;
    const path = stack.map(segmentOf);
    const isProgram = text.trim().includes("\n");
    for (const { name, wordsBefore } of words) appendTo(index, name, { path, node, leaf, wordsBefore, isProgram });
  };
  const visit = (children: Children): void => {
    for (const node of children.values()) {
      if (pattern !== undefined && !mayMatch(node, pattern)) continue;
      stack.push(node);
      if ("value" in node) examine(node, node.schema, pathText(node.value));
      if (node.kind === "entry")
        for (const [at, leaf] of node.schema.keys.entries()) {
          const key = node.keys[at];
          if (key !== undefined) examine(node, leaf, pathText(key));
        }
      if (hasChildren(node)) visit(node.children);
      stack.pop();
    }
  };
  if (names.size > 0) visit(tree.roots);
  return index;
}

/**
 * The names among the words of a value, up to a comment or free text in each line.
 *
 *     if destination in CUST then     if, destination, in, CUST, then
 *     LIMIT(CUST, 10)                 LIMIT, CUST, 10
 *     (one || !other)                 one, other
 *     acme.inet.0                     acme, acme.inet, acme.inet.0
 */
function namesIn(text: string, names: ReadonlySet<string>): readonly Word[] {
  const found: Word[] = [];
  for (const line of text.split("\n")) {
    const words = line.split(SEPARATORS).filter((word) => word !== "");
    for (const [at, word] of words.entries()) {
      for (const name of stemsOf(word))
        if (name !== text && names.has(name)) found.push({ name, wordsBefore: words.slice(0, at) });
      if (word.startsWith("#") || FREE_TEXT.test(word)) break;
    }
  }
  return found;
}

/** A dot before a digit ends no name: it is in an address, or starts the number of a subinterface. */
function stemsOf(word: string): readonly string[] {
  return [...Array.from(word.matchAll(/\.(?=[a-z])/giu), ({ index }) => word.slice(0, index)), word];
}

/** Matches the JSON of each entry that has one of the names. JSON escapes no letter or digit. */
function searchPattern(names: ReadonlySet<string>): RegExp | undefined {
  if (names.size > MAX_SEARCHED_NAMES) return undefined;
  const starts = Array.from(names, (name) => /^[\w./:-]*/u.exec(name)?.[0] ?? "");
  return new RegExp(starts.map((start) => start.replaceAll(".", "\\.")).join("|"), "u");
}
