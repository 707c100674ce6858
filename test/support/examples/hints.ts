/** Finds the commands that Tenure's output advises, and the people to whom it addresses them. */

export interface Hint {
  /** As a shell reads it. */
  readonly command: string;
  /** Empty: the reader. Otherwise the names of users, or one role. */
  readonly people: readonly string[];
}

const WORD = String.raw`(?:'[^']*'|"(?:[^"\\]|\\.)*"|[^\s'"\x60;()](?:[^\s'"\x60;()]|'[^']*')*)`;
const COMMAND = new RegExp(String.raw`(?<=^|[\s\x60("])tenure(?= [a-z])(?: ${WORD})+`, "gu");
/** The first of these outside quotes belongs to the sentence around the command. */
const PROSE = /'[^']*'|"[^"]*"|(?<end>[,.:](?= |$)| (?:and|or|to|then|if|with|for|after|again|first|instead)(?= |$))/gu;

export function hintsIn(text: string): readonly Hint[] {
  const hints = text.split("\n").flatMap((line) => hintsOfLine(line, 0));
  return [...new Map(hints.map((hint) => [JSON.stringify(hint), hint])).values()];
}

function hintsOfLine(line: string, from: number): readonly Hint[] {
  const found = [...line.slice(from).matchAll(COMMAND)].at(0);
  if (found === undefined) return [];
  const start = from + found.index;
  const end = [...found[0].matchAll(PROSE)].find(({ groups }) => groups!["end"] !== undefined)?.index;
  const command = found[0].slice(0, end);
  return [{ command, people: addressed(line.slice(from, start)) }, ...hintsOfLine(line, start + command.length)];
}

function addressed(before: string): readonly string[] {
  const people = /\bask (?:one of |an? |another )?(.+) to run: $/u.exec(before)?.[1];
  return people?.split(", ") ?? [];
}

/** The reader must replace a word such as `NAME` or `FILE|DIR`. Any text is a valid `TEXT` or `REASON`. */
export function hasBlank({ command }: Hint): boolean {
  return /[ =](?!TEXT\b|REASON\b)[A-Z]{3,}\b/u.test(command);
}
