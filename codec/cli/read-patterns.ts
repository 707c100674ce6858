/** Reads the `patterns` of a profile and of the profiles that it extends. */
import { INTERFACE, interfaceType } from "./grammar/interface-names.ts";
import { readGrammar } from "./grammar/read-grammar.ts";
import { NotationError, termText } from "./grammar/term.ts";
import { BUILT_IN_TYPES } from "./grammar/word-types.ts";
import {
  BODY,
  PROPERTIES,
  type Pattern,
  type Rule,
  type Spelling,
  type Token,
  UNMATCHED,
  isInnerText,
} from "./pattern.ts";
import { type Draft, type Traits, finished, isParent, shapeProblem, slotsOf } from "./patterns/draft.ts";
import { markFallbacks } from "./patterns/fallbacks.ts";
import { type Fragments, type PatternLine, withFragments } from "./patterns/fragments.ts";
import { type Declared, readCondition, readRules, selectorOf } from "./patterns/rule.ts";
import { tokenOf } from "./patterns/slot.ts";
import { readTemplates } from "./patterns/template.ts";
import { CliTextError, splitLines } from "./split-lines.ts";

/** The lines below one pattern, in one text. */
interface Section {
  readonly parent: Draft;
  /** The parent and the blocks around it, innermost first. */
  readonly blocks: readonly Draft[];
  readonly declared: Declared;
  readonly seen: Map<string, PatternLine>;
  /** From `@each`. */
  readonly common: Rule[];
}

const IDENTIFIER = /^[a-z_][\w.-]*$/iu;

