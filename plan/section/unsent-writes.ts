/** A request is carried out whole or refused: a put or an edit must not write a node that the device would not get or keep. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import type { Item } from "../../model/item.ts";
import { formatInstancePath, isAtOrBelow } from "../../model/path.ts";
import type { Comparison } from "../compare/compare.ts";
import { impliedDeletes } from "../operation.ts";
import type { PlanningInput } from "./planning-input.ts";

/** Does one of the items lie at or below the path? */
export function writesAt(put: readonly Item[], path: string): boolean {
  return put.some((item) => item.kind !== "order" && isAtOrBelow(item.path, path));
}

export function whenFalseError(path: string, when: string | undefined): Diagnostic<"when-false"> {
  return {
    code: "when-false",
    severity: "error",
    message: `${path} cannot be written because its when condition is false${when === undefined ? "" : `: ${when}`}`,
    places: [],
    remedy:
      "set the nodes that the condition reads, or leave this node out. If the device ignores the condition, exempt it in the validation policy",
  };
}

/** Judges by the running configuration, in which a condition may be false that is true in the desired one. */
export function unsentWrites(
  { change, cause }: PlanningInput,
  { operations, findings }: Comparison,
): readonly Diagnostic[] {
  if (cause === undefined || cause.kind === "rollback" || cause.kind === "service-remove") return [];
  const unsent = new Map<string, string | undefined>();
  for (const { path } of operations.flatMap(impliedDeletes)) unsent.set(formatInstancePath(path), undefined);
  for (const finding of findings) if (finding.kind === "when-false") unsent.set(finding.path, finding.when);
  return [...unsent].filter(([path]) => writesAt(change.put, path)).map(([path, when]) => whenFalseError(path, when));
}
