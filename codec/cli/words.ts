/** The words of a line. */

export interface Word {
  readonly text: string;
  /** The white space before it. */
  readonly gap: string;
  /** It comes from a parameter, so it never counts as a keyword. */
  readonly isParameter?: boolean;
}

/** The fingerprint of a secret counts as one word. */
const WORD = /(\s*)(secret [^\s:]+:[0-9a-f]{12}(?!\S)|\S+)/gu;

export function wordsOf(text: string): readonly Word[] {
  return Array.from(text.trimEnd().matchAll(WORD), ([, gap = "", word = ""]) => ({ text: word, gap }));
}

export function joinWords(words: readonly Word[]): string {
  return words.map(({ text, gap }, at) => (at === 0 ? text : gap + text)).join("");
}
