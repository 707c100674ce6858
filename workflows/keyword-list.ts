import { type List, headOf } from "../contract/list.ts";

/** Temporal terminates a workflow that sets a search attribute larger than this. */
const LIMIT_BYTES = 2_048;
/** Room for the brackets and the payload's metadata. */
const OVERHEAD_BYTES = 128;

/** The leading values that fit in one search attribute. Nothing may rely on such a list being complete. */
export function keywordList(values: List<string>): string[] {
  const encoder = new TextEncoder();
  const kept: string[] = [];
  let bytes = OVERHEAD_BYTES;
  for (const value of new Set(headOf(values))) {
    bytes += encoder.encode(JSON.stringify(value)).length + 1;
    if (bytes > LIMIT_BYTES) break;
    kept.push(value);
  }
  return kept;
}
