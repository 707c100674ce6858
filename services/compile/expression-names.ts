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
