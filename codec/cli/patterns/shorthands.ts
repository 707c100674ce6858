/** States the shorthand properties through the general ones, so the predictor knows only those. */
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { ANY_REST, ANY_WORD, type Term, keyword, optional, sequence } from "../grammar/term.ts";
import type { Condition, Pattern, Property, Rule, Slot } from "../pattern.ts";
import type { Selector } from "./selector.ts";

interface Place {
  readonly pattern: Pattern;
  readonly parent: Pattern;
  /** From the root to the parent. */
  readonly above: readonly Pattern[];
}

export function impliedRules(pattern: Pattern, above: readonly Pattern[]): readonly Rule[] {
  const parent = above.at(-1);
  if (parent === undefined) return [];
  return [erases, defines, members, needs, opposites].flatMap((rulesOf) => rulesOf({ pattern, parent, above }));
}

function erases({ pattern, parent, above }: Place): readonly Rule[] {
  if (pattern.has.erases === undefined) return [];
  const starts = String(pattern.has.erases).split(",");
  const lines = starts.map((start) => {
    const words = sequence([groupIn(above), ...start.split(" ").map(keyword), ANY_REST]);
    const named = parent.children.get(start);
    return named === undefined ? words : ({ kind: "choice", terms: [words, lineOf(named, above, anyValue)] } as const);
  });
  if (pattern.kind === "leaf") return [selecting("drops", here(lines)), selecting("owns", here(lines))];
  const namesakes = lines.map((block) => ({ start: 0, steps: [block, lineOf(pattern, above, sameKeys)] }));
  return [selecting("owns", namesakes)];
}

function defines({ pattern, parent, above }: Place): readonly Rule[] {
  if (pattern.has.defines !== undefined) {
    const start = parent.has.inline === undefined ? 1 : 0;
    return [selecting("owns", [{ start, steps: [lineOf(parent, above.slice(0, -1), sameKeys)] }])];
  }
  const defining = [...parent.children.values()].filter(({ has }) => has.defines !== undefined);
  return defining.length === 0
    ? []
    : [selecting("requires", here(defining.map((each) => lineOf(each, above, anyValue))))];
}

/** `%owns="neighbor $member" %if="neighbor <member> peer-group $peer"` */
function members({ pattern, above }: Place): readonly Rule[] {
  const leaf = pattern.children.get(String(pattern.has.members));
  const [key] = pattern.keys;
  if (leaf === undefined || key === undefined) return [];
  const anyMember = lineOf(pattern, above, () => ({ kind: "slot", name: "member", term: ANY_WORD }));
  const steps = [anyMember, lineOf(leaf, [], () => sameKeys(key))];
  const selector = [{ start: 0, steps: pattern.has.inline === undefined ? steps : [sequence(steps)] }];
  const member = lineOf(pattern, above, () => ({ kind: "variable", name: "member" }));
  return [{ ...selecting("owns", here([member])), conditions: [{ test: "if", selector }] }];
}

function needs({ pattern, above }: Place): readonly Rule[] {
  if (pattern.has.needs === undefined) return [];
  const selector = above.flatMap((outer, at) => {
    const needed = outer.children.get(String(pattern.has.needs));
    const start = above.slice(at + 1).filter(({ has }) => has.inline === undefined).length;
    return needed === undefined ? [] : { start, steps: [lineOf(needed, above.slice(0, at + 1), anyValue)] };
  });
  if (pattern.has.toggle === undefined) return [selecting(isNegated(pattern) ? "excludes" : "requires", selector)];
  return [
    { name: "default", argument: "true", conditions: [{ test: "unless", selector }] },
    { name: "default", argument: "false", conditions: [{ test: "if", selector }] },
  ];
}

const settings = new WeakMap<Pattern, ReadonlyMap<string, readonly Pattern[]>>();

/** `X` and `no X` replace each other. Unless the profile says which of them is hidden, each only removes the other. */
function opposites({ pattern, parent, above }: Place): readonly Rule[] {
  const bySetting = getOrCreate(settings, parent, () => grouped(parent.children.values(), settingOf));
  const opposite = bySetting.get(settingOf(pattern))?.find((each) => isNegated(each) !== isNegated(pattern));
  if (opposite === undefined) return [];
  const selector = here([lineOf(opposite, above, sameKeys)]);
  const drops = selecting("drops", selector);
  const isExplained = [...pattern.ownRules, ...opposite.ownRules].some(
    ({ name }) => name === "hidden" || name === "drops",
  );
  if (isExplained || pattern.value !== undefined) return [drops];
  const condition: Condition = { test: "if", selector };
  return [drops, { name: "hidden", argument: true, conditions: [condition] }];
}

function settingOf(pattern: Pattern): string {
  const tokens = pattern.tokens.slice(Number(isNegated(pattern))).filter((token) => token !== pattern.value);
  return tokens.map((token) => (typeof token === "string" ? token : `<${token.name}>`)).join(" ");
}

function isNegated({ tokens, negation }: Pattern): boolean {
  return tokens[0] === negation;
}

function selecting(name: Property, selector: Selector): Rule {
  return { name, argument: true, selector, conditions: [] };
}

function here(lines: readonly Term[]): Selector {
  return lines.map((line) => ({ start: 0, steps: [line] }));
}

function anyValue({ shape, isOptional }: Slot): Term {
  if (shape === undefined) return ANY_REST;
  return isOptional === true ? optional(ANY_WORD) : ANY_WORD;
}

function sameKeys(slot: Slot): Term {
  return slot.role === "key" ? { kind: "variable", name: slot.name } : anyValue(slot);
}

/** The whole line of a pattern, in the inline groups at the end of `above`. */
function lineOf(pattern: Pattern, above: readonly Pattern[], termOf: (slot: Slot) => Term): Term {
  const terms = pattern.tokens.map((token) => (typeof token === "string" ? keyword(token) : termOf(token)));
  terms.splice(Number(isNegated(pattern)), 0, groupIn(above));
  return sequence(terms);
}

function groupIn(above: readonly Pattern[]): Term {
  const group = above.at(-1);
  return group?.has.inline === undefined ? sequence([]) : lineOf(group, above.slice(0, -1), sameKeys);
}
