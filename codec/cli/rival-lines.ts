/** Without a pattern, a new value cannot be told from a further line. A rival is a line that the new one may replace. */
import { negation } from "./statements.ts";

/** Two guesses at the words that are no value: all but the last, and those without a digit. */
export function keywordGuesses(line: string): readonly (readonly string[])[] {
  const words = line.split(/\s+/u);
  return [words.slice(0, -1), words.filter((word) => !/\d/u.test(word))];
}

export function areRivals(line: string, other: string): boolean {
  const others = keywordGuesses(other);
  return keywordGuesses(line).some((words, at) => words.length > 0 && words.join(" ") === others[at]?.join(" "));
}

export function rivalHint(rival: string, negatingWord: string): string {
  const removal = JSON.stringify(negation(rival, negatingWord));
  return `added beside ${JSON.stringify(rival)}; if it replaces that line, write ${removal} above it`;
}
