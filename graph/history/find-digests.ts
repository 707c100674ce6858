const DIGITS = 64;

/** Every run of exactly 64 lower-case hexadecimal digits. It looks at every 64th character, which no such run can avoid. */
export function findDigests(text: string): readonly string[] {
  const found: string[] = [];
  for (let at = DIGITS - 1; at < text.length; at += DIGITS) {
    if (!isDigit(text.charCodeAt(at))) continue;
    let start = at;
    while (start > 0 && isDigit(text.charCodeAt(start - 1))) start -= 1;
    while (at < text.length && isDigit(text.charCodeAt(at))) at += 1;
    if (at - start === DIGITS) found.push(text.slice(start, at));
  }
  return found;
}

function isDigit(code: number): boolean {
  return (code >= 0x30 && code <= 0x39) || (code >= 0x61 && code <= 0x66);
}
