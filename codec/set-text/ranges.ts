/** Ranges: `ethernet-1/{1..3,7}` stands for four words, and its statement for four statements. */
import { SetTextError, type Word } from "./statements.ts";

/** Of all statements of one text. */
export const MAX_EXPANSIONS = 100_000;

const RANGE = /\{([^{}]+)\}/u;

/** The ranges of Junos's `wildcard range`, such as `ge-0/0/[1-3,7]`, in the form of SR Linux. */
export function withBraceRanges(word: Word): Word {
  if (word.form !== "bare") return word;
  return {
    ...word,
    text: word.text.replace(/\[([\d,-]+)\]/gu, (_, list: string) => `{${list.replaceAll("-", "..")}}`),
  };
}

export class Ranges {
  #left = MAX_EXPANSIONS;

  expand(words: readonly Word[]): readonly (readonly Word[])[] {
    const done: (readonly Word[])[] = [];
    const open = [words];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const each = next;
      const word = each.find(({ form, text }) => form === "bare" && RANGE.test(text));
      if (word === undefined) done.push(each);
      else
        for (const member of this.#members(word).reverse())
          open.push(
            each.map((other) => (other === word ? { ...word, text: word.text.replace(RANGE, member) } : other)),
          );
    }
    return done;
  }

  #members({ text, offset }: Word): string[] {
    return (RANGE.exec(text)?.[1] ?? "").split(",").flatMap((part) => {
      const [, from, to] = /^(\d{1,9})\.\.(\d{1,9})$/u.exec(part) ?? [];
      const length = from === undefined ? 1 : Number(to) - Number(from) + 1;
      if (length < 1 || (from === undefined && (part === "" || part.includes(".."))))
        throw new SetTextError(offset, "invalid range", "write {1..4,7} for SR Linux, or [1-4,7] for Junos");
      this.#left -= length;
      if (this.#left < 0)
        throw new SetTextError(offset, `the ranges give more than ${String(MAX_EXPANSIONS)} statements`);
      return from === undefined ? part : Array.from({ length }, (_, at) => String(Number(from) + at));
    });
  }
}
