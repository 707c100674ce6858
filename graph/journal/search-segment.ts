/** Finds records in a segment by their text, without parsing the others. */
import { StoreError } from "../store-error.ts";
import { openRecord } from "./record-line.ts";
import type { JournalRecord } from "./record.ts";
import type { Segment } from "./segment.ts";

/** The rarest comes first. */
export type SearchTexts = readonly [string, ...string[]];

const NEWLINE = 0x0a;

/** Each record is proved against its own digest. The chain was proved when the journal was opened. */
export function* recordsWith(texts: SearchTexts, bytes: Uint8Array, segment: Segment): Generator<JournalRecord> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const [rarest, ...others] = texts;
  let at = buffer.indexOf(rarest);
  while (at >= 0) {
    const end = buffer.indexOf(NEWLINE, at);
    // The last line is still being appended.
    if (end < 0) return;
    const line = buffer.subarray(buffer.lastIndexOf(NEWLINE, at) + 1, end);
    if (others.every((text) => line.includes(text))) yield openAlone(line.toString("utf8"), segment);
    at = buffer.indexOf(rarest, end);
  }
}

function openAlone(line: string, { name }: Segment): JournalRecord {
  let stated: JournalRecord;
  try {
    stated = JSON.parse(line) as JournalRecord;
  } catch {
    throw new StoreError("journal-broken", `a journal record in ${name} cannot be read`, { segment: name });
  }
  return openRecord(line, { n: stated.n - 1, digest: stated.prev, time: "" }, name);
}
