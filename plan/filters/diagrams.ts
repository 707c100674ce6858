/**
 * A filter as a function from routes or packets to outcomes: an ordered decision diagram with shared nodes.
 *
 * A branch asks one question: a bit of the prefix or packet header, or a condition that is known only by its text.
 * `permit 128.0.0.0/1 le 32` is "bit 0 ? pass : no match". Equal functions are the same object, so a comparison of two
 * large lists visits only the routes on which they differ. A diagram whose leaves are PASS and BLOCK is also a set.
 */
import { getOrCreate } from "../../model/grouped.ts";
import { PairMap } from "./pair-map.ts";

export interface Outcome {
  readonly verdict: "pass" | "block" | "no-match";
  /** The lines that change a passed route, by attribute. */
  readonly settings: Readonly<Record<string, string>>;
}

export interface Leaf extends Outcome {
  readonly id: number;
  readonly question: number;
}

export interface Branch {
  readonly id: number;
  readonly question: number;
  readonly no: Diagram;
  readonly yes: Diagram;
}

export type Diagram = Leaf | Branch;

/** `direct` gives the result if no question is needed for it. */
interface Operator {
  readonly name: string;
  readonly direct: (a: Diagram, b: Diagram) => Diagram | undefined;
  readonly results: PairMap<Diagram>;
}

/** That of a leaf, which follows all others. */
const NO_QUESTION = 2 ** 29;

export const PASS: Leaf = { id: 0, question: NO_QUESTION, verdict: "pass", settings: {} };
export const BLOCK: Leaf = { id: 1, question: NO_QUESTION, verdict: "block", settings: {} };
export const NO_MATCH: Leaf = { id: 2, question: NO_QUESTION, verdict: "no-match", settings: {} };

/** Lower numbers ask about the prefix or the header. */
export const FIRST_CONDITION = 512;
const MAX_DEPTH = 1500;
const MAX_STEPS = 5_000_000;
/** Conditions can multiply the size of a diagram; prefixes only add to it. */
const CONDITION_COST = 10;
const OUTCOME_COST = 50;

export class TooComplexError extends Error {}

/** The setting of an attribute after two entries have set it. */
export type JoinSettings = (earlier: string, later: string) => string;

export class Diagrams {
  /** If false, each combination is a condition of its own, so filters are equal only if their entries are. */
  readonly isExact: boolean;
  /** By question. */
  readonly #branches: (PairMap<Branch> | undefined)[] = [];
  readonly #leaves = new Map<string, Leaf>([["[]", PASS]]);
  readonly #conditions = new Map<string, number>();
  readonly #first = operator("first", firstMatch);
  readonly #guard = operator("guard", guarded);
  readonly #either = operator("either", inEither);
  readonly #series = operator("series", (a, b) => this.#inSeries(a, b));
  readonly #join: JoinSettings;
  #nextId = 3;
  #steps = 0;

  constructor(isExact: boolean, join: JoinSettings = (_earlier, later) => later) {
    this.isExact = isExact;
    this.#join = join;
  }

