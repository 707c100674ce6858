/** Builds the text of a CLI line. */

/** Joins the parts that are given. */
export function words(...parts: readonly (string | false | undefined)[]): string {
  return parts.filter(Boolean).join(" ");
}

/** `KEYWORD VALUE`, or nothing without a value. */
export function clause(keyword: string, value: string | number | undefined): string | undefined {
  return value === undefined ? undefined : `${keyword} ${String(value)}`;
}
