/** Finds the pattern of one line. */
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { matchGrammar } from "./grammar/match-grammar.ts";
import { readNumbers } from "./number-set.ts";
import { type Pattern, type Slot, type Token, UNMATCHED, hasOptionalClause, isBlock, isInnerText } from "./pattern.ts";
import { hiddenStart } from "./secret-rules.ts";
import { hasSecretWord, secretStart } from "./secret-words.ts";
import { type Word, joinWords } from "./words.ts";

export { type Word, joinWords, wordsOf } from "./words.ts";

export interface Step {
  readonly pattern: Pattern;
  readonly keys: readonly string[];
  readonly value: string | undefined;
}

export interface Match {
  /** The inline groups around the node. */
  readonly groups: readonly Step[];
  readonly step: Step;
  /** The line states that the node does not exist. */
  readonly isAbsent: boolean;
  /** Its own words, without those of the groups. */
  readonly words: readonly Word[];
}

export interface MatchOptions {
  /** Which lines state an absence: none, the defaults that the dialect names, or also the negation of any pattern. */
  readonly absence: "none" | "declared" | "any";
  readonly hasChildren?: boolean;
  readonly hasBody?: boolean;
  /** The lines of the enclosing blocks, outermost first. They may show that a line has a secret. */
  readonly above?: readonly string[];
  /** The top-level lines of the configuration. Some change a default. */
  readonly globals?: ReadonlySet<string>;
  /** Accepts keywords as a device does: abbreviated, and in any case. */
  readonly isLoose?: boolean;
  readonly skipsFallbacks?: boolean;
}

/** Undefined only if `parent` can have no lines. A negated line of a group is `no GROUP REST`. */
export function matchLine(parent: Pattern, words: readonly Word[], options: MatchOptions): Match | undefined {
  const best = bestMatch(parent, words, options);
  if (best === undefined || !isExtended(parent) || options.skipsFallbacks === true) return best;
  const other = bestMatch(parent, words, { ...options, skipsFallbacks: true });
  const displaced = other === undefined ? [] : patternsOf(other).filter((each) => !patternsOf(best).includes(each));
  return displaced.some(isExtension) ? other : best;
}

function patternsOf({ groups, step }: Match): readonly Pattern[] {
  return [...groups, step].map(({ pattern }) => pattern);
}

export function isFallback({ precedence }: Pattern): boolean {
  return precedence === "fallback";
}

/** No `@fallback` follows it. */
export function isExtension({ name, precedence }: Pattern): boolean {
  return precedence === undefined && name !== UNMATCHED;
}

const extendedBlocks = new WeakMap<Pattern, boolean>();

function isExtended(parent: Pattern): boolean {
  return getOrCreate(extendedBlocks, parent, () => {
    const patterns = [...parent.children.values()];
    return patterns.some(isFallback) && patterns.some(isExtension);
  });
}

function bestMatch(parent: Pattern, words: readonly Word[], options: MatchOptions): Match | undefined {
  const no: Word = { text: parent.negation, gap: "" };
  const isNegated = isLiteral(words[0], no.text, options) && words.length > 1;
  const opposite = isNegated ? words.slice(1) : [no, ...words];
  const own = stated(parent, words, options) ?? negated(parent, opposite, options);
  if (own !== undefined) return { ...own, groups: [], words };
  const plain = isNegated ? opposite : words;
  for (const pattern of candidates(parent, plain, options).filter(({ has }) => has.inline !== undefined)) {
    const [head, rest] = [plain.slice(0, pattern.tokens.length), plain.slice(pattern.tokens.length)];
    const group = rest.length === 0 ? undefined : stepOf(pattern, head, options);
    const inner = group && matchLine(pattern, isNegated ? [no, ...rest] : rest, options);
    if (group !== undefined && inner !== undefined) return { ...inner, groups: [group, ...inner.groups] };
  }
  const step = unmatchedStep(parent, words, options);
  return step && { groups: [], step, isAbsent: false, words };
}

export function unmatchedStep(
  parent: Pattern,
  words: readonly Word[],
  { hasChildren = false, above = [] }: Pick<MatchOptions, "hasChildren" | "above">,
): Step | undefined {
  const pattern = parent.children.get(UNMATCHED);
  const text = joinWords(words);
  // In a key chain, this is the number of a key.
  const start = hasChildren && /^key \d+$/u.test(text) ? undefined : hiddenFrom(parent, words, above);
  return (
    pattern && {
      pattern,
      keys: [text.slice(0, start).trimEnd()],
      value: start === undefined ? undefined : text.slice(start),
    }
  );
}

/** The offset of the secret in a line without a pattern. A line that starts as a `secret-word` pattern has one too. */
function hiddenFrom(parent: Pattern, words: readonly Word[], above: readonly string[]): number | undefined {
  const options = { absence: "none" } as const;
  const starts = candidates(parent, words, options).flatMap((pattern) => {
    const { value, tokens } = pattern;
    if (value?.type !== "secret" || value.shape === undefined) return [];
    const at = tokens.indexOf(value);
    const fits = at < words.length && stepOf(pattern, words.slice(0, at), options, tokens.slice(0, at)) !== undefined;
    return fits ? joinWords(words).length - joinWords(words.slice(at)).length : [];
  });
  const guessed = hiddenStart(parent.children.get(UNMATCHED)?.secrets, joinWords(words), above);
  return starts.length === 0 ? guessed : Math.min(...starts, guessed ?? Infinity);
}

type Found = Pick<Match, "step" | "isAbsent">;

