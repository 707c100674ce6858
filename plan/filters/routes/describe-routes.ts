/** A set of routes as prefixes and attributes, each with an example: `10.0.0.0/8 le 24 without community 64500:1`. */
import type { Conditions } from "../conditions.ts";
import { BLOCK, type Diagram, FIRST_CONDITION, PASS, isLeaf } from "../diagrams.ts";
import type { Doubt, Inputs } from "../difference.ts";
import { ADDRESS_WIDTH, type IpVersion, bitsSet, rangeSet } from "../fields.ts";
import type { Route, Traffic } from "../filter-change.ts";
import { LENGTH, VERSION_BIT } from "../prefix-rule.ts";
import { intersection, partsOf, union, without } from "../sets.ts";
import { type Literal, attributesFor, valueIn } from "./attribute-tests.ts";
import { describePrefixes, prefixBits } from "./describe-prefixes.ts";

/** Literals that must all hold. */
type Term = readonly Literal[];

const MAX_TERMS = 30;
const SHOWN_TERMS = 3;
const SHOWN_LITERALS = 4;

export function routeInputs(conditions: Conditions, versions: readonly IpVersion[]): Inputs {
  const { diagrams } = conditions;
  const valid = versions.map((version) => {
    const lengths = rangeSet(diagrams, LENGTH, { from: 0, to: ADDRESS_WIDTH[version] });
    return bitsSet(diagrams, 0, VERSION_BIT[version], lengths);
  });
  return {
    all: union(diagrams, valid),
    describe: (set) => describeRoutes(conditions, set, versions),
    bitsOf: (sample) => ("prefix" in sample ? prefixBits(sample.prefix) : ""),
    holds: (question, sample) => {
      const test = conditions.testAt(question);
      return "prefix" in sample ? test?.holds(valueIn(sample, test.attribute)) : undefined;
    },
  };
}

function* describeRoutes(
  conditions: Conditions,
  set: Diagram,
  versions: readonly IpVersion[],
): Generator<Traffic | Doubt> {
  const { diagrams } = conditions;
  for (const { head, rest } of partsOf(diagrams, set, FIRST_CONDITION)) {
    const terms = termsOf(conditions, rest).take(MAX_TERMS).toArray();
    const attributes = simplestAttributes(conditions, terms);
    const qualifier = termsText(terms);
    if (attributes === undefined) {
      yield { doubt: `whether there can be a route ${qualifier}` };
      continue;
    }
    for (const { text, example } of versions.flatMap((version) => describePrefixes(diagrams, head, version)))
      yield { text: `${text} ${qualifier}`.trimEnd(), example: { prefix: example, ...attributes } };
  }
}

/** Together they make up the set. No term has a literal that it does not need. */
function* termsOf(conditions: Conditions, set: Diagram): Generator<Term> {
  const { diagrams } = conditions;
  const outside = without(diagrams, PASS, set);
  let left = set;
  while (left !== BLOCK) {
    let term = firstPath(conditions, left);
    for (const literal of term) {
      const shorter = term.filter((each) => each !== literal);
      if (intersection(diagrams, [termSet(conditions, shorter), outside]) === BLOCK) term = shorter;
    }
    yield term;
    left = without(diagrams, left, termSet(conditions, term));
  }
}

function firstPath(conditions: Conditions, set: Diagram): Term {
  const term: Literal[] = [];
  let node = set;
  while (!isLeaf(node)) {
    const holds = node.no === BLOCK;
    const test = conditions.testAt(node.question);
    if (test !== undefined) term.push({ test, holds });
    node = holds ? node.yes : node.no;
  }
  return term;
}

function termSet(conditions: Conditions, term: Term): Diagram {
  const { diagrams } = conditions;
  const sets = term.map(({ test, holds }) =>
    holds ? conditions.test(test) : without(diagrams, PASS, conditions.test(test)),
  );
  return intersection(diagrams, sets);
}

function simplestAttributes({ diagrams }: Conditions, terms: readonly Term[]): Omit<Route, "prefix"> | undefined {
  const required = (term: Term): number => term.filter(({ holds }) => holds).length;
  for (const term of terms.toSorted((a, b) => required(a) - required(b))) {
    const attributes = attributesFor(diagrams, term);
    if (attributes !== undefined) return attributes;
  }
  return undefined;
}

function termsText(terms: readonly Term[]): string {
  const more = terms.length > SHOWN_TERMS ? ["with other attributes"] : [];
  return [...terms.slice(0, SHOWN_TERMS).map(termText), ...more].join("; or ");
}

function termText(literals: Term): string {
  // A route has one protocol.
  const hasProtocol = literals.some(({ test, holds }) => holds && test.attribute === "protocol");
  const term = literals.filter(({ test, holds }) => holds || !hasProtocol || test.attribute !== "protocol");
  const clause = (word: string, holds: boolean): readonly string[] => {
    const texts = term.flatMap((each) => (each.holds === holds ? each.test.text : []));
    const more = texts.length > SHOWN_LITERALS ? [`${texts.length - SHOWN_LITERALS} more`] : [];
    const shown = [...texts.toSorted().slice(0, SHOWN_LITERALS), ...more];
    return texts.length === 0 ? [] : [`${word} ${shown.join(holds ? " and " : " or ")}`];
  };
  return [...clause("with", true), ...clause("without", false)].join(" but ");
}
