import type { RestNode, RestReason } from "./findings.ts";

/** No file can hold these, or needs to. */
const NEVER_IN_FILES: readonly RestReason[] = ["secret", "unmanaged", "default"];

export function isLacking({ reason }: Pick<RestNode, "reason">): boolean {
  return !NEVER_IN_FILES.includes(reason);
}

/** Zero if the documents state a device completely. */
export function lackingValues(rest: readonly Pick<RestNode, "reason" | "values">[]): number {
  return rest.filter(isLacking).reduce((sum, { values }) => sum + values, 0);
}
