import type { Found } from "../family.ts";

/** The part of a `Found` that names the fields with a reason. */
export function unreadFields(reasons: Readonly<Record<string, string | undefined>>): Pick<Found, "unreadFields"> {
  const given = Object.entries(reasons).filter((each): each is [string, string] => each[1] !== undefined);
  return given.length === 0 ? {} : { unreadFields: Object.fromEntries(given) };
}
