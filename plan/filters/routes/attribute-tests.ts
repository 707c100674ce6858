/** Tests of a route's attributes, and the search for values that satisfy several. */
import { groupBy } from "../../../model/grouped.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import type { Attribute, AttributeTest } from "../conditions.ts";
import type { Diagrams } from "../diagrams.ts";
import type { Attributes } from "../filter-change.ts";
import { ATTRIBUTES, type Value } from "./attributes.ts";
import { isFoundIn, readExpression } from "./route-expression.ts";

/** A test, and the answer that it must give. */
export interface Literal {
  readonly test: AttributeTest;
  readonly holds: boolean;
}

/** The steps that an expression counts for each of its tests, because it tries many positions. */
const POSITIONS = 4;

/** For an attribute with several values, such as the communities. */
export function hasMember(attribute: Attribute, member: string): AttributeTest {
  return {
    attribute,
    text: `${ATTRIBUTES[attribute].label} ${member}`,
    holds: (value) => value.includes(member),
    cost: 1,
    isMembership: true,
    samples: () => [[member]],
  };
}

/** For an attribute with one value. That may have further words: the protocol `ospf 1` is `ospf` too. */
export function hasValue(attribute: Attribute, text: string): AttributeTest {
  const words = text.split(" ");
  return {
    attribute,
    text: `${ATTRIBUTES[attribute].label} ${text}`,
    holds: (value) => words.every((word, at) => value[at] === word),
    cost: 1,
    samples: () => [words],
  };
}

/** Undefined if the expression is not supported. `shown` is the user's own notation for it. */
export function asPathMatches(source: string, shown = source): AttributeTest | undefined {
  const expression = readExpression(source);
  const isAsNumber = (word: string): boolean => /^[1-9]\d*$/u.test(word) && Number(word) < 2 ** 32;
  return (
    expression && {
      attribute: "asPath",
      text: `an AS path that matches ${shown}`,
      holds: (value) => isFoundIn(expression, value.join(" ")),
      cost: expression.cost * POSITIONS,
      samples: () => completed(expression.samples, ["1"]).filter((words) => words.every(isAsNumber)),
    }
  );
}

/** Most platforms search the sorted communities as one string. With `isSingle`, the expression must match one of them. */
export function communitiesMatch(source: string, isSingle: boolean): AttributeTest | undefined {
  const expression = readExpression(source);
  const isCommunity = (word: string): boolean =>
    /^(?:0|[1-9]\d*):(?:0|[1-9]\d*)$/u.test(word) && word.split(":").every((half) => Number(half) < 2 ** 16);
  const isValid = (words: Value): boolean => words.every(isCommunity) && new Set(words).size === words.length;
  const textsOf = (value: Value): Value => (isSingle ? value : [value.toSorted(compareNatural).join(" ")]);
  return (
    expression && {
      attribute: "communities",
      text: `communities that match ${source}`,
      holds: (value) => textsOf(value).some((text) => isFoundIn(expression, text)),
      cost: expression.cost * POSITIONS,
      samples: () => completed(expression.samples, ["1", ":1", "1:"]).filter(isValid),
    }
  );
}

/** An expression may match only a part of a word: `64500:` needs a 1 after it. */
function completed(samples: readonly string[], pieces: readonly string[]): readonly Value[] {
  const trimmed = [...new Set(samples.map((each) => each.trim()))];
  const longer = pieces.flatMap((piece) => trimmed.flatMap((each) => [each + piece, piece + each]));
  return [...trimmed, ...longer].map((text) => text.split(" ").filter(Boolean));
}

/** Whether the literals require two values of an attribute that has only one. */
export function isContradictory(literals: readonly Literal[]): boolean {
  const required = literals.filter(({ test, holds }) => holds && ATTRIBUTES[test.attribute].shape === "single");
  const haveNoCommonValue = (tests: readonly AttributeTest[]): boolean =>
    !tests.flatMap((test) => test.samples()).some((value) => tests.every((test) => test.holds(value)));
  return groupBy(required, ({ test }) => test.attribute).some((own) => haveNoCommonValue(own.map(({ test }) => test)));
}

/** Attributes that satisfy all literals. Undefined if none were found, which does not prove that there are none. */
export function attributesFor(diagrams: Diagrams, literals: readonly Literal[]): Attributes | undefined {
  const fits = (value: Value, { test, holds }: Literal): boolean => {
    diagrams.spend(test.cost);
    return test.holds(value) === holds;
  };
  const attributes: Partial<Record<Attribute, string | Value>> = {};
  for (const own of groupBy(literals, ({ test }) => test.attribute)) {
    const { attribute } = own[0].test;
    const required = own.filter(({ holds }) => holds);
    const samples = required.map((literal) => literal.test.samples().filter((each) => fits(each, literal)));
    const value = candidates(attribute, samples).find((each) => own.every((literal) => fits(each, literal)));
    if (value === undefined) return undefined;
    const { plain, shape } = ATTRIBUTES[attribute];
    if (value !== plain[0]) attributes[attribute] = shape === "set" ? value : value.join(" ");
  }
  return attributes as Attributes;
}

/** `samples` has the values of each test that must hold. */
function candidates(attribute: Attribute, samples: readonly (readonly Value[])[]): readonly Value[] {
  const { plain, shape } = ATTRIBUTES[attribute];
  if (shape === "single") return [...plain, ...samples.flat()];
  const firsts = samples.map(([first = []]) => first);
  const joined = [firsts, firsts.toReversed()].map((values) => [...new Set(values.flat())]);
  const own = [...samples.flat(), ...joined];
  const longer = plain.flatMap((filler) => own.flatMap((each) => [each.concat(filler), filler.concat(each)]));
  return [...plain.slice(0, 1), ...own, ...plain, ...longer];
}
