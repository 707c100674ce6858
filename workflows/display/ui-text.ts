/**
 * Temporal's UI renders details and summaries as Markdown, so names and titles must not become markup. These texts are not
 * encrypted. They never quote an error or a reason, which can hold addresses, credential references and configuration.
 */
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { markdownText } from "../../plan/review/markdown.ts";

const TEXT_CHARACTERS = 400;
/** Temporal's documented limit for a summary. */
const SUMMARY_BYTES = 200;

/** A plan's history holds up to 1,000 reports with two texts for each of 30 devices. Temporal ends it at 50 MiB. */
const REPORTED_BYTES = 400;

/** Never ends in half a character, which is not valid UTF-8. */
export function shortText(text: string, limit: number = TEXT_CHARACTERS): string {
  return cutText(text, limit).replace(/\p{Surrogate}/gu, "");
}

export function plain(text: string): string {
  return markdownText(shortText(text));
}

/** The options that name a timer or an activity. Cuts before it escapes, so that no code span is left open. */
export function named(text: string): { readonly summary: string } {
  return { summary: withinBytes(SUMMARY_BYTES, (limit) => markdownText(shortText(text, limit))) };
}

/** A device's error, as a report to its plan carries it. */
export function reportedText(text: string): string {
  return withinBytes(REPORTED_BYTES, (limit) => shortText(text, limit));
}

/** Lowers the limit on characters until the text fits as JSON, where one character takes up to six bytes. */
function withinBytes(bytes: number, cut: (limit: number) => string): string {
  const encoder = new TextEncoder();
  for (let limit = bytes; ; limit = Math.floor(limit * 0.9)) {
    const text = cut(limit);
    if (encoder.encode(JSON.stringify(text)).length <= bytes) return text;
  }
}

/** `prepare r1, attempt 3: lock denied`. The cause is Tenure's fixed name for the error of the attempt before. */
export function attemptText(action: string, attempt: number, cause?: string): string {
  return `${action}, attempt ${attempt}${cause === undefined ? "" : `: ${cause}`}`;
}
