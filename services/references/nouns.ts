/** Without a leafref, only the words around a name say which kind of entry it means: `input-policer gold`. */
import { UNMATCHED } from "../../codec/cli/pattern.ts";
import { type DataSchemaNode, ancestorsOf } from "../../model/schema.ts";
import { childrenIn } from "../../model/tree.ts";
import type { Occurrence } from "../../resources/references/name-index.ts";

/** The words, in the singular, for the entries of a list. */
export type Noun = ReadonlySet<string>;

export type Place = Pick<Occurrence, "node" | "wordsBefore">;

const FILLERS: ReadonlySet<string> = new Set(["", "name", "id", "of", "ip", "config", "no", UNMATCHED]);

/** How a program refers to a list without its noun, as in `if destination in CUST`. */
const HINTS: ReadonlyMap<string, string> = new Map([
  ["destination", "prefix"],
  ["source", "prefix"],
  ["next-hop", "prefix"],
  ["apply", "route-policy"],
]);
/** In `delete community not in OLD`, the noun is this far from the name. */
const NEAR_WORDS = 3;

export function nounIn(...names: readonly string[]): Noun {
  const words = names.flatMap((name) => name.toLowerCase().split(/[-_]/u));
  const spelled = words.flatMap((word) => (word === "acl" ? ["access", "list"] : word));
  return new Set(spelled.map(singular).filter((word) => !FILLERS.has(word)));
}

function singular(word: string): string {
  return word.replace(/ies$/u, "y").replace(/(?<=ss|x)es$|(?<!s)s$/u, "");
}

/** A container that repeats the name of its list may say more: `forwarding-classes/class`. */
export function nounOf({ node: { schema }, wordsBefore = [] }: Place): Noun {
  const own = nounIn(schema.name, ...wordsBefore);
  const container = containerOf(schema);
  const isPlural = container?.name.endsWith("s") === true;
  const outer = nounIn(container?.name ?? "");
  return isPlural && [...own].every((word) => outer.has(word)) ? outer : own;
}

/** How much the words around a name suggest an entry of this noun. 0 if they share none. */
export function likeness({ node, leaf, wordsBefore = [], isProgram }: Occurrence, noun: Noun): number {
  // The name of the node says what the program is, and not what it uses.
  if (isProgram === true)
    return 2 * overlap(nounIn(...wordsBefore.slice(-NEAR_WORDS).map((word) => HINTS.get(word) ?? word)), noun);
  const own = overlap(nounIn(node.schema.name, leaf.name, ...wordsBefore), noun);
  // The container of a value says what it is, as in `policer/input`. That of a whole entry only groups it.
  const container = childrenIn(node).size > 0 ? undefined : containerOf(node.schema);
  return 2 * own + overlap(nounIn(container?.name ?? ""), noun);
}

/** The words around a name have the entry's whole noun, as `hello-authentication-key-chain` has `key-chain`. */
export function hasWholeNoun({ node, leaf, wordsBefore = [] }: Occurrence, entry: Place): boolean {
  const spelled = (noun: Noun): string => [...noun].join("");
  const noun = spelled(nounIn(entry.node.schema.name, ...(entry.wordsBefore ?? [])));
  return noun !== "" && spelled(nounIn(node.schema.name, leaf.name, ...wordsBefore)).includes(noun);
}

/** It tells `classifiers/dscp` from `rewrite-rules/dscp`. */
export function sharesContainer({ node }: Place, entry: Place): boolean {
  const name = containerOf(entry.node.schema)?.name;
  return ancestorsOf(node.schema)
    .slice(-2)
    .some((each) => each.name === name);
}

/** From 0 for no common word to 1 for the same words. */
export function overlap(one: Noun, other: Noun): number {
  const common = [...one].filter((word) => other.has(word)).length;
  return common === 0 ? 0 : common / (one.size + other.size - common);
}

function containerOf({ parent }: DataSchemaNode): DataSchemaNode | undefined {
  return parent?.kind === "container" ? parent : undefined;
}
