/** The attributes that a set of routes or packets requires, in words and as an example: `without community 64500:1`. */
import type { Conditions } from "../conditions.ts";
import { BLOCK, type Diagram, FIRST_CONDITION, PASS, isLeaf } from "../diagrams.ts";
import type { Doubt } from "../difference.ts";
import type { Attributes, Traffic } from "../filter-change.ts";
import { intersection, partsOf, without } from "../sets.ts";
import { type Literal, attributesFor, isContradictory } from "./attribute-tests.ts";

/** Literals that must all hold. */
type Term = readonly Literal[];

const MAX_TERMS = 30;
const SHOWN_TERMS = 3;
const SHOWN_LITERALS = 4;

/** `describeBits` gets sets that ask only about the prefix or the header. */
export function* withAttributes(
  conditions: Conditions,
  set: Diagram,
  describeBits: (set: Diagram) => Iterable<Traffic | Doubt>,
): Generator<Traffic | Doubt> {
  for (const { head, rest } of partsOf(conditions.diagrams, set, FIRST_CONDITION)) {
    const possible = termsOf(conditions, rest).filter((term) => !isContradictory(term));
    const terms = possible.take(MAX_TERMS).toArray();
    if (terms.length === 0) continue;
    const attributes = simplestAttributes(conditions, terms);
    const qualifier = termsText(terms);
    if (attributes === undefined) {
      yield { doubt: `whether there can be a route ${qualifier}` };
      continue;
    }
    for (const item of describeBits(head))
      yield "doubt" in item
        ? item
        : { text: `${item.text} ${qualifier}`.trimEnd(), example: Object.assign({}, item.example, attributes) };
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

function simplestAttributes({ diagrams }: Conditions, terms: readonly Term[]): Attributes | undefined {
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
  const term = literals.filter((literal) => !goesWithoutSaying(literal, literals));
  const clause = (word: string, holds: boolean): readonly string[] => {
    const texts = term.flatMap((each) => (each.holds === holds ? each.test.text : []));
    const more = texts.length > SHOWN_LITERALS ? [`${texts.length - SHOWN_LITERALS} more`] : [];
    const shown = [...texts.toSorted().slice(0, SHOWN_LITERALS), ...more];
    return texts.length === 0 ? [] : [`${word} ${shown.join(holds ? " and " : " or ")}`];
  };
  return [...clause("with", true), ...clause("without", false)].join(" but ");
}

/** A route with tag 1 is without tag 2. */
function goesWithoutSaying({ test, holds }: Literal, term: Term): boolean {
  return !holds && isContradictory([...term, { test, holds: true }]);
}
