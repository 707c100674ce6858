/** What an edit of a configuration's text does to its filters. */
import { expect } from "vitest";
import { findingTexts, headingText, subjectText } from "../../../plan/filters/filter-text.ts";
import { filterChanges } from "../../../services/filters/filter-changes.ts";

export function editor(model, config: string) {
  const changes = (from: string | RegExp, to: string) => {
    const edited = config.replace(from, to);
    expect(edited).not.toBe(config);
    return filterChanges(model.profile, model.read(config), model.read(edited));
  };
  return {
    changes,
    /** Of the first edited filter. */
    filter: (from, to) => brief(changes(from, to).filters[0]),
    routing: (from, to) => changes(from, to).routing.map(brief),
  };
}

/** The heading, then the findings without their examples. */
export function brief(change): readonly string[] {
  const findings = findingTexts(change).map((text) => text.replace(/, for example .*/u, ""));
  return [headingText(subjectText(change), change.usedBy), ...findings];
}
