/** New services that only take over existing configuration, counted by definition. */
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { PlanHeader, PlanSection, PlannedDefinition, PlannedInstance } from "../../documents/plan-document.ts";
import { counted } from "../../text/value-text.ts";
import { deviceRanges } from "../device-ranges.ts";
import type { DiffLine } from "../review.ts";
import { definitionName, documentKind, documentLabel, isBuiltInKind } from "../services/document-label.ts";

/** Fewer are shown in full. */
export const MIN_COUNTED = 3;

/** What a change writes, by name. */
export interface Writes {
  readonly devices: ReadonlySet<string>;
  /** What these devices lack is not known. */
  readonly unread?: ReadonlySet<string>;
  /** Services that take over existing nodes and cause no write. */
  readonly adopting?: ReadonlySet<string>;
}

export function planWrites({ unread }: PlanHeader, sections: readonly PlanSection[]): Writes {
  const written = sections.filter(({ operations }) => operations.length > 0);
  const adopting = new Set<string>();
  for (const { service, lines } of sections.flatMap(({ services }) => services))
    if (lines.some(({ kind }) => kind === "taken")) adopting.add(service);
  for (const { causes } of written.flatMap(({ operations }) => operations))
    for (const cause of causes) if ("service" in cause) adopting.delete(cause.service);
  return { devices: new Set(written.map(({ name }) => name)), unread: new Set(unread), adopting };
}

export function adoptedInstances(instances: readonly PlannedInstance[], writes: Writes): readonly PlannedInstance[] {
  const adopted = instances.filter(({ service, before, after, waiting }) => {
    const targets = after?.targets ?? [];
    if (before || waiting || targets.length === 0 || targets.some((name) => writes.unread?.has(name))) return false;
    return writes.adopting?.has(service) === true || !targets.some((name) => writes.devices.has(name));
  });
  return adopted.length < MIN_COUNTED ? [] : adopted;
}

/**
 * A pure adoption only names the new documents that its services use, and new rules without waivers.
 * Beside a changed or removed document all text stays, because a new one may be its weaker successor.
 */
export function adoptedDocuments(
  documents: readonly PlannedDefinition[],
  instances: readonly PlannedInstance[],
): readonly PlannedDefinition[] {
  if (documents.some(({ effect, replaces }) => effect !== "put" || replaces !== undefined)) return documents;
  const used = new Set([
    ...instances.map(({ after }) => `definition ${after?.definition}`),
    ...fieldValues(instances, "uses"),
  ]);
  const isNamed = ({ name, version, diff = [] }: PlannedDefinition): boolean =>
    documentKind(name) === "compliance"
      ? !diff.some((text) => text.includes("waivers:"))
      : used.has(documentLabel(name, version));
  return documents.map((each) => (isNamed(each) ? { ...each, diff: [] } : each));
}

function fieldValues(instances: readonly PlannedInstance[], field: string): readonly string[] {
  return instances.flatMap(({ fields = [] }) =>
    fields.flatMap(({ name, after }) => (name === field ? (after ?? []) : [])),
  );
}

/** These fields decide who approves later changes, which devices they reach and what a removal deletes. */
const STATED_FIELDS = ["team", "selector", "onRemove"];

export function adoptedLines(instances: readonly PlannedInstance[]): readonly DiffLine[] {
  const devices = deviceRanges([...new Set(instances.flatMap(({ after }) => after?.targets ?? []))]);
  const exclusive = instances.flatMap(({ after }) =>
    Object.entries(after?.parameters ?? {}).some(([name, value]) => name === "exclusive" && value === true)
      ? "true"
      : [],
  );
  const pools = instances.flatMap(({ allocations = [] }) => allocations.map(({ pool }) => pool));
  const definitions = instances.flatMap(({ after }) => (after ? definitionName(after.definition) : []));
  const text = `${counted(instances.length, "service")} on ${devices}`;
  return [
    { kind: "create", depth: 0, text, remark: "existing configuration" },
    ...tally("kind", definitions.filter(isBuiltInKind), "service"),
    ...tally(
      "definition",
      definitions.filter((each) => !isBuiltInKind(each)),
      "service",
    ),
    ...STATED_FIELDS.flatMap((field) => tally(field, fieldValues(instances, field), "service")),
    ...tally("exclusive", exclusive, "service"),
    ...tally("allocates from pool", pools, "value"),
  ];
}

function tally(label: string, values: readonly string[], noun: string): readonly DiffLine[] {
  const counts = sortNaturally(grouped(values, String), ([value]) => value).map(
    ([value, { length }], index) => `${value} (${index === 0 ? counted(length, noun) : String(length)})`,
  );
  return counts.length === 0 ? [] : [{ kind: "create", depth: 1, text: `${label} ${counts.join(", ")}` }];
}
