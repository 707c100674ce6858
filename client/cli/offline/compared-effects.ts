/** What `tenure compare` says about the effects of a difference. It is loaded only if there is one. */
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { withoutHarmless } from "../../../plan/documents/plan-document.ts";
import type { FilterChange, FilterChanges, RoutingChange } from "../../../plan/filters/filter-change.ts";
import { findingTexts, headingText, subjectText } from "../../../plan/filters/filter-text.ts";
import type { Sides } from "../../../plan/filters/sides.ts";
import type { Operation } from "../../../plan/operation.ts";
import { filterChanges } from "../../../services/filters/filter-changes.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import type { TextFile } from "../../text-file.ts";
import { asCommands } from "./as-commands.ts";

export interface ComparedEffects {
  readonly warnings: readonly string[];
  /** Only with `--effects`. */
  readonly report?: FilterReport | undefined;
}

export interface FilterReport {
  /** For `--json`. */
  readonly members: Readonly<Record<"filters" | "routing", readonly object[]>>;
  readonly lines: readonly string[];
  /** It may be true without an operation, if only the order of lines differs. */
  readonly hasEffect: boolean;
}

export interface ComparedChange {
  readonly observed: DataTree;
  readonly expected: DataTree;
  readonly operations: readonly Operation[];
  readonly files: Sides<TextFile>;
}

/** A report has the filters in full, so the warnings leave them out, and name what the report says nothing about. */
export function comparedEffects(
  profile: DeviceProfile | undefined,
  change: ComparedChange,
  hasReport: boolean,
): ComparedEffects {
  const { effects, uncomputed, ...read } = changeReader(profile)(change.observed, change.expected);
  const warning = ({ message }: { readonly message: string }): string => `warning: ${message}`;
  if (!hasReport) return { warnings: withoutHarmless(effects).map(warning) };
  const filters = misindentedFilters(profile, change.observed.schema, change.files) ?? read.filters;
  const others = effects.filter(({ filter }) => filter === undefined);
  const notes = uncomputed(change.operations).map(({ message }) => message);
  const members = { filters: filters.filters.map(changeJson), routing: filters.routing.map(changeJson) };
  const all = [...filters.filters, ...filters.routing];
  const hasEffect = all.some(({ verdict }) => verdict !== "same");
  return {
    warnings: [...others.map(warning), ...notes],
    report: { members, lines: all.flatMap(changeLines), hasEffect },
  };
}

export function misindentedFilters(
  profile: DeviceProfile | undefined,
  schema: Schema,
  files: Sides<TextFile>,
): FilterChanges | undefined {
  const trees = profile?.shell?.write === undefined ? undefined : asCommands(schema, files);
  return trees && filterChanges(profile, trees.before, trees.after);
}

function changeLines(change: FilterChange): readonly string[] {
  const findings = findingTexts(change).map((finding) => `  ${finding}`);
  return [headingText(subjectText(change), change.usedBy, Infinity), ...findings];
}

function changeJson(change: FilterChange | RoutingChange): object {
  const { name, kind, verdict, event, usedBy, permits, denies, modifies, unknown, mayOpen, isAbridged } = change;
  const sessions = "sessions" in change ? change.sessions : undefined;
  return { name, kind, verdict, event, usedBy, sessions, permits, denies, modifies, unknown, mayOpen, isAbridged };
}
