/** Operations on diagrams that are sets: their leaves are PASS and BLOCK. */
import { getOrCreate } from "../../model/grouped.ts";
import { BLOCK, type Branch, type Diagram, type Diagrams, type Leaf, PASS, answered, isLeaf } from "./diagrams.ts";

/** Folds a diagram from its leaves up, visiting each node once. `atEnd` gets the first nodes from question `end` on. */
export function fold<Value>(
  diagrams: Diagrams,
  root: Diagram,
  how: {
    readonly end?: number;
    readonly atEnd: (node: Diagram) => Value;
    readonly atBranch: (node: Branch, no: Value, yes: Value) => Value;
  },
): Value {
  const known = new Map<Diagram, Value>();
  const visit = (node: Diagram): Value =>
    getOrCreate(known, node, () => {
      diagrams.spend();
      if (isLeaf(node) || node.question >= (how.end ?? Infinity)) return how.atEnd(node);
      return how.atBranch(node, visit(node.no), visit(node.yes));
    });
  return visit(root);
}

/** The inputs that lead to a node which satisfies `test`: a leaf, or the first node from question `end` on. */
export function select(diagrams: Diagrams, root: Diagram, test: (node: Diagram) => boolean, end = Infinity): Diagram {
  return fold<Diagram>(diagrams, root, {
    end,
    atEnd: (node) => (test(node) ? PASS : BLOCK),
    atBranch: ({ question }, no, yes) => diagrams.branch(question, no, yes),
  });
}

export function intersection(diagrams: Diagrams, sets: readonly Diagram[]): Diagram {
  return sets.reduceRight<Diagram>((all, set) => diagrams.series(set, all), PASS);
}

export function union(diagrams: Diagrams, sets: readonly Diagram[]): Diagram {
  return inPairs(sets, (a, b) => diagrams.either(a, b)) ?? BLOCK;
}

export function without(diagrams: Diagrams, set: Diagram, removed: Diagram): Diagram {
  return diagrams.choice(removed, BLOCK, set);
}

/** Combines neighbors, then their results. That costs n log n where a running total would cost n². */
export function inPairs(all: readonly Diagram[], combine: (a: Diagram, b: Diagram) => Diagram): Diagram | undefined {
  const half = all.length >> 1;
  if (half === 0) return all[0];
  const first = inPairs(all.slice(0, half), combine);
  const second = inPairs(all.slice(half), combine);
  return first && second && combine(first, second);
}

/** Each node once. Those below question `end` are followed, `no` before `yes`. */
export function nodesOf(root: Diagram, end = Infinity): ReadonlySet<Diagram> {
  const nodes = new Set<Diagram>();
  const open = [root];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    if (nodes.has(node)) continue;
    nodes.add(node);
    if (!isLeaf(node) && node.question < end) open.push(node.yes, node.no);
  }
  return nodes;
}

export function leavesOf(root: Diagram): readonly Leaf[] {
  return [...nodesOf(root)].filter(isLeaf);
}

/** What remains of a diagram once the questions from `first` on have these answers, as 0 and 1. */
export function afterBits(root: Diagram, bits: string, first = 0): Diagram {
  let node = root;
  while (!isLeaf(node) && node.question < first + bits.length)
    node = bits[node.question - first] === "1" ? node.yes : node.no;
  return node;
}

/** The leaves for the inputs that `filter` passes. */
export function leavesWhere(root: Diagram, filter: Diagram): readonly Leaf[] {
  const leaves = new Set<Leaf>();
  const pairs = new Map([["", [root, filter] as const]]);
  for (const [node, other] of pairs.values()) {
    if (other === BLOCK) continue;
    if (isLeaf(node)) {
      leaves.add(node);
      continue;
    }
    const question = Math.min(node.question, other.question);
    for (const side of ["no", "yes"] as const) {
      const pair = [answered(node, question, side), answered(other, question, side)] as const;
      pairs.set(`${pair[0].id} ${pair[1].id}`, pair);
    }
  }
  return [...leaves];
}

/** The leaves that an input can reach. A question without an answer leads to both sides. */
export function reachedLeaves(root: Diagram, answerTo: (question: number) => boolean | undefined): readonly Leaf[] {
  const nodes = new Set([root]);
  for (const node of nodes) {
    if (isLeaf(node)) continue;
    const answer = answerTo(node.question);
    if (answer !== true) nodes.add(node.no);
    if (answer !== false) nodes.add(node.yes);
  }
  return [...nodes].filter(isLeaf);
}

export interface Part {
  /** It asks only the questions before the cut. */
  readonly head: Diagram;
  /** It asks only the later ones. */
  readonly rest: Diagram;
}

/**
 * Cuts a set before question `end`, into disjoint products. Cut after the protocol, the set "TCP or UDP from A, or ICMP
 * from B" has two parts: {TCP, UDP} with "from A", and {ICMP} with "from B".
 */
export function* partsOf(diagrams: Diagrams, set: Diagram, end: number): Generator<Part> {
  for (const rest of nodesOf(set, end))
    if (rest.question >= end && rest !== BLOCK)
      yield { head: select(diagrams, set, (node) => node === rest, end), rest };
}
