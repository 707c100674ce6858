/** Reads the `patterns` of a profile and of the profiles that it extends. */
import { BODY, PROPERTIES, type Pattern, REST_TYPES, type Slot, type Token, UNMATCHED, WORD_TYPES } from "./pattern.ts";
import { CliTextError, type Line, splitLines } from "./split-lines.ts";

interface Draft extends Pick<Pattern, "tokens" | "has"> {
  readonly children: Map<string, Draft>;
}

/** YANG has no recursion, so unmatched lines nest only this deep. */
const UNMATCHED_DEPTH = 8;
const IDENTIFIER = /^[a-z_][\w.-]*$/iu;

/** A later pattern extends the earlier one of its name. Throws CliTextError. */
export function readPatterns(texts: readonly string[], isOrdered: boolean): Pattern {
  const root: Draft = { tokens: [], has: { block: true, ...(isOrdered && { ordered: true }) }, children: new Map() };
  for (const text of texts) addLines(root, splitLines(text, { ignore: [/^\s*#/u], blocks: [] }));
  return finished("", root, 0);
}

function addLines(parent: Draft, lines: readonly Line[], outer?: Draft): void {
  const taken = new Set([UNMATCHED, BODY, "status", ...slotsOf(parent.tokens).map(({ name }) => name)]);
  for (const line of lines) {
    const words = line.text.match(/%[\w-]+="[^"]*"|\S+/gu) ?? [];
    const tokens = words.filter((word) => !word.startsWith("%")).map((word) => tokenOf(word, line));
    const has: Draft["has"] = Object.fromEntries(
      words.filter((word) => word.startsWith("%")).map((word) => propertyOf(word, line)),
    );
    const literals = tokens.filter((token) => typeof token === "string");
    const name = String(has.name ?? literals.join("-").replace(/[^\w.-]/gu, ""));
    if (taken.has(name) || !IDENTIFIER.test(name))
      throw new CliTextError(line, `the name "${name}" is invalid or in use; give another with %name=NAME`);
    taken.add(name);
    const model =
      has.like === undefined
        ? parent.children.get(name)
        : (parent.children.get(String(has.like)) ?? outer?.children.get(String(has.like)));
    if (has.like !== undefined && model === undefined)
      throw new CliTextError(line, "%like names no earlier pattern of this block or the one around it");
    // A line that only leads to its children keeps the properties.
    const kept = has.like === undefined && line.children.length > 0 ? model?.has : {};
    const draft: Draft = { tokens, has: { ...kept, ...has }, children: new Map(model?.children) };
    parent.children.set(name, draft);
    addLines(draft, line.children, parent);
    const problem = shapeProblem(draft);
    if (problem !== undefined) throw new CliTextError(line, problem);
  }
}

function tokenOf(word: string, line: Line): Token {
  if (!/^[<{]/u.test(word)) return word;
  const [, key, keyType = "word"] = /^<([a-z][\w-]*)(?::(\S+))?>$/u.exec(word) ?? [];
  const [, name = "value", type = "", mark] = /^\{(?:([a-z][\w-]*):)?([^?]+)(\?)?\}$/u.exec(word) ?? [];
  const slot: Slot =
    key === undefined
      ? { role: "value", name, type, isOptional: mark !== undefined }
      : { role: "key", name: key, type: keyType };
  const types = [...Object.keys(WORD_TYPES), ...REST_TYPES];
  if (types.includes(slot.type) || /^[\w-]+(?:\|[\w-]+)+$/u.test(slot.type)) return slot;
  throw new CliTextError(
    line,
    `${word} is not <NAME>, <NAME:TYPE> or {TYPE}; the types are ${types.join(", ")} and A|B`,
  );
}

function propertyOf(word: string, line: Line): readonly [string, string | true] {
  const [, name = "", argument] = /^%([^=]*)(?:="?(.*?)"?)?$/u.exec(word) ?? [];
  if (!PROPERTIES.some((each) => each === name))
    throw new CliTextError(line, `no property %${name}; known: ${PROPERTIES.join(", ")}`);
  if (
    argument === undefined &&
    ["default", "erases", "exit", "like", "members", "negate", "name", "names", "needs", "remove", "with"].includes(
      name,
    )
  )
    throw new CliTextError(line, `%${name} needs an argument: %${name}=TEXT`);
  if ((name === "names" || name === "permanent") && !isRegExp(argument ?? ""))
    throw new CliTextError(line, `the argument of %${name} is not a regular expression`);
  return [name, argument ?? true];
}

export function isRegExp(text: string): boolean {
  try {
    return new RegExp(text, "u").unicode;
  } catch {
    return false;
  }
}

function shapeProblem(draft: Draft): string | undefined {
  const slots = slotsOf(draft.tokens);
  if (slots.filter(({ role }) => role === "value").length > 1) return "a pattern has at most one value";
  if (new Set(slots.map(({ name }) => name)).size < slots.length) return "two keys have the same name";
  if (slots.some((slot) => (REST_TYPES.has(slot.type) || slot.isOptional === true) && slot !== draft.tokens.at(-1)))
    return "text, note, secret, numbers and an optional value must come last";
  if (slots.some(({ role, type }) => role === "key" && type === "secret")) return "a key cannot be a secret";
  if (slots.some(({ type }) => type === "numbers") && kindOf(draft) !== "numbers")
    return "a pattern with numbers has no keys or children";
  const isPlain = slots.length === 0 && kindOf(draft) === "leaf";
  return draft.has.toggle === undefined || isPlain ? undefined : "a pattern with %toggle has only literal words";
}

function slotsOf(tokens: readonly Token[]): readonly Slot[] {
  return tokens.filter((token) => typeof token !== "string");
}

function isParent({ children, has }: Draft): boolean {
  return children.size > 0 || (has.block ?? has.inline ?? has.ordered) !== undefined;
}

function kindOf(draft: Draft): Pattern["kind"] {
  const slots = slotsOf(draft.tokens);
  if (slots.some(({ role }) => role === "key")) return "list";
  if (isParent(draft) || draft.has.text !== undefined) return "container";
  return slots[0]?.type === "numbers" ? "numbers" : "leaf";
}

function finished(name: string, draft: Draft, rank: number): Pattern {
  const { tokens, has } = draft;
  const children = new Map([...draft.children].map(([key, child], at) => [key, finished(key, child, at)]));
  if (isParent(draft)) children.set(UNMATCHED, unmatched(has.ordered !== undefined, UNMATCHED_DEPTH, children.size));
  const slots = slotsOf(tokens);
  const [keys, value] = [slots.filter(({ role }) => role === "key"), slots.find(({ role }) => role === "value")];
  return { name, kind: kindOf(draft), tokens, keys, value, has, rank, isOrdered: false, children };
}

const TEXT: Slot = { role: "key", name: "text", type: "note" };
const SECRET: Slot = { role: "value", name: "secret", type: "secret", isOptional: true };

/** In an unknown block the order may have a meaning, so it is kept. */
function unmatched(isOrdered: boolean, depth: number, rank: number): Pattern {
  const children = new Map(depth === 1 ? [] : [[UNMATCHED, unmatched(true, depth - 1, 0)]]);
  const has = { text: true, full: true } as const;
  return {
    name: UNMATCHED,
    kind: "list",
    tokens: [TEXT, SECRET],
    keys: [TEXT],
    value: SECRET,
    has,
    rank,
    isOrdered,
    children,
  };
}
