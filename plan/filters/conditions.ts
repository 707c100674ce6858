/** The questions of a diagram that are no bits: tests of a route's attributes, and lines that are not modelled. */
import { BLOCK, type Diagram, type Diagrams, PASS, isLeaf } from "./diagrams.ts";
import { fold, intersection, leavesOf, nodesOf, union } from "./sets.ts";

export type Attribute = "asPath" | "communities" | "largeCommunities" | "extendedCommunities" | "protocol";

/** The value of an attribute is a list of words, such as the AS numbers of a path. */
export interface AttributeTest {
  readonly attribute: Attribute;
  /** It follows "with" or "without", and identifies the test: `community 64500:1`. */
  readonly text: string;
  readonly holds: (value: readonly string[]) => boolean;
  /** The steps of work that one call of `holds` counts. */
  readonly cost: number;
  /** Values for which it may hold. */
  readonly samples: () => readonly (readonly string[])[];
}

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
   * `later` gets the routes that `earlier` passes. Where it tests an attribute that `earlier` may have set, the test no
   * longer says anything about the route as it arrived, and becomes an unmodelled line.
   */
  series(earlier: Diagram, later: Diagram): Diagram {
    const { diagrams } = this;
    if (earlier === PASS || isLeaf(later)) return diagrams.series(earlier, later);
    const changed = new Set(leavesOf(earlier).flatMap(({ settings }) => Object.keys(settings)));
    const asked = fold<Diagram>(diagrams, later, {
      atEnd: (leaf) => leaf,
      atBranch: ({ question }, no, yes) => {
        const text = this.#outdatedText(question, changed);
        const set =
          text === undefined
            ? diagrams.branch(question, BLOCK, PASS)
            : this.unmodelled(text, `${question} after ${earlier.id}`);
        return diagrams.choice(set, yes, no);
      },
    });
    return diagrams.series(earlier, asked);
  }

  #outdatedText(question: number, changed: ReadonlySet<string>): string | undefined {
    const test = this.#tests.get(question);
    if (test === undefined) return changed.size > 0 ? this.#lines.get(question) : undefined;
    return changed.has(test.attribute) ? `a match on ${test.text} after an entry that changes it` : undefined;
  }
}