/** A later pattern extends the earlier one of its name. Throws CliTextError. */
export function readPatterns(
  texts: readonly string[],
  isOrdered: boolean,
  traits: Traits = { negation: "no" },
): Pattern {
  const has: Draft["has"] = { block: true, ...(isOrdered && { ordered: true }) };
  const root: Draft = { tokens: [], has, ownRules: [], spellings: [], children: new Map() };
  const declared: Declared = { types: new Map(BUILT_IN_TYPES), selectors: new Map() };
  const fragments: Fragments = new Map();
  for (const text of texts) {
    const lines = splitLines(text, { ignore: [/^\s*#/u], blocks: [] });
    addLines(root, withFragments(lines, fragments), [], declared);
  }
  return finished("", root, traits);
}

function addLines(parent: Draft, lines: readonly PatternLine[], outer: readonly Draft[], declared: Declared): void {
  const section: Section = { parent, blocks: [parent, ...outer], declared, seen: new Map(), common: [] };
  for (const line of lines) {
    const all = line.text.match(/%[\w-]+="[^"]*"|\S+/gu) ?? [];
    const words = all.filter((word) => !word.startsWith("%"));
    const properties = all.filter((word) => word.startsWith("%"));
    try {
      if (words[0] === "@blocks") addToBlocks(section, { ...line, text: all.slice(1).join(" ") });
      else if (words[0] === "@amend") amend(section, line, words.slice(1), readRules(properties, declared));
      else if (line.text.startsWith("@")) declare(section, words, properties);
      else if (words.includes("=>")) parent.spellings.push(spellingOf(line, words, properties, declared));
      else addPattern(section, line, words, [...readRules(properties, declared), ...section.common]);
    } catch (error) {
      throw error instanceof NotationError ? new CliTextError(line, `${words.join(" ")}: ${error.message}`) : error;
    }
  }
}

/** To those declared so far, at any depth. A group is no block. */
function addToBlocks({ parent, blocks, declared }: Section, line: PatternLine): void {
  const found = new Set(parent.children.values());
  for (const draft of found) for (const child of draft.children.values()) found.add(child);
  const takesLine = (draft: Draft): boolean => isParent(draft) && draft.has.inline === undefined;
  for (const block of [...found].filter(takesLine)) addLines(block, [line], blocks, declared);
}

/** `-NAME` drops an inherited property. The draft is copied, because `%like` shares it between blocks. */
function amend(
  section: Section,
  line: PatternLine,
  [name = "", ...dropped]: readonly string[],
  rules: readonly Rule[],
): void {
  const old = section.parent.children.get(name);
  if (old === undefined) throw new NotationError(`this block has no pattern named "${name}"`);
  const unknown = dropped.find((word) => !word.startsWith("-") || !Object.hasOwn(PROPERTIES, word.slice(1)));
  if (unknown !== undefined)
    throw new NotationError(`write %PROPERTY to add one, or -PROPERTY to drop one, not ${unknown}`);
  const ownRules = [...old.ownRules.filter((rule) => !dropped.includes(`-${rule.name}`)), ...rules];
  const draft: Draft = {
    ...old,
    tokens: withSyntax(old.tokens, rules),
    has: unconditional(ownRules),
    ownRules,
    spellings: [...old.spellings],
    children: new Map(old.children),
  };
  setDraft(section, name, draft, line);
}

function setDraft({ parent, blocks, declared }: Section, name: string, draft: Draft, line: PatternLine): void {
  parent.children.set(name, draft);
  if (line.children.length > 0) addLines(draft, line.children, blocks, declared);
  const problem = shapeProblem(draft);
  if (problem !== undefined) throw new NotationError(problem);
}

/** A base that has lost the spelling since is no error. */
function forgetSpellings({ spellings }: Draft, grammar: string): void {
  spellings.splice(0, Infinity, ...spellings.filter((each) => termText(each.grammar) !== grammar));
}

function declare({ parent, declared, common }: Section, words: readonly string[], properties: readonly string[]): void {
  const [directive = "", name = "", ...rest] = words;
  if (BUILT_IN_TYPES.has(name) && directive === "@type") throw new NotationError(`${name} is a built-in type`);
  if (directive === "@type") declared.types.set(name, readGrammar(rest.join(" "), declared.types));
  else if (directive === "@interfaces") declared.types.set(INTERFACE, interfaceType(words.slice(1)));
  else if (directive === "@condition") declared.selectors.set(`@${name}`, selectorOf(rest.join(" "), declared));
  else if (directive === "@each") common.push(...readRules(properties, declared));
  else if (directive === "@forget") forgetSpellings(parent, words.slice(1).join(" "));
  else if (directive === "@fallback") markFallbacks(parent, words.slice(1));
  else
    throw new NotationError(
      `${directive} is not one of @type, @interfaces, @condition, @define NAME, @use NAME, @each, @blocks, @amend, @forget and @fallback`,
    );
}

function spellingOf(
  line: PatternLine,
  words: readonly string[],
  properties: readonly string[],
  declared: Declared,
): Spelling {
  if (line.children.length > 0) throw new NotationError("a spelling can have no lines below it");
  const arrow = words.indexOf("=>");
  const result = words.slice(arrow + 1).join(" ");
  return {
    grammar: readGrammar(words.slice(0, arrow).join(" "), declared.types),
    ...(result.startsWith("! ") ? { commands: [], remedy: result.slice(2) } : { commands: readTemplates(result) }),
    conditions: properties.map((each) => readCondition(each, declared)),
  };
}

function addPattern(section: Section, line: PatternLine, words: readonly string[], rules: readonly Rule[]): void {
  const { parent, blocks, declared } = section;
  if (words.length === 0) throw new NotationError("indent a row of properties below its pattern");
  const tokens = words.map((word, at) => tokenOf(word, declared.types, at === words.length - 1));
  const { name: given, like } = unconditional(rules);
  const literals = tokens.filter((token) => typeof token === "string");
  const name = String(given ?? literals.join("-").replace(/[^\w.-]/gu, ""));
  if (!isFree(section, name, line, tokens))
    throw new NotationError(`the name "${name}" is invalid or in use; give another with %name=NAME`);
  section.seen.set(name, line);
  const model = like === undefined ? parent.children.get(name) : earlierPattern(blocks, String(like));
  // A line that only leads to its children keeps the properties.
  const kept = like === undefined && line.children.length > 0 ? model : undefined;
  const ownRules = [...(kept?.ownRules ?? []), ...rules];
  const draft: Draft = {
    tokens: withSyntax(withOptionalValue(tokens, kept), ownRules),
    has: unconditional(ownRules),
    ownRules,
    spellings: [...(model?.spellings ?? [])],
    children: new Map(model?.children),
  };
  setDraft(section, name, draft, line);
}

/** A section may repeat a pattern only to extend its block, or to replace a line of a fragment. */
function isFree({ parent, seen }: Section, name: string, line: PatternLine, tokens: readonly Token[]): boolean {
  const reserved = [UNMATCHED, BODY, "status", ...slotsOf(parent.tokens).map((slot) => slot.name)];
  if (reserved.includes(name) || !IDENTIFIER.test(name)) return false;
  const earlier = seen.get(name);
  if (earlier === undefined) return true;
  const mayRepeat = earlier.isInserted === true || line.children.length > 0;
  return mayRepeat && parent.children.get(name)?.tokens.length === tokens.length;
}

/** A line that extends a block need not repeat its optional value. */
function withOptionalValue(tokens: readonly Token[], extended: Draft | undefined): readonly Token[] {
  const next = extended?.tokens[tokens.length];
  return typeof next === "object" && next.role === "value" && next.isOptional === true ? [...tokens, next] : tokens;
}

function earlierPattern(blocks: readonly Draft[], name: string): Draft {
  const found = blocks.map(({ children }) => children.get(name)).find(Boolean);
  if (found === undefined) throw new NotationError("%like names no earlier pattern of this block or one around it");
  return found;
}

function unconditional(rules: readonly Rule[]): Pattern["has"] {
  const always = rules.filter(({ conditions }) => conditions.length === 0);
  return Object.fromEntries(always.map(({ name, argument }) => [name, argument]));
}

/** `%syntax` describes the value, or without a readable one, an inner text or else the last key. */
function withSyntax(tokens: readonly Token[], rules: readonly Rule[]): readonly Token[] {
  const syntax = rules.filter(({ name }) => name === "syntax").at(-1);
  const accepts = syntax?.grammar;
  if (accepts === undefined) return tokens;
  if (syntax?.conditions.length !== 0)
    throw new NotationError('%syntax can have no condition; use %refused %if="$value = GRAMMAR" with it');
  const slots = slotsOf(tokens);
  const inner = slots.find((each) => isInnerText(tokens, tokens.indexOf(each)));
  const slot = slots.find(({ role, type }) => role === "value" && type !== "secret") ?? inner ?? slots.at(-1);
  return tokens.map((token) => (token === slot ? { ...slot, accepts } : token));
}