function stated(parent: Pattern, words: readonly Word[], options: MatchOptions): Found | undefined {
  for (const pattern of candidates(parent, words, options)) {
    const { inline, text, toggle, default: hidden } = pattern.has;
    if (inline !== undefined || (options.hasChildren === true && !isBlock(pattern))) continue;
    const step = (text !== undefined) === (options.hasBody === true) ? stepOf(pattern, words, options) : undefined;
    if (step === undefined) continue;
    const isAbsent = hidden !== undefined && hidden === step.value;
    if (isAbsent && options.absence === "none") return undefined;
    return { step: toggle === undefined ? step : { ...step, value: "true" }, isAbsent };
  }
  return undefined;
}

function negated(parent: Pattern, words: readonly Word[], options: MatchOptions): Found | undefined {
  if (options.hasChildren === true) return undefined;
  for (const pattern of candidates(parent, words, options)) {
    const tokens = pattern.tokens.filter((token) => token !== pattern.value);
    const short = stepOf(pattern, words, options, tokens);
    if (short !== undefined && pattern.has.toggle !== undefined)
      return { step: { ...short, value: "false" }, isAbsent: false };
    const step = options.absence === "any" ? (short ?? stepOf(pattern, words, options)) : short;
    if (step !== undefined && meansAbsence(parent, pattern, options)) return { step, isAbsent: true };
  }
  return undefined;
}

/** Where another word removes a line, `no` is a setting of its own. */
function meansAbsence(parent: Pattern, { has: { no } }: Pattern, { absence, globals }: MatchOptions): boolean {
  if (absence === "any") return parent.has.negate === undefined;
  return absence === "declared" && no !== undefined && globals?.has(String(no)) !== true;
}

const indexes = new WeakMap<Pattern, ReadonlyMap<string, readonly Pattern[]>>();
const indexesWithoutFallbacks: typeof indexes = new WeakMap();

/** Those with more keywords first. */
function candidates(parent: Pattern, [first]: readonly Word[], options: MatchOptions): readonly Pattern[] {
  const { isLoose, skipsFallbacks = false } = options;
  const index = getOrCreate(skipsFallbacks ? indexesWithoutFallbacks : indexes, parent, () => {
    const keywords = ({ tokens }: Pattern): number => tokens.filter((token) => typeof token === "string").length;
    const named = [...parent.children.values()].filter(({ name }) => name !== UNMATCHED);
    const usable = skipsFallbacks ? named.filter((each) => !isFallback(each)) : named;
    return grouped(
      usable.sort((a, b) => keywords(b) - keywords(a)),
      ({ tokens: [token] }) => (typeof token === "string" ? token : ""),
    );
  });
  return isLoose === true ? [...index.values()].flat() : (index.get(first?.text ?? "") ?? index.get("") ?? []);
}

function isLiteral(word: Word | undefined, keyword: string, { isLoose }: MatchOptions): boolean {
  if (word === undefined || word.isParameter === true) return false;
  return isLoose === true ? keyword.startsWith(word.text.toLowerCase()) : word.text === keyword;
}

function stepOf(
  pattern: Pattern,
  words: readonly Word[],
  options: MatchOptions,
  tokens = pattern.tokens,
): Step | undefined {
  const inner = tokens.findIndex((_, at) => isInnerText(tokens, at));
  if (inner < 0) return wordByWord(pattern, words, options, tokens);
  const found = words.findIndex((word, at) => at >= inner && word.text === tokens[inner + 1] && !word.isParameter);
  if (found < 0 && !hasOptionalClause(pattern)) return undefined;
  const head = wordByWord(pattern, found < 0 ? words : words.slice(0, found), options, tokens.slice(0, inner + 1));
  if (head === undefined || found < 0) return head;
  const tail = wordByWord(pattern, words.slice(found), options, tokens.slice(inner + 1));
  return tail && { pattern, keys: [...head.keys, ...tail.keys], value: head.value ?? tail.value };
}

function wordByWord(
  pattern: Pattern,
  words: readonly Word[],
  options: MatchOptions,
  tokens: readonly Token[],
): Step | undefined {
  const last = tokens.at(-1);
  if (words.length > tokens.length && !(typeof last === "object" && last.shape === undefined)) return undefined;
  const keys: string[] = [];
  let value: string | undefined;
  for (const [at, token] of tokens.entries()) {
    if (typeof token === "string") {
      if (!isLiteral(words[at], token, options)) return undefined;
    } else if (at < words.length || token.isOptional !== true) {
      const text = at < words.length ? slotText(token, words, at, pattern) : undefined;
      if (text === undefined) return undefined;
      if (token.role === "key") keys.push(text);
      else value = text;
    } else if (token.role === "key") keys.push("");
  }
  return { pattern, keys, value };
}

function slotText(slot: Slot, words: readonly Word[], at: number, pattern: Pattern): string | undefined {
  const { type, shape } = slot;
  if (shape === undefined) return restText(slot, words, at, pattern);
  const text = words[at]?.text ?? "";
  if (type === "number" && Number(text) >= 2 ** 32) return undefined;
  return shape.test(text) || text === pattern.has.default ? text : undefined;
}

function restText(
  { type, accepts }: Slot,
  words: readonly Word[],
  at: number,
  { has, value }: Pattern,
): string | undefined {
  const rest = words.slice(at);
  if (type === "note" || type === "secret") return joinWords(rest);
  const text = rest.map((word) => word.text).join(" ");
  if (type === "numbers" && words[at]?.isParameter === true) return readNumbers(text) && text;
  if (text === has.default) return text;
  if (type === "numbers") return readNumbers(text.replace(/^add /u, "")) && text;
  if (has.public === undefined && value?.type !== "secret")
    return secretStart(joinWords(words)) === undefined ? text : undefined;
  // The pattern says where its secret is, but only for the words that its grammar knows.
  const isSuspect = has.public === undefined ? secretStart(text) !== undefined : hasSecretWord(text);
  return isSuspect || matchGrammar(accepts, rest) === undefined ? undefined : text;
}
