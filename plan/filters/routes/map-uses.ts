/** What a user of a route map or list does with the routes that it permits. */
import type { Difference, FilterChange } from "../filter-change.ts";

/** `other`: it tests a condition, or selects routes for something else, so a narrower filter may let more through. */
export type MapUse = "passes" | "suppresses" | "other";

const CONDITIONAL = /\b(?:advertise|exist|inject)-map\b/u;
const PASSING =
  /\b(?:redistribut\w+|network|(?:distribute|filter)-list|default-(?:originate|information)|(?:unsuppress|leak|table)-map|import|export|access-class|ip(?:v6)? (?:protocol|nht)|peer-policy)\b(?!-instance)|\b(?:neighbor|peer-group)\b.* (?:route-map|prefix-list)\b/u;

/** `words` lead to the name of the filter: those of a line and its blocks, or the names of the nodes in a path. */
export function mapUseOf(words: string): MapUse {
  if (/\bsuppress-map\b/u.test(words)) return "suppresses";
  return PASSING.test(words) && !CONDITIONAL.test(words) ? "passes" : "other";
}

export function forUse(difference: Difference, use: MapUse): Difference & Pick<FilterChange, "isSuppressing"> {
  const { verdict, denies } = difference;
  if (use === "passes") return difference;
  if (use === "other") return { ...difference, mayOpen: verdict !== "same" };
  return { ...difference, isSuppressing: true, mayOpen: verdict === "unknown" || denies.length > 0 };
}
