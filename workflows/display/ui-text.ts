/** Temporal's UI renders details and summaries as Markdown. Text from people and devices must not become markup. */
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { markdownText } from "../../plan/review/markdown.ts";

const TEXT_CHARACTERS = 400;
/** The timeline clips the start of a long label, which has the device and the attempt. */
const REASON_CHARACTERS = 60;
/** Temporal's documented limit for a summary. */
const SUMMARY_BYTES = 200;

/** Never ends in half a character, which is not valid UTF-8. */
export function shortText(text: string, limit: number = TEXT_CHARACTERS): string {
  return cutText(text, limit).replace(/\p{Surrogate}/gu, "");
}

export function plain(text: string): string {
  return markdownText(shortText(text));
}

/** The options that name a timer or an activity. Cuts before it escapes, so that no code span is left open. */
export function named(text: string): { readonly summary: string } {
  const encoder = new TextEncoder();
  for (let limit = SUMMARY_BYTES; ; limit = Math.floor(limit * 0.9)) {
    const summary = markdownText(shortText(text, limit));
    if (encoder.encode(JSON.stringify(summary)).length <= SUMMARY_BYTES) return { summary };
  }
}

/** `prepare r1, attempt 3: lock denied`. The reason is the error of the attempt before. */
export function attemptText(action: string, attempt: number, reason: string): string {
  return `${action}, attempt ${attempt}: ${shortText(reason, REASON_CHARACTERS)}`;
}
