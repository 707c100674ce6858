/** What a person has to know of a fresh plan before anything else. */
import type { PlanSection } from "../documents/plan-document.ts";
import type { CountedClass } from "../operation.ts";
import { counted, namesText } from "./value-text.ts";
import { type SectionRisk, writeWarnings } from "./write-text.ts";

/** What a section says in numbers: all that remarks need of one that may be long. */
export interface SectionCounts extends SectionRisk, Pick<PlanSection, "device"> {
  readonly operations: number;
  /** Rules of the modules that it breaks. */
  readonly broken: number;
  /** Changes of desired state that it takes back, since no device ever got them. */
  readonly undone: number;
}

export function countSection({ device, name, impact, write, operations, findings }: PlanSection): SectionCounts {
  const broken = findings.filter(({ kind }) => kind === "validation").length;
  const undone = findings.filter(
    (each) => each.kind === "drift" && each.scope === "touched" && each.undoes !== undefined,
  ).length;
  return { device, name, impact, write, operations: operations.length, broken, undone };
}

const DANGERS: readonly (readonly [CountedClass, string])[] = [
  ["management-path", "on management access"],
  ["whole-device", "on a whole device"],
  ["session-reset", "that may end sessions"],
  ["disruptive", "that may remove or open connectivity"],
];

/** A line for each danger, with the devices that it is about; none where nothing is special about the plan. */
export function planRemarks(sections: readonly SectionCounts[]): readonly string[] {
  return [
    ...DANGERS.flatMap(([impact, what]) =>
      remark(
        sections,
        (each) => each.impact[impact] ?? 0,
        (total) => `${counted(total, "operation")} ${what} (${impact})`,
      ),
    ),
    ...remark(
      sections,
      (each) => each.undone,
      (total) => `discards ${counted(total, "recorded change")} never sent to the device`,
    ),
    ...remark(
      sections,
      (each) => each.broken,
      (total) => `violates ${counted(total, "YANG constraint")}`,
    ),
    ...writeWarnings(sections),
  ];
}

function remark(
  sections: readonly SectionCounts[],
  countOf: (section: SectionCounts) => number,
  say: (total: number) => string,
): readonly string[] {
  const names = sections
    .filter((each) => countOf(each) > 0)
    .map(({ name }) => name)
    .sort();
  if (names.length === 0) return [];
  const total = sections.reduce((sum, each) => sum + countOf(each), 0);
  return [`${say(total)}: ${namesText(names)}`];
}
