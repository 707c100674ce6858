/** The changes of filters as the effects of a plan. */
import { type Values, coded } from "../../model/coded-text.ts";
import { type InstancePath, formatInstancePath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import type { FilterChange, FilterChanges } from "../../plan/filters/filter-change.ts";
import { findingTexts, headingText, subjectText, summaryText } from "../../plan/filters/filter-text.ts";
import type { ChangeEffect } from "../../plan/section/effects.ts";

export function filterEffects({ filters, routing }: FilterChanges): readonly ChangeEffect[] {
  const shown = [...filters.filter(({ isCovered }) => isCovered !== true), ...routing];
  const effective = indexOf(shown.filter((change) => hasEffect(change) && change.isNew !== true));
  // An edit that has an effect on one user is not called harmless for another.
  return shown
    .filter((change) => hasEffect(change) || !change.paths.some((path) => effective.overlaps(path)))
    .map((change) => (hasEffect(change) ? effectOf(change) : harmlessEffect(change)));
}

function hasEffect({ verdict, isIdle }: FilterChange): boolean {
  return verdict !== "same" && isIdle !== true;
}

/** A new session is not disruptive, but it may open. So may a list without a known use: a RADIUS server can name it. */
function effectOf(change: FilterChange): ChangeEffect {
  const { verdict, usedBy, mayOpen, paths } = change;
  const subject = subjectText(change);
  const findings = findingTexts(change);
  return {
    kind: "filter",
    ...coded("changed-filter", filterValues(change), summaryText(headingText(subject, usedBy), findings)),
    paths: usedBy.length === 0 || change.isNew === true ? [] : paths,
    filter: { subject, usedBy, verdict, findings, ...(mayOpen && { mayOpen }) },
  };
}

/** Without the examples, which are picked from the traffic. */
function filterValues(change: FilterChange): Values {
  const { kind, name, event, usedBy, verdict, mayOpen, permits, denies, modifies, unknown } = change;
  const traffic = [permits, denies, modifies].map((all) => all.map(({ text }) => text));
  const settings = modifies.flatMap(({ before, after }) => [before, after]);
  const marks = [mayOpen, change.isAbridged, change.isSelector === true, change.isSuppressing === true];
  return [kind, name, event, usedBy, verdict, marks, unknown, ...traffic, ...settings];
}

/** It is stored too, so that an approval does not carry over to a plan in which the filter has gained a user. */
function harmlessEffect(change: FilterChange): ChangeEffect {
  const subject = subjectText(change);
  const findings = change.isIdle === true ? [] : findingTexts(change);
  return {
    kind: "filter",
    ...coded("harmless-filter", [change.kind, change.name, change.event], [subject, ...findings].join(": ")),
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
      ...coded(
        "rewritten-filter",
        [change.kind, change.name],
        `${subjectText(change)} may be written in several commits, and filter differently between them`,
      ),
      paths: change.paths,
    }));
}

/** The changed nodes of which the comparison says all, or says why it cannot. */
export function comparedPaths({ filters, routing }: FilterChanges): readonly InstancePath[] {
  const changes = [...filters, ...routing];
  const partly = new Set(changes.flatMap(({ partlyExplained = [] }) => partlyExplained.map(formatInstancePath)));
  return changes.flatMap(({ paths }) => paths).filter((path) => !partly.has(formatInstancePath(path)));
}

function indexOf(changes: readonly FilterChange[]): PathIndex<true> {
  const index = new PathIndex<true>();
  for (const { paths } of changes) for (const path of paths) index.add(path, true);
  return index;
}
