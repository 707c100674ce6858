/** New services that only take over existing configuration, counted by definition. */
import { grouped } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { PlanHeader, PlanSection, PlannedInstance } from "../../documents/plan-document.ts";
import { counted } from "../../text/value-text.ts";
import { deviceRanges } from "../device-ranges.ts";
import type { DiffLine } from "../review.ts";

/** Fewer are shown in full. */
const MIN_COUNTED = 3;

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

/** These fields decide who approves later changes, which devices they reach and what a removal deletes. */
const STATED_FIELDS = ["team", "selector", "onRemove"];

export function adoptedLines(instances: readonly PlannedInstance[]): readonly DiffLine[] {
  const devices = deviceRanges([...new Set(instances.flatMap(({ after }) => after?.targets ?? []))]);
  const fields = instances.flatMap((each) => each.fields ?? []);
  const pools = instances.flatMap(({ allocations = [] }) => allocations.map(({ pool }) => pool));
  const text = `${counted(instances.length, "service")} on ${devices}`;
  return [
    { kind: "create", depth: 0, text, remark: "existing configuration" },
    ...tally(
      "definition",
      instances.flatMap(({ after }) => after?.definition ?? []),
      "service",
    ),
    ...STATED_FIELDS.flatMap((field) =>
      tally(
        field,
        fields.flatMap(({ name, after }) => (name === field ? (after ?? []) : [])),
        "service",
      ),
    ),
    ...tally("allocates from pool", pools, "value"),
  ];
}

function tally(label: string, values: readonly string[], noun: string): readonly DiffLine[] {
  const counts = sortNaturally(grouped(values, String), ([value]) => value).map(
    ([value, { length }], index) => `${value} (${index === 0 ? counted(length, noun) : String(length)})`,
  );
  return counts.length === 0 ? [] : [{ kind: "create", depth: 1, text: `${label} ${counts.join(", ")}` }];
}
