/** Whether the time zone rules can be trusted. A version such as `2025c` tells only the year of its release. */

export interface ZoneRules {
  /** Undefined if Node does not tell it. */
  readonly version: string | undefined;
  readonly now: number;
}

/** The zones, with their aliases, whose future times each release of the IANA database has changed since 2025c. */
const CHANGED_ZONES: Readonly<Record<string, readonly string[]>> = {
  "2026a": ["Europe/Chisinau", "Europe/Tiraspol"],
  "2026b": ["America/Vancouver", "Canada/Pacific"],
  "2026c": ["Africa/Casablanca", "Africa/El_Aaiun", "America/Edmonton", "America/Yellowknife", "Canada/Mountain"],
  "2026d": ["America/Inuvik"],
  "2026e": ["America/Winnipeg", "America/Rainy_River", "Canada/Central"],
  "2026f": ["America/Havana", "Cuba"],
};

/** Undefined unless one of these zones is known to have changed since that version. */
export function supersededRules(zones: readonly string[], version: string | undefined): string | undefined {
  if (version === undefined) return undefined;
  const later = Object.entries(CHANGED_ZONES).filter(([release]) => release > version);
  const changed = new Set(later.flatMap(([, names]) => names.map((name) => name.toLowerCase())));
  const wrong = [...new Set(zones)].filter((zone) => changed.has(zone.toLowerCase()));
  if (wrong.length === 0) return undefined;
  return `the server's time zone rules (${version}) lack a change in ${wrong.join(", ")}, so times there can be an hour off`;
}

/** The same, or that the rules are old enough to lack a change which this release does not know. */
export function outdatedRules(zones: readonly string[], rules: ZoneRules): string | undefined {
  return supersededRules(zones, rules.version) ?? agedRules(zones, rules);
}

/** Undefined if these zones have no rules that can change, or the rules may be less than a year old. */
function agedRules(zones: readonly string[], { version = "", now }: ZoneRules): string | undefined {
  const changing = [...new Set(zones)].filter((zone) => !/^(?:UTC$|Etc\/)/iu.test(zone));
  const isOld = new Date(now).getUTCFullYear() - Number.parseInt(version, 10) >= 2;
  if (!isOld || changing.length === 0) return undefined;
  return `the server's time zone rules (${version}) are more than a year old, so times in ${changing.join(", ")} may be wrong`;
}

export const UPDATE_RULES = "update Node on the server";
