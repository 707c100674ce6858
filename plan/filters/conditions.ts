/** The questions of a diagram that are no bits: tests of a route's attributes, and lines that are not modelled. */
import { BLOCK, type Diagram, type Diagrams, type Leaf, PASS, isLeaf } from "./diagrams.ts";
import type { Attributes } from "./filter-change.ts";
import { fold, intersection, nodesOf, union } from "./sets.ts";

export type Attribute = keyof Attributes;

/** The value of an attribute is a list of words, such as the AS numbers of a path. */
export interface AttributeTest {
  readonly attribute: Attribute;
  /** It follows "with" or "without", and identifies the test: `community 64500:1`. */
  readonly text: string;
  readonly holds: (value: readonly string[]) => boolean;
  /** The steps of work that one call of `holds` counts. */
  readonly cost: number;
  /** It asks only whether one word is among the value's. */
  readonly isMembership?: boolean;
  /** Values for which it may hold. */
  readonly samples: () => readonly (readonly string[])[];
}

/** What a test says about a route that has got this setting of its attribute. Undefined: that is not known. */
export type AnswerAfter = (test: AttributeTest, setting: string) => "yes" | "no" | "unchanged" | undefined;

export class Conditions {
  readonly diagrams: Diagrams;
  readonly #tests = new Map<number, AttributeTest>();
  readonly #lines = new Map<number, string>();

  constructor(diagrams: Diagrams) {
    this.diagrams = diagrams;
  }

  test(test: AttributeTest): Diagram {
    const set = this.diagrams.condition(`test ${test.text}`);
    this.#tests.set(set.question, test);
    return set;
  }

  /** It may hold for any input. Lines with the same `meaning` hold for the same ones. */
  unmodelled(line: string, meaning = line): Diagram {
    const set = this.diagrams.condition(`line ${meaning}`);
    if (!this.#lines.has(set.question)) this.#lines.set(set.question, line);
    return set;
  }

  testAt(question: number): AttributeTest | undefined {
    return this.#tests.get(question);
  }

  /** The unmodelled lines on which the set depends. */
  linesIn(set: Diagram): readonly string[] {
    if (this.#lines.size === 0) return [];
    return [...new Set([...nodesOf(set)].flatMap(({ question }) => this.#lines.get(question) ?? []))];
  }

  /** The inputs that are members whatever the unmodelled lines do. */
  certainPart(set: Diagram): Diagram {
    const { diagrams } = this;
    return fold<Diagram>(diagrams, set, {
      atEnd: (leaf) => leaf,
      atBranch: ({ question }, no, yes) =>
        this.#lines.has(question) ? intersection(diagrams, [no, yes]) : diagrams.branch(question, no, yes),
    });
  }

  anyOf(tests: readonly AttributeTest[]): Diagram {
    const sets = tests.map((each) => this.test(each));
    return union(this.diagrams, sets);
  }

  allOf(tests: readonly AttributeTest[]): Diagram {
    const sets = tests.map((each) => this.test(each));
    return intersection(this.diagrams, sets);
  }

  /**
   * `later` gets the routes that `earlier` passes, with the attributes that it has set. After `set community 64500:1`, a test
   * of the communities has a fixed answer. If `answerAfter` cannot tell the answer, the test becomes an unmodelled line.
   */
  series(earlier: Diagram, later: Diagram, answerAfter: AnswerAfter = () => undefined): Diagram {
    const { diagrams } = this;
    if (earlier === PASS || isLeaf(later)) return diagrams.series(earlier, later);
    const askedAfter = (leaf: Leaf): Diagram =>
      fold<Diagram>(diagrams, later, {
        atEnd: (end) => end,
        atBranch: ({ question }, no, yes) => diagrams.choice(this.#questionAfter(leaf, question, answerAfter), yes, no),
      });
    return fold<Diagram>(diagrams, earlier, {
      atEnd: (end) => diagrams.series(end, isLeaf(end) && end.verdict === "pass" ? askedAfter(end) : later),
      atBranch: ({ question }, no, yes) => diagrams.choice(diagrams.branch(question, BLOCK, PASS), yes, no),
    });
  }

  /** The routes, as they arrived, for which the answer is yes once they have the leaf's settings. */
  #questionAfter({ id, settings }: Leaf, question: number, answerAfter: AnswerAfter): Diagram {
    const unchanged = this.diagrams.branch(question, BLOCK, PASS);
    const meaning = `${question} after ${id}`;
    const line = this.#lines.get(question);
    if (line !== undefined) return id === PASS.id ? unchanged : this.unmodelled(line, meaning);
    const test = this.#tests.get(question);
    const setting = test && settings[test.attribute];
    if (test === undefined || setting === undefined) return unchanged;
    const answer = answerAfter(test, setting);
    if (answer === undefined) return this.unmodelled(`a match on ${test.text} after an entry that changes it`, meaning);
    return { yes: PASS, no: BLOCK, unchanged }[answer];
  }
}
