/** What `tenure compare` says about the effects of a difference. The code that computes them is loaded only for that. */
import type { DataTree } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import type { FilterChange, RoutingChange } from "../../../plan/filters/filter-change.ts";
import type { Operation } from "../../../plan/operation.ts";
import type { Session } from "../session.ts";

export interface FilterReport {
  /** For `--json`. */
  readonly members: Readonly<Record<"filters" | "routing", readonly object[]>>;
  readonly lines: readonly string[];
}

export async function filterReport(
  profile: DeviceProfile | undefined,
  before: DataTree,
  after: DataTree,
): Promise<FilterReport> {
  const { filterChanges } = await import("../../../services/filters/filter-changes.ts");
  const { findingTexts, headingText, subjectText } = await import("../../../plan/filters/filter-text.ts");
  const { filters, routing } = filterChanges(profile, before, after);
  const lines = [...filters, ...routing].flatMap((change) => [
    headingText(subjectText(change), change.usedBy, Infinity),
    ...findingTexts(change).map((finding) => `  ${finding}`),
  ]);
  return { members: { filters: filters.map(changeJson), routing: routing.map(changeJson) }, lines };
}

/** With a `report`, the filters are told already, and the lines that it says nothing about are named. */
export async function remarkEffects(
  session: Session,
  profile: DeviceProfile | undefined,
  change: { readonly observed: DataTree; readonly expected: DataTree; readonly operations: readonly Operation[] },
  report: FilterReport | undefined,
): Promise<void> {
  const { changeReader } = await import("../../../services/resources/read-change.ts");
  const { effects, uncomputed } = changeReader(profile)(change.observed, change.expected);
  const warnings = effects.filter(
    ({ filter }) => filter === undefined || (report === undefined && filter.verdict !== "same"),
  );
  for (const { message } of warnings) session.remark(`warning: ${message}`);
  if (report !== undefined) for (const { message } of uncomputed(change.operations)) session.remark(message);
}

function changeJson(change: FilterChange | RoutingChange): object {
  const { name, kind, verdict, event, usedBy, permits, denies, modifies, unknown, mayOpen, isAbridged } = change;
  const sessions = "sessions" in change ? change.sessions : undefined;
  return { name, kind, verdict, event, usedBy, sessions, permits, denies, modifies, unknown, mayOpen, isAbridged };
}
