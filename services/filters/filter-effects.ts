/** The changes of filters as the effects of a plan. */
import type { InstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { FilterChange, FilterChanges } from "../../plan/filters/filter-change.ts";
import { findingTexts, headingText, subjectText, summaryText } from "../../plan/filters/filter-text.ts";
import type { ChangeEffect } from "../../plan/section/effects.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";

export function filterEffects({ filters, routing }: FilterChanges): readonly ChangeEffect[] {
  const shown = [...filters.filter(({ isCovered }) => isCovered !== true), ...routing];
  const effective = indexOf(shown.filter(hasEffect));
  // An edit that has an effect on one user is not called harmless for another.
  return shown
    .filter((change) => hasEffect(change) || !change.paths.some((path) => effective.overlaps(path)))
    .map((change) => (hasEffect(change) ? effectOf(change) : harmlessEffect(change)));
}

function hasEffect({ verdict, isIdle }: FilterChange): boolean {
  return verdict !== "same" && isIdle !== true;
}

/** A list without a known use is not disruptive, but it may open: a RADIUS server can name it, for example. */
function effectOf(change: FilterChange): ChangeEffect {
  const { verdict, usedBy, mayOpen, paths } = change;
  const subject = subjectText(change);
  const findings = findingTexts(change);
  return {
    kind: "filter",
    message: summaryText(headingText(subject, usedBy), findings),
    paths: usedBy.length === 0 ? [] : paths,
    filter: { subject, usedBy, verdict, findings, ...(mayOpen && { mayOpen }) },
  };
}

/** It is stored too, so that an approval does not carry over to a plan in which the filter has gained a user. */
function harmlessEffect(change: FilterChange): ChangeEffect {
  const subject = subjectText(change);
  const findings = change.isIdle === true ? [] : findingTexts(change);
  return {
    kind: "filter",
    message: [subject, ...findings].join(": "),
    paths: [],
    filter: { subject, usedBy: [], verdict: "same", findings },
  };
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
  const isDifferent = (change: FilterChange): boolean =>
    hasEffect(change) && change.isCovered !== true && change.usedBy.length > 0;
  const sameFilters = filters.filter(({ verdict }) => verdict === "same");
  const told = indexOf([...sameFilters, ...[...filters, ...routing].filter(isDifferent)]);
  const isTold = ({ paths }: Effect): boolean => paths.length > 0 && paths.every((path) => told.overlaps(path));
  return effects.filter((effect) => effect.fact?.code !== "refiltered" || !isTold(effect));
}

function indexOf(changes: readonly FilterChange[]): PathIndex<true> {
  const index = new PathIndex<true>();
  for (const { paths } of changes) for (const path of paths) index.add(path, true);
  return index;
}
