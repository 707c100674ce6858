/** What `tenure compare` says about the effects of a difference. It is loaded only if there is one. */
import type { DataTree } from "../../../model/tree.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { withoutHarmless } from "../../../plan/documents/plan-document.ts";
import type { FilterChange, RoutingChange } from "../../../plan/filters/filter-change.ts";
import { findingTexts, headingText, subjectText } from "../../../plan/filters/filter-text.ts";
import type { Sides } from "../../../plan/filters/sides.ts";
import type { Operation } from "../../../plan/operation.ts";
import { changeReader } from "../../../services/resources/read-change.ts";
import type { TextFile } from "../../text-file.ts";
import { asCommands } from "./as-commands.ts";

export interface ComparedEffects {
  readonly warnings: readonly string[];
  /** On a filter. It may be true without an operation, if only the order of lines differs. */
  readonly hasEffect: boolean;
  /** Only with `--effects`. */
  readonly report?: FilterReport | undefined;
}

export interface FilterReport {
  /** For `--json`. */
  readonly members: Readonly<Record<"filters" | "routing", readonly object[]>>;
  readonly lines: readonly string[];
}

export interface ComparedChange {
  readonly observed: DataTree;
  readonly expected: DataTree;
  readonly operations: readonly Operation[];
  readonly files: Sides<TextFile>;
}

const OTHER_ORDER = "warning: the entries of a filter have another order; --effects shows what that changes";

/** A report has the filters in full, so the warnings leave them out, and name what the report says nothing about. */
export function comparedEffects(
  profile: DeviceProfile | undefined,
  change: ComparedChange,
  hasReport: boolean,
): ComparedEffects {
  const { before, after } = comparedTrees(profile, change, hasReport);
  const { effects, filters, uncomputed } = changeReader(profile)(before, after);
  const all = [...filters.filters, ...filters.routing];
  const hasEffect = all.some(({ verdict }) => verdict !== "same");
  const warning = ({ message }: { readonly message: string }): string => `warning: ${message}`;
  if (!hasReport && change.operations.length === 0) return { hasEffect, warnings: hasEffect ? [OTHER_ORDER] : [] };
  if (!hasReport) return { hasEffect, warnings: withoutHarmless(effects).map(warning) };
  const others = effects.filter(({ filter }) => filter === undefined);
  const notes = uncomputed(change.operations).map(({ message }) => message);
  const members = { filters: filters.filters.map(changeJson), routing: filters.routing.map(changeJson) };
  return {
    hasEffect,
    warnings: [...others.map(warning), ...notes],
    report: { members, lines: all.flatMap(changeLines) },
  };
}

/** Running both files as commands is slow, so only a report does it. */
export function comparedTrees(
  profile: DeviceProfile | undefined,
  { observed, expected, files }: Omit<ComparedChange, "operations">,
  hasReport: boolean,
): Sides<DataTree> {
  const mayRun = hasReport && profile?.shell?.write !== undefined;
  return (mayRun ? asCommands(observed.schema, files) : undefined) ?? { before: observed, after: expected };
}

function changeLines(change: FilterChange): readonly string[] {
  const findings = findingTexts(change).map((finding) => `  ${finding}`);
  return [headingText(subjectText(change), change.usedBy, Infinity), ...findings];
}

function changeJson(change: FilterChange | RoutingChange): object {
  const { name, kind, verdict, event, usedBy, permits, denies, modifies, unknown, mayOpen, isAbridged } = change;
  const sessions = "sessions" in change ? change.sessions : undefined;
  const { isSelector, isSuppressing } = change;
  const filter = { name, kind, verdict, event, usedBy, sessions, isSelector, isSuppressing };
  return { ...filter, permits, denies, modifies, unknown, mayOpen, isAbridged };
}
