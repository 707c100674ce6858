/** The time zone rules of this process. They come with Node. */
import { UPDATE_RULES, supersededRules } from "../../analysis/calendars/zone-rules.ts";

export const ZONE_RULES: string | undefined = process.versions["tz"];

/** For a window whose times are stated in these zones. The mere age of the rules is a fact of the server, which its status reports. */
export function zoneRulesWarnings(zones: readonly string[]): readonly string[] {
  const problem = supersededRules(zones, ZONE_RULES);
  return problem === undefined ? [] : [`${problem}; ${UPDATE_RULES}`];
}
