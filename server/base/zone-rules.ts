/** The time zone rules of this process. They come with Node. */
import { UPDATE_RULES, outdatedRules } from "../../analysis/calendars/zone-rules.ts";

export const ZONE_RULES: string | undefined = process.versions["tz"];

/** For a window whose times are stated in these zones. Empty for UTC, and while the rules are less than a year old. */
export function zoneRulesWarnings(zones: readonly string[]): readonly string[] {
  const problem = outdatedRules(zones, { version: ZONE_RULES, now: Date.now() });
  return problem === undefined ? [] : [`${problem}; ${UPDATE_RULES}`];
}
