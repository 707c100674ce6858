/** The names in the text of CEL expressions. */

const STRINGS = /'((?:\\.|[^'\\])*)'|"((?:\\.|[^"\\])*)"/gu;

/** Empties each string literal, so that its content is not taken for a name. */
export function withoutStrings(expression: string): string {
  return expression.replaceAll(STRINGS, "''");
}

/** Every identifier and string of the expressions: the members that they can select by name. */
export function namesIn(expressions: readonly string[]): ReadonlySet<string> {
  return new Set(
    expressions.flatMap((text) => [
      ...Array.from(text.matchAll(STRINGS), ([, single, double]) => single ?? double ?? ""),
      // The variable is no member, though many lists have a leaf of that name.
      ...(withoutStrings(text).match(/(?<=\.\s*)[A-Za-z_]\w*/gu) ?? []),
    ]),
  );
}

/** The members of `value` that expressions read. */
export type Selection = ReadonlySet<string> | "all";

const SELECTS_MEMBER = /\bvalue\s*(?:\.\s*\w+\b(?!\s*\()|\[\s*''\s*\])|(?<!\+\s*)''\s*in\s+value\b/gu;

/** An expression that compares, counts or iterates over `value` itself reads all members. */
export function selectionOf(expressions: readonly string[]): Selection {
  const usesWhole = (text: string): boolean =>
    /(?<!\.\s*)\bvalue\b/u.test(withoutStrings(text).replaceAll(SELECTS_MEMBER, "member"));
  return expressions.some(usesWhole) ? "all" : namesIn(expressions);
}
