/** The previews of a procedure's changes. */
import { groupBy } from "../../../model/grouped.ts";
import type { OperationDocument } from "../../documents/operation-json.ts";
import type { PlanHeader, PlanSection } from "../../documents/plan-document.ts";
import type { Step } from "../../documents/procedure-terms.ts";
import { revertOf } from "../../procedure/steps.ts";
import { valueText } from "../../text/value-text.ts";

export interface StepDocuments {
  readonly header: PlanHeader;
  readonly sections: readonly PlanSection[];
}

/** By the digest of the header. */
export type Previews = ReadonlyMap<string, StepDocuments>;

export function previewOf(step: Step | undefined, previews: Previews): StepDocuments | undefined {
  return step?.kind === "change" ? previews.get(step.plan) : undefined;
}

export function wayBackOf(step: Step | undefined, previews: Previews): StepDocuments | undefined {
  return step?.kind === "change" ? previews.get(step.back ?? "") : undefined;
}

/** For each temporary step, the index of the step that undoes it: a `revert`, or the opposite change written out. */
export function undoingSteps(steps: readonly Step[], previews: Previews): ReadonlyMap<number, number> {
  const undoing = new Map<number, number>();
  for (const [index, step] of steps.entries()) {
    const isPaired = (at: number): boolean => [...undoing.values()].includes(at);
    const isOpposite = (later: Step, at: number): boolean =>
      at > index && !isPaired(at) && isInverse(previewOf(step, previews), previewOf(later, previews));
    const found = isPaired(index) ? -1 : (revertOf(steps, index) ?? steps.findIndex(isOpposite));
    if (found !== -1) undoing.set(index, found);
  }
  return undoing;
}

/** Whether one has exactly the opposite operations of the other. */
export function isInverse(one: StepDocuments | undefined, other: StepDocuments | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  const forward = changesOf(one, false);
  return forward !== "" && forward === changesOf(other, true);
}

function changesOf({ sections }: StepDocuments, isReversed: boolean): string {
  const changes = sections.flatMap(({ name, operations }) =>
    operations.map((operation) => {
      const sides = sidesOf(operation);
      return JSON.stringify([name, operation.path, isReversed ? sides.reverse() : sides]);
    }),
  );
  return changes.sort().join("\n");
}

function sidesOf(operation: OperationDocument): string[] {
  return ["before" in operation ? operation.before : undefined, "after" in operation ? operation.after : undefined].map(
    valueText,
  );
}

/** Its lists have the entries of both. */
export function joinedHeader(header: PlanHeader, other: PlanHeader): PlanHeader {
  const joined: Record<string, unknown> = { ...other, ...header };
  for (const [name, entries] of Object.entries(other)) {
    const known = joined[name];
    if (Array.isArray(known) && Array.isArray(entries)) joined[name] = distinct<unknown>([known, entries].flat());
  }
  const findings = [header, other].flatMap(({ compliance }) => compliance?.findings ?? []);
  return { ...(joined as PlanHeader), ...(findings.length > 0 && { compliance: { findings } }) };
}

export function distinct<T>(values: readonly T[]): readonly T[] {
  return groupBy(values, (value) => JSON.stringify(value)).map(([first]) => first);
}