  branch(question: number, no: Diagram, yes: Diagram): Diagram {
    if (no === yes) return no;
    const known = (this.#branches[question] ??= new PairMap());
    return known.get(no.id, yes.id) ?? known.add(no.id, yes.id, { id: this.#nextId++, question, no, yes });
  }

  /** Passes the routes that meet it. Conditions with different texts count as independent. */
  condition(text: string): Diagram {
    const question = getOrCreate(this.#conditions, text, () => FIRST_CONDITION + this.#conditions.size);
    return this.branch(question, BLOCK, PASS);
  }

  passWith(settings: Outcome["settings"]): Diagram {
    this.#steps += OUTCOME_COST;
    const key = JSON.stringify(Object.entries(settings).sort(([a], [b]) => (a < b ? -1 : 1)));
    return getOrCreate(this.#leaves, key, () => ({ ...PASS, id: this.#nextId++, settings }));
  }

  /** `b` decides the routes that `a` does not match. */
  first(a: Diagram, b: Diagram): Diagram {
    return this.#withinFilter(this.#first, a, b);
  }

  /** `result` for the routes that `condition` passes; no match for the others. */
  guard(condition: Diagram, result: Diagram): Diagram {
    return this.#withinFilter(this.#guard, condition, result);
  }

  /** A route must pass both. */
  series(a: Diagram, b: Diagram): Diagram {
    return this.#combine(this.#series, a, b, 0);
  }

  /** The union of two sets. */
  either(a: Diagram, b: Diagram): Diagram {
    return this.#combine(this.#either, a, b, 0);
  }

  /** `yes` for the members of the set, and `no` for the others. */
  choice(set: Diagram, yes: Diagram, no: Diagram): Diagram {
    return this.first(this.guard(set, yes), no);
  }

  /** `leafOf` gives the result where the outcomes differ. Elsewhere there is no match. */
  differences(a: Diagram, b: Diagram, leafOf: (a: Outcome, b: Outcome) => Diagram): Diagram {
    const direct: Operator["direct"] = (one, other) => {
      if (one === other) return NO_MATCH;
      return isLeaf(one) && isLeaf(other) ? leafOf(one, other) : undefined;
    };
    return this.#combine(operator("differences", direct), a, b, 0);
  }

  /** Counts work towards the limit. Once that is reached, each call throws TooComplexError. */
  spend(steps = 1): void {
    this.#steps += steps;
    if (this.isExact && this.#steps > MAX_STEPS) throw new TooComplexError();
  }

  /** Whether some route, on which the first two diagrams differ, has outcomes that satisfy `test`. */
  someDifference(diagrams: readonly Diagram[], test: (...outcomes: Outcome[]) => boolean): boolean {
    const seen = new Set<string>();
    const open = [diagrams];
    for (let nodes = open.pop(); nodes !== undefined; nodes = open.pop()) {
      if (nodes[0] === nodes[1]) continue;
      const key = nodes.map(({ id }) => id).join();
      if (seen.has(key)) continue;
      seen.add(key);
      if (nodes.every(isLeaf)) {
        if (test(...nodes)) return true;
        continue;
      }
      const question = Math.min(...nodes.map((node) => node.question));
      this.#count(question, 0);
      for (const side of ["no", "yes"] as const) open.push(nodes.map((node) => answered(node, question, side)));
    }
    return false;
  }

  #withinFilter(how: Operator, a: Diagram, b: Diagram): Diagram {
    if (this.isExact) return this.#combine(how, a, b, 0);
    return how.direct(a, b) ?? this.condition(`${how.name} ${String(a.id)} ${String(b.id)}`);
  }

  #combine(how: Operator, a: Diagram, b: Diagram, depth: number): Diagram {
    const known = how.direct(a, b) ?? how.results.get(a.id, b.id);
    if (known !== undefined) return known;
    const question = Math.min(a.question, b.question);
    this.#count(question, depth);
    const no = this.#combine(how, answered(a, question, "no"), answered(b, question, "no"), depth + 1);
    const yes = this.#combine(how, answered(a, question, "yes"), answered(b, question, "yes"), depth + 1);
    return how.results.add(a.id, b.id, this.branch(question, no, yes));
  }

  #inSeries(a: Diagram, b: Diagram): Diagram | undefined {
    if (a === BLOCK || b === PASS) return a;
    if (a === PASS || b === BLOCK) return b;
    if (!isLeaf(a) || !isLeaf(b)) return undefined;
    const settings = { ...a.settings };
    for (const [name, later] of Object.entries(b.settings)) {
      const earlier = a.settings[name];
      settings[name] = earlier === undefined ? later : this.#join(earlier, later);
    }
    return this.passWith(settings);
  }

  #count(question: number, depth: number): void {
    if (depth > MAX_DEPTH) this.spend(MAX_STEPS);
    this.spend(question < FIRST_CONDITION ? 1 : CONDITION_COST);
  }
}

function operator(name: string, direct: Operator["direct"]): Operator {
  return { name, direct, results: new PairMap() };
}

function firstMatch(a: Diagram, b: Diagram): Diagram | undefined {
  if (a === NO_MATCH) return b;
  return isLeaf(a) || b === NO_MATCH ? a : undefined;
}

function inEither(a: Diagram, b: Diagram): Diagram | undefined {
  if (a === PASS || b === BLOCK || a === b) return a;
  return a === BLOCK || b === PASS ? b : undefined;
}

function guarded(condition: Diagram, result: Diagram): Diagram | undefined {
  if (!isLeaf(condition)) return undefined;
  return condition.verdict === "pass" ? result : NO_MATCH;
}

export function isLeaf(diagram: Diagram): diagram is Leaf {
  return diagram.question === NO_QUESTION;
}

export function answered(diagram: Diagram, question: number, side: "no" | "yes"): Diagram {
  return isLeaf(diagram) || diagram.question !== question ? diagram : diagram[side];
}
