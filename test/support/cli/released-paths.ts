/**
 * Compares a dialect with its released form. After a release, record the new patterns:
 *
 *     node test/support/cli/record-dialects.ts
 */
import { type Pattern, type Slot, type Token, UNMATCHED } from "../../../codec/cli/pattern.ts";
import { mayMatch } from "../../../codec/cli/reread/rival-patterns.ts";

export const RELEASED_PROFILES = ["frr", "cisco-ios-cli", "arista-eos-cli"];

export function recordFile(profile: string): URL {
  return new URL(`released/${profile}.txt`, import.meta.url);
}

/** One row for each node, indented by depth: its name, kind, precedence and words. */
export function recordOf(block: Pattern, indent = ""): readonly string[] {
  return namedIn(block).flatMap((pattern) => {
    const precedence = pattern.precedence ?? "firm";
    const row = [pattern.name, kindOf(pattern), precedence, ...pattern.tokens.map(tokenText)].join(" ");
    return [indent + row, ...recordOf(pattern, `${indent} `)];
  });
}

/** Each says what is wrong and what to write. */
export function brokenPaths(block: Pattern, rows: readonly string[], path = ""): readonly string[] {
  const released = releasedNodes(rows);
  const names = new Set(released.map(({ name }) => name));
  const added = namedIn(block).filter(({ name }) => !names.has(name));
  const unmarked = added
    .filter(({ precedence }) => precedence !== "fallback")
    .map(({ name }) => `${path}/${name} is new and no fallback. Declare it above @fallback, and do not list it there.`);
  const changed = released.flatMap((node) => {
    const own = `${path}/${node.name}`;
    const pattern = block.children.get(node.name);
    if (pattern === undefined)
      return `${own} is missing. Keep the pattern "${node.words.join(" ")}" in this block, with %name=${node.name}.`;
    const problem = problemOf(node, pattern, added);
    return problem === undefined ? brokenPaths(pattern, node.below, own) : `${own} ${problem}`;
  });
  return [...changed, ...unmarked];
}

interface ReleasedNode {
  readonly name: string;
  readonly kind: string;
  readonly precedence: string;
  readonly words: readonly string[];
  readonly below: string[];
}

function releasedNodes(rows: readonly string[]): readonly ReleasedNode[] {
  const nodes: ReleasedNode[] = [];
  for (const row of rows) {
    const [name = "", kind = "", precedence = "", ...words] = row.split(" ");
    if (name === "") nodes.at(-1)?.below.push(row.slice(1));
    else nodes.push({ name, kind, precedence, words, below: [] });
  }
  return nodes;
}

function problemOf(node: ReleasedNode, pattern: Pattern, added: readonly Pattern[]): string | undefined {
  const kind = kindOf(pattern);
  const keepsKind = kind === node.kind || kind === `${node.kind}-block`;
  if (!keepsKind || !keepsWords(node.words, pattern)) {
    const now = `${kind} "${pattern.tokens.map(tokenText).join(" ")}"`;
    return `was the ${node.kind} "${node.words.join(" ")}", and is the ${now}. Restore it. Restrict its input with %syntax, and give another form of the line its own %name.`;
  }
  if ((pattern.precedence ?? "firm") !== node.precedence)
    return node.precedence === "firm"
      ? "has become a fallback. List its name after @fallback, under its block."
      : "was a fallback. Declare it above @fallback, and do not list it there.";
  const rival = added.find((each) => takesUntranslated(each, pattern));
  return (
    rival &&
    `may lose lines to the new pattern ${rival.name}. The paths of a block, a group or a fallback are not translated. Extend the released pattern instead, with %syntax or %if.`
  );
}

/** A line is tried before any group. Otherwise more keywords win, and then the earlier pattern. */
function takesUntranslated(added: Pattern, released: Pattern): boolean {
  const isTranslated = added.children.size + released.children.size === 0 && released.precedence !== "fallback";
  if (isTranslated || !mayMatch(released, added.tokens)) return false;
  if (added.has.inline !== released.has.inline)
    return added.has.inline === undefined && added.tokens.length > released.tokens.length;
  const keywords = ({ tokens }: Pattern): number => tokens.filter((token) => typeof token === "string").length;
  return (keywords(added) - keywords(released) || released.rank - added.rank) > 0;
}

/** An entry or a container may gain an optional value, which is a new leaf in it. */
function keepsWords(words: readonly string[], { tokens, kind, value }: Pattern): boolean {
  const gainsValue = kind !== "leaf" && value?.isOptional === true && tokens[words.length] === value;
  const compared = gainsValue ? tokens.slice(0, -1) : tokens;
  if (compared.length !== words.length) return false;
  return compared.every((token, at) => (typeof token === "string" ? token === words[at] : keepsSlot(words[at], token)));
}

/** An enumeration may gain words, and a string may become longer or optional. */
function keepsSlot(word: string, slot: Slot): boolean {
  const [, bracket, name, type = "", optional] = /^([<{])([\w-]+):([^?]+)(\?)?.$/u.exec(word) ?? [];
  if (bracket !== (slot.role === "key" ? "<" : "{") || name !== slot.name) return false;
  // An optional number is stored as a string.
  if (slot.isOptional === true ? optional === undefined && type === "number" : optional !== undefined) return false;
  const now = typeText(slot);
  if (type === "word" && now === "text") return true;
  return type.split("|").every((each) => now.split("|").includes(each));
}

function namedIn({ children }: Pattern): readonly Pattern[] {
  return [...children.values()].filter(({ name }) => name !== UNMATCHED);
}

function kindOf({ kind, has, children }: Pattern): string {
  if (has.toggle !== undefined) return "toggle";
  if (has.text !== undefined) return `${kind}-text`;
  if (has.inline !== undefined) return `${kind}-group`;
  return children.size > 0 ? `${kind}-block` : kind;
}

function tokenText(token: Token): string {
  if (typeof token === "string") return token;
  const text = `${token.name}:${typeText(token)}${token.isOptional === true ? "?" : ""}`;
  return token.role === "key" ? `<${text}>` : `{${text}}`;
}

function typeText({ type, shape }: Slot): string {
  return type === "secret" && shape !== undefined ? "secret-word" : type;
}
