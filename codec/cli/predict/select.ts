/** Finds the lines that a selector names. */
import { getOrCreate } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { matchGrammar } from "../grammar/match-grammar.ts";
import { ANY_REST, type Term, type Variables, WILDCARD, partsOf } from "../grammar/term.ts";
import type { Route, Selector } from "../patterns/selector.ts";
import { ownText } from "../statements.ts";
import { wordsOf } from "../words.ts";
import { blockOf } from "./state.ts";
import { type Chain, type Entry, type Holder, findEntry, findHolder, isGroup, linesWith, wordsIn } from "./store.ts";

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
  const found = [...matches(scope, selector)];
  return found.length < 2
    ? found
    : sortNaturally(found, ({ entry }) => entry.chain.map((each) => ownText(each)).join("\n"));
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

function* matches(scope: Scope, selector: Selector): Generator<Found> {
  for (const route of selector) {
    const block = findHolder(scope.top, startOf(scope, route));
    if (block === undefined) continue;
    for (const found of descend(block, route.steps, scope.variables))
      if (found.entry !== findEntry(scope.top, scope.line ?? [])) yield found;
  }
}

function* descend(block: Holder, [step, ...inner]: readonly Term[], outer: Variables): Iterable<Found> {
  if (step === undefined) return;
  const namesGroups = cachedParts(step).at(-1) !== ANY_REST;
  for (const entry of candidates(block, step, inner, outer)) {
    if (isGroup(entry) && !namesGroups) continue;
    const parse = matchGrammar(step, wordsIn(entry), { variables: outer });
    if (parse === undefined) continue;
    const variables = { ...outer, ...parse.values };
    if (inner.length === 0) yield { entry, variables };
    else yield* descend(entry, inner, variables);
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
