/** The position in the result of one query at one revision. It grants nothing, so it has a checksum and no signature. */
import { z } from "zod";
import type { FleetQuery } from "../../../contract/api/queries/requests.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { badRequest } from "../../base/request-error.ts";

export interface Cursor {
  readonly revision: number;
  readonly offset: number;
  /** Identifies the result, which a change of names, labels or profiles can alter within one revision. */
  readonly result: string;
}

const fields = z.tuple([
  z.coerce.number<string>().int().min(0),
  z.coerce.number<string>().int().min(1),
  z.string(),
  z.string(),
]);

/** Without `revision`, which a caller may add on later pages. */
export function queryKey({ selector, path, kind, where, groupBy, at, running }: FleetQuery): string {
  return JSON.stringify([selector, path, kind, where, groupBy, running === "true" ? "running" : at]);
}

export function shortDigest(text: string): string {
  return digestOf(text).slice(-16);
}

export function writeCursor(query: FleetQuery, { revision, offset, result }: Cursor): string {
  const position = [revision, offset, result].join(".");
  return Buffer.from(`${position}.${shortDigest(position + queryKey(query))}`).toString("base64url");
}

export function readCursor(query: FleetQuery, text: string): Cursor {
  const [revision, offset = 0, result = ""] =
    fields.safeParse(Buffer.from(text, "base64url").toString().split(".")).data ?? [];
  if (revision === undefined || writeCursor(query, { revision, offset, result }) !== text)
    throw badRequest("the cursor is invalid or belongs to another query; repeat the query without it");
  return { revision, offset, result };
}
