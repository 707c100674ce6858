/** The attributes that a routing policy sets. A setting is the text of its line, such as `set metric 10`. */
import { Conditions } from "../conditions.ts";
import { Diagrams, type Outcome } from "../diagrams.ts";

/** These change an attribute, where other settings replace it. */
const CUMULATIVE = /\b(?:additive|prepend|delete|exclude|replace|add|remove)\b| [+-]\w|^set extcommunity (?!none)/u;

/** Between the line and the content of the list that it names. */
const CONTENT = "\n";
const THEN = "\t";

export function routeConditions(): Conditions {
  return new Conditions(new Diagrams(true, joinSettings));
}

/** `content` stands for the lists that the line names, so that an edit of one is another setting. */
export function setting(line: string, content = ""): string {
  return content === "" ? line : line + CONTENT + content;
}

/** The lines of one entry for one attribute, which all apply. */
export function together(settings: readonly string[]): string {
  return settings.join(THEN);
}

/** In the order in which they apply. */
export function linesOf(settings: string): readonly string[] {
  return settings.split(THEN).map(lineOf);
}

function joinSettings(earlier: string, later: string): string {
  const isCumulative = linesOf(later).every((line) => CUMULATIVE.test(line));
  return isCumulative ? together([earlier, later]) : later;
}

/** The lines for the attributes that differ. */
export function settingsDifference(
  old: Outcome["settings"],
  next: Outcome["settings"],
): Readonly<Record<"before" | "after", readonly string[]>> {
  const names = [...new Set([...Object.keys(old), ...Object.keys(next)])].filter((name) => old[name] !== next[name]);
  const settingsIn = (side: Outcome["settings"]): readonly string[] =>
    [...new Set(names.toSorted().map((name) => side[name]))].flatMap((each) => each?.split(THEN) ?? []);
  const earlier = settingsIn(old);
  const hasEditedList = (each: string): boolean =>
    !earlier.includes(each) && earlier.some((other) => lineOf(other) === lineOf(each));
  return {
    before: earlier.map(lineOf),
    after: settingsIn(next).map((each) =>
      hasEditedList(each) ? `${lineOf(each)} (with the edited list)` : lineOf(each),
    ),
  };
}

function lineOf(text: string): string {
  return text.split(CONTENT, 1)[0] ?? "";
}
