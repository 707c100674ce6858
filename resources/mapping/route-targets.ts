/** A VRF resource has one route target in each direction. Most models store a list. */
import type { Found, ResourceRequest } from "../family.ts";
import type { VrfSpec } from "../kinds/network.ts";
import { unreadFields } from "./unread-fields.ts";

export type Direction = "import" | "export";

export const DIRECTIONS = ["import", "export"] as const;

/** `targets` gives those that the VRF has, in any address family. */
export function unreadTargets(
  spec: Pick<VrfSpec, `${Direction}Target`>,
  targets: (direction: Direction) => readonly string[],
): Pick<Found, "unreadFields"> {
  const reason = (direction: Direction): string | undefined => {
    const all = spec[`${direction}Target`] === undefined ? [...new Set(targets(direction))] : [];
    if (all.length === 0) return undefined;
    return `it has the ${direction} targets ${all.join(", ")}${all.length === 1 ? ", but not in each address family" : ""}`;
  };
  return unreadFields({ importTarget: reason("import"), exportTarget: reason("export") });
}

/** The target of a document is added to those that it never stated. */
export function warnOfOtherTargets(
  { root, spec }: ResourceRequest<VrfSpec>,
  direction: Direction,
  present: readonly string[],
): void {
  const field = `${direction}Target` as const;
  const others = [...new Set(present)].filter((each) => each !== spec[field]);
  if (spec[field] !== undefined && others.length > 0)
    root.deviates(field, `the VRF keeps its other ${direction} targets: ${others.join(", ")}`);
}
