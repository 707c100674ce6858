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

const UNSAFE = /(?![\n\t]|\r\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** The same for text whose line breaks and tabs are meant. JSON gets its own escapes, and so keeps its value. */
export function visibleBlock(text: string): string {
  if (text.search(UNSAFE) < 0) return text;
  return text.replace(UNSAFE, isJson(text) ? jsonEscape : visibleText);
}

function jsonEscape(character: string): string {
  // In valid JSON it can only be white space.
  if (character === "\r") return " ";
  return character.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
