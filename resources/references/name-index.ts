/** Where names occur in a configuration: as values, as list keys, and as words of CLI lines and expressions. */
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
  /** Set if the name is one word of the value: the words before it. */
  readonly wordsBefore?: readonly string[];
}

/** The further names that a value stands for, such as each ID of a VLAN range. */
export type Aliases = (text: string, node: DataNode) => readonly string[];

const FREE_TEXT = /(?:^|-)(?:description|remark|comment|contact|body)$|banner|^snmp.*location$/u;
const CLI_MODULE = "tenure-cli";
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
    const words = wordsIn(text, leaf);
    for (const [at, word] of words.entries()) {
      if (!names.has(word) || words.indexOf(word) < at) continue;
      const wordsBefore = words.slice(0, at);
      if ([node.schema.name, ...wordsBefore].some((each) => FREE_TEXT.test(each))) return;
      appendTo(index, word, { path: stack.map(segmentOf), node, leaf, wordsBefore });
    }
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

const NO_WORDS: readonly string[] = [];

/** Of an expression such as `(one || other)`, and of the text of a CLI line. None for any other value. */
function wordsIn(text: string, leaf: Occurrence["leaf"]): readonly string[] {
  if (text.startsWith("(")) return text.split(/[\s()!&|]+/u);
  return leaf.module === CLI_MODULE && text.includes(" ") ? text.split(" ") : NO_WORDS;
}

/** Matches the JSON of each entry that has one of the names. JSON escapes no letter or digit. */
function searchPattern(names: ReadonlySet<string>): RegExp | undefined {
  if (names.size > MAX_SEARCHED_NAMES) return undefined;
  const starts = Array.from(names, (name) => /^[\w./:-]*/u.exec(name)?.[0] ?? "");
  return new RegExp(starts.map((start) => start.replaceAll(".", "\\.")).join("|"), "u");
}
