import type { ChangeReportQuery } from "../../../contract/api/reports/requests.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import { readPastTime } from "../../base/read-instant.ts";
import { badRequest } from "../../base/request-error.ts";

/** In epoch milliseconds. `until` is not a part of it, so consecutive periods share no row. */
export interface Period {
  readonly since: number;
  readonly until: number;
}

/** It ends now at the latest. Errors: 400. */
export function readPeriod(query: Pick<ChangeReportQuery, "since" | "until">, zone: string, now: number): Period {
  const read = (text: string): number => readPastTime(text, zone, now);
  const since = read(query.since);
  const until = Math.min(query.until === undefined ? Infinity : read(query.until), now + 1);
  if (since < until) return { since, until };
  const end = since > now ? "now" : timestampText(until, zone);
  throw badRequest(`the period is empty: its start, ${timestampText(since, zone)}, is not before ${end}`);
}

export function isWithin({ since, until }: Period, time: number): boolean {
  return since <= time && time < until;
}
