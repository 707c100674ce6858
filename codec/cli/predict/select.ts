/** Finds the lines that a selector names. */
import { compareText } from "../../../model/compare-text.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { matchGrammar } from "../grammar/match-grammar.ts";
import { ANY_REST, type Term, type Variables, WILDCARD, partsOf } from "../grammar/term.ts";
import type { Route, Selector } from "../patterns/selector.ts";
import { wordsOf } from "../words.ts";
import { blockOf } from "./state.ts";
import {
  type Chain,
  type Entry,
  type Holder,
  findEntry,
  findHolder,
  isGroup,
  lastLine,
  linesWith,
  sortKeyOf,
  wordsIn,
} from "./store.ts";

/** Where a rule or spelling is evaluated. */
export interface Scope {
  readonly top: Holder;
  readonly block: Chain;
  /** The line that has the rule. A spelling has none. */
  readonly line?: Chain;
  readonly variables: Variables;
}

export interface Found {
  readonly entry: Entry;
  readonly variables: Variables;
}

/** With more candidate blocks than this, the search starts from the lines in them. */
const FEW_BLOCKS = 8;

export function startOf({ block, line }: Scope, { start }: Route<unknown>): Chain {
  if (start === "top") return [];
  if (start === "inside") return line ?? block;
  let chain = block;
  for (let up = 0; up < start; up += 1) chain = blockOf(chain);
  return chain;
}

/** In natural order. */
export function select(scope: Scope, selector: Selector): readonly Found[] {
  return [...matches(scope, selector)].sort((a, b) => compareText(sortKeyOf(a.entry), sortKeyOf(b.entry)));
}

/** The last of `select`. Only a line that sorts after the best so far is parsed, and the newest are tried first. */
export function selectLast(scope: Scope, selector: Selector): Found | undefined {
  let last: Found | undefined;
  const isLater = (line: Entry): boolean => last === undefined || sortKeyOf(line) > sortKeyOf(last.entry);
  function* later(lines: ReadonlySet<Entry>): Iterable<Entry> {
    // Usually this one matches, and the others need not be looked at.
    const likely = lastLine(lines);
    if (likely !== undefined && isLater(likely)) yield likely;
    if (likely === undefined || !isLater(likely)) return;
    for (const line of [...lines].reverse()) if (isLater(line)) yield line;
  }
  for (const found of matches(scope, selector, later)) last = found;
  return last;
}

export function exists(scope: Scope, selector: Selector): boolean {
  return matches(scope, selector).next().done !== true;
}

/** Whether one of its alternatives has values for the variables that it needs. */
export function isBound(selector: Selector, variables: Variables): boolean {
  return selector.some(({ steps }) => {
    const parts = steps.flatMap(cachedParts);
    const isGiven = (name: string): boolean =>
      variables[name] !== undefined || parts.some((part) => part.kind === "slot" && part.name === name);
    return parts.every((part) => part.kind !== "variable" || isGiven(part.name));
  });
}

/** Chooses among the candidates for the last step. */
type Narrow = (lines: ReadonlySet<Entry>) => Iterable<Entry>;

function* matches(scope: Scope, selector: Selector, narrow: Narrow = (lines) => lines): Generator<Found> {
  for (const route of selector) {
    const block = findHolder(scope.top, startOf(scope, route));
    if (block === undefined) continue;
    for (const found of descend(block, route.steps, scope.variables, narrow))
      if (found.entry !== findEntry(scope.top, scope.line ?? [])) yield found;
  }
}

function* descend(block: Holder, [step, ...inner]: readonly Term[], outer: Variables, narrow: Narrow): Iterable<Found> {
  if (step === undefined) return;
  const namesGroups = cachedParts(step).at(-1) !== ANY_REST;
  const lines = candidates(block, step, inner, outer);
  for (const entry of inner.length === 0 ? narrow(lines) : lines) {
    if (isGroup(entry) && !namesGroups) continue;
    const parse = matchGrammar(step, wordsIn(entry), { variables: outer });
    if (parse === undefined) continue;
    const variables = { ...outer, ...parse.values };
    if (inner.length === 0) yield { entry, variables };
    else yield* descend(entry, inner, variables, narrow);
  }
}

function candidates(block: Holder, step: Term, inner: readonly Term[], variables: Variables): ReadonlySet<Entry> {
  const direct = linesWith(block, 0, fixedWords(step, variables));
  const last = inner.at(-1);
  if (last === undefined || direct.size <= FEW_BLOCKS) return direct;
  const deep = linesWith(block, inner.length, fixedWords(last, variables));
  if (deep.size >= direct.size) return direct;
  const outermost = ({ chain }: Entry): Entry | undefined => {
    const below = chain.slice(block.chain.length);
    return findEntry(block, below.slice(0, below.findIndex((each) => !isGroup(each)) + 1));
  };
  return new Set([...deep].flatMap((line) => outermost(line) ?? []));
}

/** Words that every match has. */
function fixedWords(step: Term, variables: Variables): readonly string[] {
  const words: string[] = [];
  for (const part of cachedParts(step)) {
    if (part.kind === "keyword") words.push(part.word);
    if (part.kind === "variable") words.push(...wordsOf(variables[part.name] ?? "").map(({ text }) => text));
  }
  return words.filter((word) => word !== WILDCARD);
}

const parts = new WeakMap<Term, readonly Term[]>();

function cachedParts(step: Term): readonly Term[] {
  return getOrCreate(parts, step, () => partsOf(step));
}
