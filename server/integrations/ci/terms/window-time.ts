/** The times of a stated window. */
import { exactInstants } from "../../../../services/documents/calendars/local-time.ts";
import { RequestError } from "../../../base/request-error.ts";
import { readInstant } from "../../../base/read-instant.ts";

/** Epoch milliseconds, or the problem as a string. */
export function windowTime(text: string, zone: string | undefined): number | string {
  const exact = instant(text);
  if (exact !== undefined)
    return zone === undefined || exactInstants(instant(`${localPart(text)}Z`) ?? 0, zone).includes(exact)
      ? exact
      : `${zone} has another offset at ${text}; omit the offset or the zone`;
  const local = instant(`${text}Z`);
  if (local === undefined) return "expected a time such as 2030-01-31T22:00+01:00, or 2030-01-31 22:00 with a zone";
  if (zone === undefined) return `${text} has no offset; add one, or give window.zone, such as Europe/Berlin`;
  const [first, second] = exactInstants(local, zone);
  if (first === undefined) return `${text} does not exist in ${zone}, because the clocks go forward`;
  return second === undefined ? first : `${text} occurs twice in ${zone}; add its offset`;
}

export function hasOffset(text: string): boolean {
  return instant(text) !== undefined;
}

function localPart(text: string): string {
  return text.trim().replace(/\s?(?:z|[+-]\d{2}(?::?\d{2})?)$/iu, "");
}

function instant(text: string): number | undefined {
  try {
    return readInstant(text).getTime();
  } catch (error) {
    if (error instanceof RequestError) return undefined;
    throw error;
  }
}
