/** An instance without data nodes meets all of its requirements, so its status alone would hide a wrong `when` or `for`. */
import type { PutInstance } from "../ownership/propose.ts";
import { waitingConditions } from "../resources/conditions.ts";

export function emptyInstanceWarning(
  change: PutInstance,
): { readonly code: string; readonly message: string } | undefined {
  if (waitingConditions(change).length > 0 || [...change.yields.values()].some((each) => each.length > 0))
    return undefined;
  return {
    code: "service-empty",
    message: `service ${change.name} has no data node on any device; check its when and for`,
  };
}

/** Needs a change that covers all targets of its instance. */
export function withEmptyMark(change: PutInstance): PutInstance {
  return emptyInstanceWarning(change) === undefined
    ? change
    : { ...change, details: { ...change.details, empty: true } };
}
