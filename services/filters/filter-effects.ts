/** The changes of filters as the effects of a plan. */
import type { InstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { FilterChange, FilterChanges } from "../../plan/filters/filter-change.ts";
import { findingTexts, headingText, subjectText, summaryText } from "../../plan/filters/filter-text.ts";
import type { ChangeEffect } from "../../plan/section/effects.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";

export function filterEffects({ filters, routing }: FilterChanges): readonly ChangeEffect[] {
  const shown = [...filters.filter(({ isCovered }) => isCovered !== true), ...routing];
  return shown.flatMap((change): ChangeEffect | [] => {
    const { verdict, usedBy, event } = change;
    // Nothing can have depended on it, or will.
    if (usedBy.length === 0 && event !== undefined) return [];
    const subject = subjectText(change);
    const findings = findingTexts(change);
    return {
      kind: "filter",
      message: summaryText(headingText(subject, usedBy), findings),
      paths: verdict === "same" || usedBy.length === 0 ? [] : change.paths,
      filter: { subject, usedBy, verdict, findings, ...(change.mayOpen && { mayOpen: true }) },
    };
  });
}

/** For a YANG device that takes a change in several commits. On a CLI device, the commands show whether there is a gap. */
export function rewriteGaps({ filters }: FilterChanges): readonly ChangeEffect[] {
  return filters
    .filter(({ verdict, usedBy }) => verdict === "same" && usedBy.length > 0)
    .map((change) => ({
      kind: "gap",
      message: `${subjectText(change)} may be written in several commits, and filter differently between them`,
      paths: change.paths,
    }));
}

/** The changed nodes of which the comparison says all, or says why it cannot. */
export function comparedPaths({ filters, routing }: FilterChanges): readonly InstancePath[] {
  return [...filters, ...routing].flatMap(({ paths }) => paths);
}

/** Leaves out the sentences of the kinds that say only that a filter changes, where the comparison says how. */
export function withoutVagueEffects(
  effects: readonly Effect[],
  { filters, routing }: FilterChanges,
): readonly Effect[] {
  const isDifferent = ({ verdict, isCovered, usedBy }: FilterChange): boolean =>
    verdict !== "same" && isCovered !== true && usedBy.length > 0;
  const sameFilters = filters.filter(({ verdict }) => verdict === "same");
  const paths = [...sameFilters, ...[...filters, ...routing].filter(isDifferent)].flatMap((change) => change.paths);
  if (paths.length === 0) return effects;
  const told = new PathIndex<true>();
  for (const path of paths) told.add(path, true);
  const isTold = (path: InstancePath): boolean => told.atOrAbove(path).length > 0;
  return effects.filter((effect) => effect.fact?.code !== "refiltered" || !effect.paths.every(isTold));
}
