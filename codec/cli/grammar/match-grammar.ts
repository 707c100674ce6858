/**
 * Matches words against a grammar, and gives them in the form that a device stores.
 *
 * `{metric <m:number>|metric-type <1-2=2>|route-map <map>}` reads `route-m A metric-type 2 metric 05` as
 * `metric 5 route-map A`, with m = 5 and map = A. Each term yields its best parse for every word at which it can end,
 * so an ambiguous grammar does not multiply the work.
 */
import { getOrCreate } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { type Word, wordsOf } from "../words.ts";
import { ANY_REST, type Term, type Variables, WILDCARD, type WordTerm, keyword, slotsIn } from "./term.ts";

export interface Parse {
  readonly end: number;
  readonly stored: readonly string[];
  readonly values: Variables;
  /** One digit of FIT for each word. Of two parses of the same words, the greater string wins. */
  readonly fit: string;
  /** The keywords that its abbreviations stand for. */
  readonly expanded: string;
  /** Other keywords that fit as well. */
  readonly rival: string | undefined;
  /** Whether all its slots have their defaults. Undefined without slots. */
  readonly isDefault: boolean | undefined;
  /** The stored words of each option in braces. */
  readonly options: readonly (readonly [Term, readonly string[]])[];
}

export interface GrammarOptions {
  /** Accepts keywords as a device does: abbreviated, and in any case. */
  readonly isTyped?: boolean;
  readonly variables?: Variables;
  /** Options that the words lack are taken from here. */
  readonly kept?: Parse["options"] | undefined;
}

interface Input extends GrammarOptions {
  readonly words: readonly Word[];
}

const FIT = { keyword: "4", typed: "3", abbreviation: "2", anyWord: "1", abbreviationInOtherCase: "0" };
const NONE: readonly never[] = [];
const NO_VALUES: Variables = {};

/** Undefined unless all the words match. */
export function matchGrammar(term: Term, words: readonly Word[], options: GrammarOptions = {}): Parse | undefined {
  return parses(term, 0, { ...options, words }).find(({ end }) => end === words.length);
}

function parses(term: Term, at: number, input: Input): readonly Parse[] {
  switch (term.kind) {
    case "keyword":
      return keywordParses(term, at, input);
    case "word":
      return wordParses(term, at, input);
    case "rest":
      return restParses(term.keepsSpaces, at, input);
    case "variable":
      return variableParses(input.variables?.[term.name], at, input);
    case "slot":
      return parses(term.term, at, input).map((parse) => bound(term, parse));
    case "sequence":
      return sequenceParses(term.terms, at, input);
    case "choice":
      return best(term.terms.flatMap((each) => parses(each, at, input)));
    case "optional":
      return best([omitted(term, at), ...parses(term.term, at, input).map(withoutDefault)]);
    case "options":
      return optionParses(term.terms, omitted(term, at), input).map((parse) => inOrder(term.terms, parse, input));
    case "repeat":
      return repeatParses(term, at, input);
  }
}

function parsed(end: number, stored: readonly string[] = NONE, fit = "", isDefault?: boolean): Parse {
  return { end, stored, fit, isDefault, values: NO_VALUES, expanded: "", rival: undefined, options: NONE };
}

function joined(first: Parse, second: Parse): Parse {
  return {
    end: second.end,
    stored: first.stored.concat(second.stored),
    fit: first.fit + second.fit,
    isDefault: first.isDefault === false ? false : (second.isDefault ?? first.isDefault),
    values: second.values === NO_VALUES ? first.values : { ...first.values, ...second.values },
    expanded: first.expanded + second.expanded,
    rival: first.rival ?? second.rival,
    options: second.options === NONE ? first.options : first.options.concat(second.options),
  };
}

/** One parse for each end. */
function best(all: readonly Parse[]): readonly Parse[] {
  if (all.length < 2) return all;
  const byEnd = new Map<number, Parse>();
  for (const parse of all) {
    const other = byEnd.get(parse.end);
    if (other === undefined || other.fit < parse.fit) byEnd.set(parse.end, parse);
    else if (other.fit === parse.fit && other.expanded !== parse.expanded)
      byEnd.set(parse.end, { ...other, rival: parse.expanded });
  }
  return [...byEnd.values()];
}

function keywordParses({ word, stored }: Term & { kind: "keyword" }, at: number, input: Input): readonly Parse[] {
  const text = input.words[at]?.text;
  const words = stored === "" ? NONE : [stored];
  if (text === word) return [parsed(at + 1, words, FIT.keyword)];
  if (text === undefined || input.isTyped !== true) return NONE;
  if (!word.toLowerCase().startsWith(text.toLowerCase()) || !/^[a-z]/iu.test(word)) return NONE;
  if (text.length === word.length) return [parsed(at + 1, words, FIT.typed)];
  const fit = word.startsWith(text) ? FIT.abbreviation : FIT.abbreviationInOtherCase;
  return [{ ...parsed(at + 1, words, fit), expanded: ` ${stored}` }];
}

