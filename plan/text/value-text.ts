/** Values as a person reads them before signing: nothing invisible, nothing that only looks like something else. */
import type { PlainJson, PlainJsonObject } from "../documents/plain-json.ts";

/** `1 operation`, `2 operations`. */
export function counted(count: number, noun: string): string {
  return `${String(count)} ${noun}${count === 1 ? "" : "s"}`;
}

const AGE_UNITS = [
  ["day", 86_400],
  ["hour", 3600],
  ["minute", 60],
] as const;

/** `90 seconds`, `2 minutes`. A clock that is behind gives `0 seconds`. */
export function ageText(milliseconds: number): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  const [unit, size] = AGE_UNITS.find(([, each]) => seconds >= 2 * each) ?? ["second", 1];
  return counted(Math.floor(seconds / size), unit);
}

/** The dots touch the text, so that a cut `eth10` does not read as `eth1`. */
export function clipped(text: string, width: number): string {
  return text.length <= width + 3 ? text : `${text.slice(0, width).replace(/[\ud800-\udbff]$/u, "")}...`;
}

const MOST_NAMES = 5;

/** The first few names, and how many more there are: of a thousand devices nobody reads a line. */
export function namesText(names: readonly string[], most: number = MOST_NAMES): string {
  const more = names.length - most;
  return `${names.slice(0, most).join(", ")}${more > 0 ? ` and ${String(more)} more` : ""}`;
}

/** `ops1`, or `one of ops1, ops2`. */
export function oneOfText(names: readonly string[]): string {
  return names.length === 1 ? namesText(names) : `one of ${namesText(names)}`;
}

/** Secrets by the beginning of their fingerprint, everything else as JSON. */
export function valueText(value: PlainJson | undefined): string {
  if (value === undefined) return "nothing";
  if (isEmptyLeaf(value)) return "present";
  if (isSealed(value)) return `secret ${value.keyId}:${value.hmac.slice(0, 12)}`;
  return JSON.stringify(value, (_name, each: PlainJson) => (isSealed(each) ? valueText(each) : each));
}

/** RFC 7951 writes a leaf of type empty as `[null]`. */
export function isEmptyLeaf(value: PlainJson | undefined): boolean {
  return Array.isArray(value) && value.length === 1 && value[0] === null;
}

export function isMultiLine(value: PlainJson | undefined): value is string {
  return typeof value === "string" && value.includes("\n");
}

/** An object that is no secret: what stands in an entry, a container or an opaque node. */
export function isContent(value: PlainJson | undefined): value is PlainJsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !isSealed(value);
}

function isSealed(value: PlainJson): value is { readonly keyId: string; readonly hmac: string } {
  if (typeof value !== "object" || value === null || !("keyId" in value) || !("hmac" in value)) return false;
  return typeof value.keyId === "string" && typeof value.hmac === "string";
}

/** Rounded down, so that 100% means all. */
export function percentage(part: number, whole: number): string {
  return whole === 0 ? "-" : `${String(Math.floor((1000 * part) / whole) / 10)}%`;
}
