/** The people who may grant an exception from a calendar. */
import type { Calendar } from "../../services/documents/calendars/calendar-types.ts";

export const ALLOW_EXCEPTIONS = "exceptions: { role: admin }";

/** An exception is stored with the group that granted it, or with this. */
const ADMINS = "(role admin)";

export interface Grantor {
  readonly isAdmin: boolean;
  /** Of the approval policy. */
  readonly groups: readonly string[];
}

/** The right by which this person may grant one. Undefined: they may not. */
export function rightOf({ exceptionGroup, exceptionRole }: Calendar, { isAdmin, groups }: Grantor): string | undefined {
  if (isAdmin && exceptionRole !== undefined) return ADMINS;
  return groups.find((group) => group === exceptionGroup);
}

export function hasRight({ exceptionGroup, exceptionRole }: Calendar, right: string): boolean {
  return right === exceptionGroup || (right === ADMINS && exceptionRole !== undefined);
}

/** `an admin or a member of group on-call`. Undefined: nobody. */
export function grantorsText({ exceptionGroup, exceptionRole }: Calendar): string | undefined {
  const people = [exceptionRole && "an admin", exceptionGroup && `a member of group ${exceptionGroup}`];
  return people.filter((each) => each !== undefined).join(" or ") || undefined;
}
