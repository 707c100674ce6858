/**
 * A JSON text as pieces of an earlier one. Pieces end at commas, so a digest is never split between them.
 *
 *     before   {"a":1,"b":2,"c":3}
 *     after    {"a":1,"b":7,"c":3}
 *     delta    [[0, 7], '"b":7,', [13, 6]]
 */

/** New text, or the offset and length of a piece of the earlier text. */
export type Delta = readonly (string | readonly [offset: number, length: number])[];

/** A piece that does not continue the one before is found by its first characters. */
const KEY_LENGTH = 48;
/** Equal blocks are skipped by native comparisons. */
const BLOCK = 1024;

export function applyDelta(before: string, delta: Delta): string {
  return delta.map((piece) => (typeof piece === "string" ? piece : part(before, piece[0], piece[1]))).join("");
}

export function deltaOf(before: string, after: string): Delta {
  const start = matchLength(before, 0, after, 0);
  const end = commonEnd(before.slice(start), after.slice(start));
  const middle = middlePieces(before, after.slice(start, after.length - end), { start, end: before.length - end });
  const pieces: Delta = [[0, start], ...middle, [before.length - end, end]];
  return pieces.filter((piece) => piece !== "" && piece[1] !== 0);
}

function middlePieces(before: string, text: string, range: { readonly start: number; readonly end: number }): Delta {
  const offsets = new Map<string, number>();
  for (let at = range.start; at < range.end; at = afterComma(before, at)) {
    const key = part(before, at, KEY_LENGTH);
    if (!offsets.has(key)) offsets.set(key, at);
  }
  const pieces: Delta[number][] = [];
  let covered = 0;
  for (let at = 0; at < text.length;) {
    const offset = offsets.get(part(text, at, KEY_LENGTH));
    const length = offset === undefined ? 0 : matchLength(before, offset, text, at);
    if (offset === undefined || length === 0) {
      at = afterComma(text, at);
      continue;
    }
    pieces.push(text.slice(covered, at), [offset, length]);
    at += length;
    covered = at;
  }
  return [...pieces, text.slice(covered)];
}

function part(text: string, offset: number, length: number): string {
  return text.slice(offset, offset + length);
}

function afterComma(text: string, at: number): number {
  return text.indexOf(",", at) + 1 || text.length;
}

/** Of the equal characters from both offsets on, up to their last comma. */
function matchLength(a: string, aStart: number, b: string, bStart: number): number {
  const most = Math.min(a.length - aStart, b.length - bStart);
  let length = 0;
  while (length + BLOCK <= most && part(a, aStart + length, BLOCK) === part(b, bStart + length, BLOCK)) length += BLOCK;
  while (length < most && a.charCodeAt(aStart + length) === b.charCodeAt(bStart + length)) length += 1;
  return part(b, bStart, length).lastIndexOf(",") + 1;
}

/** Of the equal characters at both ends, from their first comma on. */
function commonEnd(a: string, b: string): number {
  const most = Math.min(a.length, b.length);
  let length = 0;
  while (
    length + BLOCK <= most &&
    part(a, a.length - length - BLOCK, BLOCK) === part(b, b.length - length - BLOCK, BLOCK)
  )
    length += BLOCK;
  while (length < most && a.charCodeAt(a.length - length - 1) === b.charCodeAt(b.length - length - 1)) length += 1;
  return b.length - afterComma(b, b.length - length);
}
