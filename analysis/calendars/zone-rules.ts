/** The age of the time zone rules. A version such as `2025c` tells only the year of its release. */

export interface ZoneRules {
  /** Undefined if Node does not tell it. */
  readonly version: string | undefined;
  readonly now: number;
}

/** Undefined if these zones have no rules that can change, or the rules may be less than a year old. */
export function outdatedRules(zones: readonly string[], { version = "", now }: ZoneRules): string | undefined {
  const changing = [...new Set(zones)].filter((zone) => !/^(?:UTC$|Etc\/)/iu.test(zone));
  const isOld = new Date(now).getUTCFullYear() - Number.parseInt(version, 10) >= 2;
  if (!isOld || changing.length === 0) return undefined;
  return `the server's time zone rules (${version}) are more than a year old, so times in ${changing.join(", ")} may be wrong`;
}

export const UPDATE_RULES = "update Node on the server";
