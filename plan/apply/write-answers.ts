/** What a device's answers to the requests of a write prove about each operation of the change. */
import { formatInstancePath } from "../../model/path.ts";
import { type Operation, pathsOf } from "../operation.ts";

/**
 * `accepted`: acknowledged or unanswered, so it is ours whether or not a read shows it. `possible`: its request failed,
 * so it is ours only if a read shows it. `unwritten`: never sent, or refused because somebody else was first.
 */
export const AUTHORSHIPS = ["accepted", "possible", "unwritten"] as const;
export type Authorship = (typeof AUTHORSHIPS)[number];

/** Consecutive operations, in plan order. */
export interface AuthorshipRun {
  readonly kind: Authorship;
  readonly count: number;
}

/** The answer to one of several requests of a write. */
export interface PartAnswer {
  /** The node that it addressed. */
  readonly path: string;
  /** `missing`: a delete found nothing to delete. */
  readonly answer: "accepted" | "missing" | "failed";
  readonly message?: string;
}

/**
 * How a write ended. `conflict`: `data-exists` or `data-missing`; `partial-conflict`: the same from a request that is
 * not atomic.
 */
export type WriteEnd = "accepted" | "unanswered" | "refused" | "conflict" | "partial-conflict";

const OF_END: Readonly<Record<WriteEnd, Authorship>> = {
  accepted: "accepted",
  unanswered: "accepted",
  refused: "possible",
  conflict: "unwritten",
  "partial-conflict": "unwritten",
};

export function authorshipRuns(
  operations: readonly Operation[],
  parts: readonly PartAnswer[],
  end: WriteEnd,
): readonly AuthorshipRun[] {
  const byPath = new Map(parts.map((part, index) => [part.path, ofPart(part, index, parts.length, end)]));
  const isUnlocated = end === "partial-conflict" && (operations.length > 1 || operations[0]?.op === "replace");
  const whole = isUnlocated ? "possible" : OF_END[end];
  const kindOf = (operation: Operation): Authorship => {
    if (parts.length === 0) return whole;
    const [own, ...implied] = pathsOf(operation).map((path) => byPath.get(formatInstancePath(path)));
    if (own !== undefined) return own;
    return end === "accepted" || implied.some((kind) => kind !== undefined && kind !== "unwritten")
      ? "possible"
      : "unwritten";
  };
  const runs: { kind: Authorship; count: number }[] = [];
  for (const kind of operations.map(kindOf)) {
    const last = runs.at(-1);
    if (last?.kind === kind) last.count += 1;
    else runs.push({ kind, count: 1 });
  }
  return runs;
}

function ofPart({ answer }: PartAnswer, index: number, count: number, end: WriteEnd): Authorship {
  if (answer === "missing") return "unwritten";
  if (answer === "accepted") return "accepted";
  return index === count - 1 ? OF_END[end] : "possible";
}

/** Operations that the runs do not cover count as accepted. */
export function byAuthorship(
  operations: readonly Operation[],
  runs: readonly AuthorshipRun[] = [],
): Readonly<Record<Authorship, readonly Operation[]>> {
  const kinds = runs.flatMap(({ kind, count }) => Array.from({ length: count }, () => kind));
  const of = (kind: Authorship): readonly Operation[] =>
    operations.filter((_, index) => (kinds[index] ?? "accepted") === kind);
  return { accepted: of("accepted"), possible: of("possible"), unwritten: of("unwritten") };
}
