/** A whole plan as Markdown, within a length limit such as that of a pull request comment. */
import { counted, clipped } from "../text/value-text.ts";
import { markdownCode, markdownText } from "./markdown.ts";
import { diffLineText, paragraphs } from "./review-text.ts";
import { CHANGE_MARKS, type FoldedWarning, type PlanReview, type ReviewBlock } from "./review.ts";

export interface PlanDisplay {
  readonly plan: string;
  readonly digest: string;
  /** Default: `Plan digest`. */
  readonly digestLabel?: string;
  readonly title: string;
  readonly review: PlanReview;
  /** What became of the plan. They come before its terms. */
  readonly outcomes: readonly string[];
  /** Commands. */
  readonly next: readonly string[];
  /** The command that shows what a limit leaves out. Default: `tenure plan show`. */
  readonly showAll?: string;
  /** The changes as `set` and `delete` lines. They are shown only if nothing has to be left out for them. */
  readonly setLines?: readonly DeviceLines[] | undefined;
}

export interface DeviceLines {
  readonly title: string;
  readonly lines: readonly string[];
}

/** The shortest form always fits in this many characters. */
export const MIN_MARKDOWN_LENGTH = 2000;

/** How much of the text around the changes is kept: details of each warning, entries of a list, characters of a line. */
interface Extent {
  readonly details: number;
  readonly entries: number;
  readonly width: number;
}

const EXTENTS: readonly Extent[] = [
  { details: Infinity, entries: Infinity, width: Infinity },
  { details: 100, entries: Infinity, width: Infinity },
  { details: 10, entries: Infinity, width: 1000 },
  { details: 3, entries: Infinity, width: 300 },
  { details: 0, entries: Infinity, width: 300 },
  ...[200, 50, 20, 10, 5, 2].map((entries) => ({ details: 0, entries, width: 200 })),
];
const LEAST: Extent = { details: 0, entries: 0, width: 60 };

/**
 * The lines, each followed by a newline, have at most `maxLength` UTF-16 code units. Changes are left out first, then the
 * details of warnings; the rest is counted if it still does not fit. Needs at least `MIN_MARKDOWN_LENGTH`.
 */
export function planMarkdown(display: PlanDisplay, maxLength = Infinity): readonly string[] {
  if (!(maxLength >= MIN_MARKDOWN_LENGTH))
    throw new RangeError(`a plan needs at least ${String(MIN_MARKDOWN_LENGTH)} characters`);
  const { review, next } = display;
  const fits = (lines: readonly string[]): boolean =>
    lines.reduce((sum, line) => sum + line.length + 1, 0) <= maxLength;
  // Escaping is slow and never shortens a text, so warnings that are too long as they are need none.
  const mayFit = (warnings: readonly FoldedWarning[]): boolean =>
    fits(
      warnings
        .flatMap(({ text, findings = [], details }) => [text, ...findings, ...details])
        .map((text) => text.trim()),
    );
  if (mayFit(review.foldedWarnings)) {
    const whole = paragraphs([reviewMarkdown(display), markdownCode("text", next)]);
    const withLines = paragraphs([whole, ...(display.setLines ?? []).flatMap(setLinesMarkdown)]);
    if (fits(withLines)) return withLines;
    if (fits(whole)) return whole;
  }
  const extent =
    EXTENTS.find((each) => mayFit(fewerWarnings(review, each)) && fits(shortened(display, each, 0))) ?? LEAST;
  let [low, high] = [0, Math.min(maxLength, rowCount(review.blocks))];
  while (low < high) {
    const rows = Math.ceil((low + high) / 2);
    if (fits(shortened(display, extent, rows))) low = rows;
    else high = rows - 1;
  }
  return shortened(display, extent, low);
}

function shortened(display: PlanDisplay, extent: Extent, rows: number): readonly string[] {
  const { plan, digest, digestLabel = "Plan digest", title, review, outcomes, next } = display;
  const clip = (text: string): string => clipped(text, extent.width);
  const list = (lines: readonly string[]): readonly string[] => {
    const more = lines.length - extent.entries;
    return bullets([
      ...lines.slice(0, extent.entries).map(clip),
      ...(more > 0 ? [`... ${counted(more, "more line")}`] : []),
    ]);
  };
  const blocks = firstRows(review.blocks, rows);
  const impact = Object.entries(review.impact).map(([name, count]) => `${name} (${String(count)})`);
  return paragraphs([
    [`## ${markdownText(clip(title))}`],
    [`**${markdownText(verdictText(review))}**`],
    list(outcomes),
    list(review.terms.filter((term) => term !== `${digestLabel}: ${digest}`)),
    ...blocks.flatMap(blockMarkdown),
    [`**Shortened.** ${leftOutText(review, blocks)}To see all of the plan:`],
    markdownCode("text", [display.showAll ?? `tenure plan show ${plan} --full`]),
    warningsMarkdown(fewerWarnings(review, extent)),
    bullets([`Impact classes: ${impact.length === 0 ? "none" : impact.join(", ")}`, `${digestLabel}: ${digest}`]),
    extent === LEAST ? [] : markdownCode("text", next),
  ]);
}

