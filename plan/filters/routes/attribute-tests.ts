/** Tests of a route's communities, AS path and protocol, and the search for values that satisfy several. */
import { groupBy } from "../../../model/grouped.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import type { Attribute, AttributeTest } from "../conditions.ts";
import type { Diagrams } from "../diagrams.ts";
import type { Route } from "../filter-change.ts";
import { isFoundIn, readExpression } from "./route-expression.ts";

type Value = readonly string[];
type CommunityAttribute = Exclude<Attribute, "asPath" | "protocol">;

/** A test, and the answer that it must give. */
export interface Literal {
  readonly test: AttributeTest;
  readonly holds: boolean;
}

const COMMUNITY_LABELS: Readonly<Record<CommunityAttribute, string>> = {
  communities: "community",
  largeCommunities: "large community",
  extendedCommunities: "extended community",
};

/** Values that no list is likely to name. The first is that of a route which does not state the attribute. */
const PLAIN_VALUES: Readonly<Record<Attribute, readonly Value[]>> = {
  asPath: [[], ["64496"], ["64497", "64496"], ["7"]],
  communities: [[], ["64496:1"], ["7:7"]],
  largeCommunities: [[]],
  extendedCommunities: [[]],
  protocol: [["bgp"], ["static"], ["connected"], ["ospf"], ["isis"], ["aggregate"]],
};

/** The steps that an expression counts for each of its tests, because it tries many positions. */
const POSITIONS = 4;

export function hasCommunity(attribute: CommunityAttribute, community: string): AttributeTest {
  return {
    attribute,
    text: `${COMMUNITY_LABELS[attribute]} ${community}`,
    holds: (value) => value.includes(community),
    cost: 1,
    samples: () => [[community]],
  };
}

export function hasProtocol(protocol: string): AttributeTest {
  return {
    attribute: "protocol",
    text: `protocol ${protocol}`,
    holds: ([value]) => value === protocol,
    cost: 1,
    samples: () => [[protocol]],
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
  const textsOf = (value: Value): Value => (isSingle ? value : [value.toSorted(compareNatural).join(" ")]);
  return (
    expression && {
      attribute: "communities",
      text: `communities that match ${source}`,
      holds: (value) => textsOf(value).some((text) => isFoundIn(expression, text)),
      cost: expression.cost * POSITIONS,
      samples: () => completed(expression.samples, ["1", ":1", "1:"]).filter((words) => words.every(isCommunity)),
    }
  );
}

/** An expression may match only a part of a word: `64500:` needs a 1 after it. */
function completed(samples: readonly string[], pieces: readonly string[]): readonly Value[] {
  const trimmed = [...new Set(samples.map((each) => each.trim()))];
  const longer = pieces.flatMap((piece) => trimmed.flatMap((each) => [each + piece, piece + each]));
  return [...trimmed, ...longer].map((text) => text.split(" ").filter(Boolean));
}

export function valueIn(route: Route, attribute: Attribute): Value {
  const value = route[attribute] ?? PLAIN_VALUES[attribute][0] ?? [];
  return typeof value === "string" ? value.split(" ").filter(Boolean) : value;
}

/** Attributes that satisfy all literals. Undefined if none were found, which does not prove that there are none. */
export function attributesFor(diagrams: Diagrams, literals: readonly Literal[]): Omit<Route, "prefix"> | undefined {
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
    const isText = attribute === "asPath" || attribute === "protocol";
    if (value !== PLAIN_VALUES[attribute][0]) attributes[attribute] = isText ? value.join(" ") : value;
  }
  return attributes as Omit<Route, "prefix">;
}

/** `samples` has the values of each test that must hold. */
function candidates(attribute: Attribute, samples: readonly (readonly Value[])[]): readonly Value[] {
  const plain = PLAIN_VALUES[attribute];
  if (attribute === "protocol") return [...plain, ...samples.flat()];
  const firsts = samples.map(([first = []]) => first);
  const joined = [firsts, firsts.toReversed()].map((values) => [...new Set(values.flat())]);
  const own = [...samples.flat(), ...joined];
  const longer = plain.flatMap((filler) => own.flatMap((each) => [each.concat(filler), filler.concat(each)]));
  return [...plain.slice(0, 1), ...own, ...plain, ...longer];
}
