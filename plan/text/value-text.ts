/** Values as a person reads them before signing: nothing invisible, nothing that only looks like something else. */
import { longestIncreasing } from "../compare/longest-increasing.ts";
import type { PlainJson, PlainJsonObject } from "../documents/plain-json.ts";
import { appendTo } from "../../model/grouped.ts";

/** `1 operation`, `2 operations`. */
export function counted(count: number, noun: string): string {
  return `${String(count)} ${noun}${count === 1 ? "" : "s"}`;
}

const MOST_NAMES = 5;

/** The first few names, and how many more there are: of a thousand devices nobody reads a line. */
export function namesText(names: readonly string[], most: number = MOST_NAMES): string {
  const more = names.length - most;
  return `${names.slice(0, most).join(", ")}${more > 0 ? ` and ${String(more)} more` : ""}`;
}

/** Secrets by the beginning of their fingerprint, everything else as JSON. */
export function valueText(value: PlainJson | undefined): string {
  if (value === undefined) return "nothing";
  if (isSealed(value)) return `secret ${value.keyId}:${value.hmac.slice(0, 12)}`;
  return JSON.stringify(value, (_name, each: PlainJson) => (isSealed(each) ? valueText(each) : each));
}

export function isMultiLine(value: PlainJson | undefined): value is string {
  return typeof value === "string" && value.includes("\n");
}

/** What stands in an entry or container, one line a value, by levels. */
export function contentLines(content: PlainJson): readonly string[] {
  if (!isContent(content)) return [valueText(content)];
  return Object.entries(content).flatMap(([name, value]) => memberLines(name, value));
}

function memberLines(name: string, value: PlainJson): readonly string[] {
  if (isMultiLine(value)) return [`${name}:`, ...linesOf(value, "told").map((line) => `  ${line}`)];
  if (isContent(value)) return [name, ...contentLines(value).map((line) => `  ${line}`)];
  if (!Array.isArray(value) || !value.some(isContent)) return [`${name}: ${valueText(value)}`];
  return value.flatMap((entry: PlainJson) => [name, ...contentLines(entry).map((line) => `  ${line}`)]);
}

/** An object that is no secret: what stands in an entry, a container or an opaque node. */
export function isContent(value: PlainJson | undefined): value is PlainJsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !isSealed(value);
}

function isSealed(value: PlainJson): value is { readonly keyId: string; readonly hmac: string } {
  if (typeof value !== "object" || value === null || !("keyId" in value) || !("hmac" in value)) return false;
  return typeof value.keyId === "string" && typeof value.hmac === "string";
}

/** More pairs of equal lines than this: the texts are told apart as a whole. */
const MAX_PAIRS = 200_000;
/** Lines around a change that are shown as they are. */
const CONTEXT = 1;

/**
 * How one text becomes another, line by line: `-` goes, `+` comes, and of what stays a line on either side. CR and blanks at
 * the end of a line are shown, and which of two texts has no newline at its end, where the other has one.
 */
export function lineDiff(before: string, after: string): readonly string[] {
  const ending = before !== "" && after !== "" && before.endsWith("\n") !== after.endsWith("\n") ? "told" : "alike";
  const old = linesOf(before, ending);
  const next = linesOf(after, ending);
  const marked: { readonly mark: " " | "-" | "+"; readonly line: string }[] = [];
  let [left, right] = [0, 0];
  for (const [keptLeft, keptRight] of [...commonLines(old, next), [old.length, next.length] as const]) {
    for (; left < keptLeft; left += 1) marked.push({ mark: "-", line: old[left] ?? "" });
    for (; right < keptRight; right += 1) marked.push({ mark: "+", line: next[right] ?? "" });
    if (left < old.length) marked.push({ mark: " ", line: old[left] ?? "" });
    left += 1;
    right += 1;
  }
  const isNearChange = (at: number): boolean =>
    marked.slice(Math.max(0, at - CONTEXT), at + CONTEXT + 1).some(({ mark }) => mark !== " ");
  const lines: string[] = [];
  let skipped = 0;
  for (const [at, { mark, line }] of marked.entries()) {
    if (!isNearChange(at)) {
      skipped += 1;
      continue;
    }
    if (skipped > 0) lines.push(`  (${String(skipped)} more as before)`);
    skipped = 0;
    lines.push(`${mark} ${line}`);
  }
  return skipped > 0 ? [...lines, `  (${String(skipped)} more as before)`] : lines;
}

/** Pairs of positions, of lines that are in both texts in the same order: as many as possible, unless that takes too long. */
function commonLines(old: readonly string[], next: readonly string[]): readonly (readonly [number, number])[] {
  let start = 0;
  while (start < Math.min(old.length, next.length) && old[start] === next[start]) start += 1;
  let end = 0;
  while (end < Math.min(old.length, next.length) - start && old.at(-1 - end) === next.at(-1 - end)) end += 1;
  const places = new Map<string, number[]>();
  // Backwards, so that of one old line no two new ones can be in an increasing run.
  for (let at = next.length - end - 1; at >= start; at -= 1) {
    const line = next[at] ?? "";
    appendTo(places, line, at);
  }
  const pairs: (readonly [number, number])[] = [];
  for (let at = start; at < old.length - end && pairs.length <= MAX_PAIRS; at += 1)
    for (const place of places.get(old[at] ?? "") ?? []) pairs.push([at, place]);
  const many = pairs.length;
  // One number for each pair, by its place; of two pairs with one place the later has the smaller, so a run holds only one of them.
  const ranks = pairs.map(([, place], at) => place * many + (many - 1 - at));
  const middle = many > MAX_PAIRS ? [] : longestIncreasing(ranks).map((rank) => many - 1 - (rank % many));
  return [
    ...Array.from({ length: start }, (_, at) => [at, at] as const),
    ...middle.flatMap((position) => pairs.slice(position, position + 1)),
    ...Array.from({ length: end }, (_, at) => [old.length - end + at, next.length - end + at] as const),
  ];
}

function linesOf(text: string, ending: "told" | "alike"): readonly string[] {
  if (text === "") return [];
  const lines = text.split("\n").map((line) => line.replace(/ $/u, "\\u{20}"));
  const last = lines.pop() ?? "";
  return last === "" ? lines : [...lines, ending === "told" ? `${last} (no newline at the end)` : last];
}