/** The broken services are first and the most serious warnings last, so the middle is what is counted. */
function fewerWarnings(
  { foldedWarnings, breaks }: PlanReview,
  { details, entries, width }: Extent,
): readonly FoldedWarning[] {
  const first = Math.min(breaks.length, 1);
  const omitted = foldedWarnings.slice(first, Math.max(first, foldedWarnings.length - entries));
  const count = omitted.reduce((sum, warning) => sum + Math.max(1, warning.details.length), 0);
  const shorten = (warning: FoldedWarning): FoldedWarning => {
    const more = warning.details.length - details;
    const text = clipped(warning.text, width) + (more > 0 ? ` (${counted(more, "detail")} left out)` : "");
    const findings = warning.findings?.map((each) => clipped(each, width));
    return { text, findings, details: warning.details.slice(0, details).map((each) => clipped(each, width)) };
  };
  return [
    ...foldedWarnings.slice(0, first).map(shorten),
    ...(count === 0 ? [] : [{ text: `${counted(count, "warning")} left out`, details: [] }]),
    ...foldedWarnings.slice(first + omitted.length).map(shorten),
  ];
}

function rowCount(blocks: readonly ReviewBlock[]): number {
  return blocks.reduce((sum, { lines, notes }) => sum + 1 + lines.length + notes.length, 0);
}

/** A heading counts as a row. */
function firstRows(blocks: readonly ReviewBlock[], rows: number): readonly ReviewBlock[] {
  const shown: ReviewBlock[] = [];
  let left = rows;
  for (const block of blocks) {
    if (left <= 0) break;
    const lines = block.lines.slice(0, left - 1);
    const part = { ...block, lines, notes: block.notes.slice(0, left - 1 - lines.length) };
    if (rowCount([part]) > 1 || rowCount([block]) === 1) shown.push(part);
    left -= rowCount([block]);
  }
  return shown;
}

function leftOutText({ blocks, totals }: PlanReview, shown: readonly ReviewBlock[]): string {
  const lines = rowCount(blocks) - rowCount(shown);
  if (lines === 0) return "";
  const total = totals.create + totals.update + totals.delete + totals.move;
  const complete = shown.reduce(
    (sum, part, at) => sum + part.devices.length * wholeChanges(blocks[at] ?? part, part),
    0,
  );
  const changes =
    totals.devices === 0 ? "" : `${String(Math.max(0, total - complete))} of ${counted(total, "change")}, `;
  return `Left out in whole or in part: ${changes}${counted(lines, "line")}. `;
}

/** The changes of `block` of which `part` has every line. A change's content is indented below it; a move has none. */
function wholeChanges(block: ReviewBlock, part: ReviewBlock): number {
  let [count, open] = [0, Infinity];
  for (const { kind, depth } of part.lines) {
    if (depth > open) continue;
    open = kind === "context" || kind === "move" ? Infinity : depth;
    if (kind !== "context") count += 1;
  }
  return (block.lines[part.lines.length]?.depth ?? -1) > open ? count - 1 : count;
}

/** Diff highlighters colour `!`, but not `~`. */
const MARKS = { ...CHANGE_MARKS, update: "!" };

function reviewMarkdown({ title, review, outcomes }: PlanDisplay): readonly string[] {
  return paragraphs([
    [`## ${markdownText(title)}`],
    [`**${markdownText(verdictText(review))}**`],
    bullets([...outcomes, ...review.terms]),
    ...review.blocks.flatMap(blockMarkdown),
    warningsMarkdown(review.foldedWarnings),
  ]);
}

function verdictText({ summary, foldedWarnings }: PlanReview): string {
  return foldedWarnings.length === 0 ? summary : `${summary} ${counted(foldedWarnings.length, "warning")} below.`;
}

/** Its paragraphs. */
function blockMarkdown(block: ReviewBlock): readonly (readonly string[])[] {
  return [
    [`### ${markdownText(block.cause === undefined ? block.title : `${block.title}: ${block.cause}`)}`],
    markdownCode(
      "diff",
      block.lines.map((line) => diffLineText(line, MARKS[line.kind])),
    ),
    bullets(block.notes),
  ];
}

function setLinesMarkdown({ title, lines }: DeviceLines): readonly (readonly string[])[] {
  return [[`### ${markdownText(title)}: as set and delete lines`], markdownCode("text", lines)];
}

function warningsMarkdown(warnings: readonly FoldedWarning[]): readonly string[] {
  const lines = warnings.flatMap(({ text, findings = [], details }) => [
    ...bullets([text]),
    ...bullets(findings).map((line) => `  ${line}`),
    ...detailsElement(details),
  ]);
  return lines.length === 0 ? [] : ["### Warnings", "", ...lines];
}

/** Markdown is not rendered inside `summary`, so that holds no foreign text. */
function detailsElement(details: readonly string[]): readonly string[] {
  if (details.length === 0) return [];
  const summary = `  <details><summary>${counted(details.length, "detail")}</summary>`;
  return [summary, "", ...bullets(details).map((line) => `  ${line}`), "", "  </details>"];
}

function bullets(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `- ${markdownText(line.trim())}`);
}
