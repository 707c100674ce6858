const NAMED: Readonly<Record<string, string>> = { "\r": "\\r", "\n": "\\n", "\t": "\\t" };

/**
 * Escapes every control and formatting character (`\u{1b}`, `\r`, `\u{202e}`), so that text from a user or device
 * cannot move the cursor, reverse the reading direction or start a line.
 */
export function visibleText(line: string): string {
  return line.replace(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    (character) => NAMED[character] ?? `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`,
  );
}
