import type { ServiceLink } from "../desired-state.ts";

/** How replies show a link or yield. An exclusive list is stored as absent with exceptions, but is not shown as absent. */
export function linkMarks({ absent, exclusive }: Pick<ServiceLink, "absent" | "exclusive">): {
  readonly absent?: true;
  readonly exclusive?: true;
} {
  if (exclusive !== undefined) return { exclusive: true };
  return absent === true ? { absent } : {};
}
