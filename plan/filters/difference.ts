/**
 * Compares two filters. One diagram gives the fate of every input: newly permitted, newly denied, modified or the same.
 * An input is reported if it has its fate whatever the unmodelled lines do. If such a line decides a fate, the verdict is unknown.
 */
import type { Conditions } from "./conditions.ts";
import { BLOCK, type Diagram, type Diagrams, type Outcome, PASS, TooComplexError } from "./diagrams.ts";
import type { Attributes, Difference, Fate, Packet, Route, Traffic } from "./filter-change.ts";
import { afterBits, leavesOf, leavesWhere, reachedLeaves, select, without } from "./sets.ts";
import { valueIn } from "./routes/attributes.ts";
import { settingsDifference } from "./routes/settings.ts";

/** A set that may be empty, because no example was found. */
export interface Doubt {
  readonly doubt: string;
}

/** Packets or routes. */
export interface Inputs {
  /** The valid ones. */
  readonly all: Diagram;
  /** The set depends on no unmodelled line. */
  readonly describe: (set: Diagram) => Iterable<Traffic | Doubt>;
  /** The answers to the first questions, as 0 and 1. */
  readonly bitsOf: (sample: Packet | Route) => string;
}

export interface Comparison {
  readonly before: Diagram;
  readonly after: Diagram;
  readonly inputs: Inputs;
  /** The inputs that reach neither diagram, and keep their result. */
  readonly decided?: Diagram;
}

interface Change {
  readonly fate: Fate;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

interface Described extends Change {
  readonly items: readonly Traffic[];
  readonly unknown: readonly string[];
  readonly isAbridged: boolean;
}

/** In each of `permits`, `denies` and `modifies`. */
export const MAX_ITEMS = 100;

export const TOO_LARGE = "the comparison reached its limit of work";

/** `build` may reach the limit of work too. */
export function differenceOf(conditions: Conditions, build: () => Comparison): Difference {
  try {
    // An earlier comparison that reached the limit may have left incomplete diagrams.
    conditions.diagrams.spend();
    return compare(conditions, build());
  } catch (error) {
    if (error instanceof TooComplexError) return unknownDifference([TOO_LARGE]);
    throw error;
  }
}

export function unknownDifference(reasons: readonly string[]): Difference {
  return {
    verdict: "unknown",
    permits: [],
    denies: [],
    modifies: [],
    isAbridged: false,
    unknown: reasons,
    mayOpen: true,
    fateOf: () => "unknown",
    fatesOfPrefix: () => new Set(["unknown"]),
  };
}

function compare(conditions: Conditions, comparison: Comparison): Difference {
  const { inputs } = comparison;
  const { fates, changes } = fatesOf(conditions.diagrams, comparison);
  const described = leavesOf(fates).flatMap((leaf) => {
    const change = changes.get(leaf);
    if (change === undefined) return [];
    const set = select(conditions.diagrams, fates, (node) => node === leaf);
    const found = describe(conditions, inputs, set);
    // No route has two tags, for example.
    return found.items.length + found.unknown.length === 0 ? [] : { ...change, ...found };
  });
  const withFate = (fate: Fate): readonly Described[] => described.filter((each) => each.fate === fate);
  const modifies = withFate("modified").flatMap(({ items, before, after }) =>
    items.map((item) => ({ ...item, before, after })),
  );
  const unknown = [...new Set(described.flatMap((each) => each.unknown))];
  const fateAt = (leaf: Diagram): Fate => changes.get(leaf)?.fate ?? "same";
  return {
    verdict: unknown.length > 0 ? "unknown" : described.length > 0 ? "changed" : "same",
    permits: withFate("permitted").flatMap(({ items }) => items),
    denies: withFate("denied").flatMap(({ items }) => items),
    modifies: modifies.slice(0, MAX_ITEMS),
    isAbridged: modifies.length > MAX_ITEMS || described.some(({ isAbridged }) => isAbridged),
    unknown,
    mayOpen: withFate("permitted").length > 0,
    fateOf: (sample) => {
      const rest = afterBits(fates, inputs.bitsOf(sample));
      const leaves = reachedLeaves(rest, (question) => {
        const test = conditions.testAt(question);
        return test?.holds(valueIn(sample as Attributes, test.attribute));
      });
      const [fate = "unknown", other] = new Set(leaves.map(fateAt));
      return other === undefined ? fate : "unknown";
    },
    fatesOfPrefix: (prefix, { passesBefore = false } = {}) => {
      const bits = inputs.bitsOf({ prefix });
      const required = passesBefore ? afterBits(comparison.before, bits) : PASS;
      return new Set(leavesWhere(afterBits(fates, bits), required).map(fateAt));
    },
  };
}

/** Each kind of change is a leaf of `fates`. */
function fatesOf(
  diagrams: Diagrams,
  { before, after, inputs, decided = BLOCK }: Comparison,
): { readonly fates: Diagram; readonly changes: ReadonlyMap<Diagram, Change> } {
  const changes = new Map<Diagram, Change>();
  const everywhere = diagrams.differences(before, after, (old, next) => {
    const change = changeBetween(old, next);
    const leaf = diagrams.passWith({ change: JSON.stringify(change) });
    changes.set(leaf, change);
    return leaf;
  });
  const reached = without(diagrams, inputs.all, decided);
  return { fates: diagrams.guard(reached, everywhere), changes };
}

function changeBetween(old: Outcome, next: Outcome): Change {
  if (old.verdict !== "pass") return { fate: "permitted", before: [], after: [] };
  if (next.verdict !== "pass") return { fate: "denied", before: [], after: [] };
  return { fate: "modified", ...settingsDifference(old.settings, next.settings) };
}

function describe(conditions: Conditions, inputs: Inputs, set: Diagram): Omit<Described, keyof Change> {
  const lines = conditions.linesIn(set);
  const certain = lines.length === 0 ? set : conditions.certainPart(set);
  const found = Iterator.from(inputs.describe(certain))
    .take(MAX_ITEMS + 1)
    .toArray();
  return {
    items: found.slice(0, MAX_ITEMS).filter((each) => "text" in each),
    unknown: [...lines, ...found.flatMap((each) => ("doubt" in each ? each.doubt : []))],
    isAbridged: found.length > MAX_ITEMS,
  };
}
