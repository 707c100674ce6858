/** Durations and times in requests about plans. */
import { z } from "zod";
import { DURATION_FORM, MAX_DURATION_MS, parseDuration } from "../../model/duration.ts";
import { badRequest } from "../request-error.ts";
import { readInstant } from "../history/revision-query.ts";
import { LATEST_TIME } from "../../plan/approval/approval-window.ts";

/** Yields milliseconds. */
export const durationField = z
  .string()
  .transform(parseDuration)
  .pipe(z.number({ error: `expected ${DURATION_FORM}` }));

/** Epoch milliseconds of a time with an offset, or of `+DURATION` from now. */
export function windowTime(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const now = Date.now();
  const ahead = text.startsWith("+") ? parseDuration(text.slice(1)) : readInstant(text).getTime() - now;
  if (ahead === undefined) throw badRequest(`${text}: expected + and ${DURATION_FORM}`);
  if (ahead < -MAX_DURATION_MS) throw badRequest(`${text} is in the past`);
  if (now + ahead >= LATEST_TIME) throw badRequest(`${text} is too far in the future`);
  return now + ahead;
}