function wordParses({ type, read, readPair }: WordTerm, at: number, { words }: Input): readonly Parse[] {
  const text = words[at]?.text;
  if (text === undefined) return NONE;
  const fit = type === "word" || type === "peer" ? FIT.anyWord : FIT.typed;
  const one = read(text);
  if (one !== undefined) return [parsed(at + 1, [one], fit, false)];
  const pair = readPair?.(text, words[at + 1]?.text ?? "");
  return pair === undefined ? NONE : [parsed(at + 2, [pair], fit + fit, false)];
}

function restParses(keepsSpaces: boolean, at: number, { words }: Input): readonly Parse[] {
  let text = "";
  return words.slice(at).map((word, index) => {
    if (index > 0) text += keepsSpaces ? word.gap : " ";
    text += word.text;
    return parsed(at + index + 1, [text], FIT.anyWord.repeat(index + 1), false);
  });
}

function variableParses(value: string | undefined, at: number, input: Input): readonly Parse[] {
  if (value === undefined) return NONE;
  if (value === input.words[at]?.text) return [parsed(at + 1, [value], FIT.keyword)];
  const terms = wordsOf(value).map(({ text }) => (text === WILDCARD ? ANY_REST : keyword(text)));
  return sequenceParses(terms, at, input);
}

function bound({ name, term, fallback }: Term & { kind: "slot" }, parse: Parse): Parse {
  const text = parse.stored.join(" ");
  const values = { ...parse.values, [name]: text };
  const groups = term.kind === "word" ? term.regExp?.exec(text)?.slice(1) : undefined;
  for (const [at, group] of groups?.entries() ?? NONE) values[name + String(at + 1)] = group;
  return { ...parse, values, isDefault: text === fallback };
}

function sequenceParses(terms: readonly Term[], at: number, input: Input): readonly Parse[] {
  let heads: readonly Parse[] = [parsed(at)];
  for (const term of terms) {
    heads = continued(heads, term, input);
    if (heads.length === 0) break;
  }
  return heads;
}

function continued(heads: readonly Parse[], term: Term, input: Input): readonly Parse[] {
  const all: Parse[] = [];
  for (const head of heads) for (const tail of parses(term, head.end, input)) all.push(joined(head, tail));
  return best(all);
}

const defaults = new WeakMap<Term, Variables>();

function omitted(term: Term, at: number): Parse {
  const values = getOrCreate(defaults, term, () => {
    const slots = slotsIn(term).filter(({ fallback }) => fallback !== undefined);
    return Object.fromEntries(slots.map(({ name, fallback }) => [name, fallback]));
  });
  return { ...parsed(at), values };
}

function withoutDefault(parse: Parse): Parse {
  if (parse.isDefault === true) return { ...parse, stored: NONE, isDefault: undefined };
  return parse.stored.length === 0 ? parse : { ...parse, isDefault: false };
}

function optionParses(unused: readonly Term[], head: Parse, input: Input): readonly Parse[] {
  const all = [head];
  for (const term of unused) {
    for (const parse of parses(term, head.end, input).map(withoutDefault)) {
      if (parse.end === head.end) continue;
      const longer = joined(head, { ...parse, options: [...parse.options, [term, parse.stored]] });
      const others = unused.filter((each) => each !== term);
      all.push(...optionParses(others, longer, input));
    }
  }
  return best(all);
}

function inOrder(terms: readonly Term[], parse: Parse, { kept = NONE }: Input): Parse {
  const given = new Map([...kept, ...parse.options]);
  return { ...parse, stored: terms.flatMap((term) => given.get(term) ?? NONE) };
}

function repeatParses({ term, isSorted }: Term & { kind: "repeat" }, at: number, input: Input): readonly Parse[] {
  const all: Parse[] = [];
  let heads: readonly Parse[] = [parsed(at)];
  for (let count = 1; heads.length > 0; count += 1) {
    heads = continued(heads, term, input).filter(({ end }) => end >= at + count);
    all.push(...heads);
  }
  if (!isSorted) return best(all);
  const sortKey = sortKeyOf(term) ?? String;
  return best(all).map((parse) => ({ ...parse, stored: sortNaturally(new Set(parse.stored), sortKey) }));
}

function sortKeyOf(term: Term): WordTerm["sortKey"] {
  if ("terms" in term) return term.terms.map(sortKeyOf).find(Boolean);
  return term.kind === "word" ? term.sortKey : undefined;
}
