/** A group with `%entries=named` holds several lists. Each line starts with the name of its list, as `standard A permit 1:1`. */
import { sortNaturally } from "../../../model/natural-order.ts";
import type { Pattern } from "../pattern.ts";

export function holdsNamedLists({ pattern }: { readonly pattern: Pattern }): boolean {
  return pattern.has.entries === "named";
}

/** Empty unless the line is an entry. */
export function listName(line: string): string {
  return /^(?!remark )(\S+(?: \S+)??) (?:permit|deny)(?: |$)/u.exec(line)?.[1] ?? "";
}

/** The order of the lists has no meaning and differs between devices, so they are stored in this one. */
export function byListName<T>(lines: Iterable<T>, textOf: (line: T) => string): readonly T[] {
  return sortNaturally(lines, (line) => listName(textOf(line)));
}

/** Such lists while typed text edits them. */
export class NamedDraft {
  readonly #lines: string[];
  /** The entries appended since the text last named a present one. */
  #appended = new Set<string>();

  constructor(lines: readonly string[]) {
    this.#lines = [...lines];
  }

  add(line: string): void {
    const at = this.#lines.indexOf(line);
    if (at >= 0) {
      const above = [...this.#appended].filter((each) => listName(each) === listName(line));
      for (const each of above) this.#appended.delete(each);
      this.#lines.splice(at, 0, ...above);
    } else this.#appended.add(line);
  }

  /** `text` is an entry, or the name of a list. False if no line is meant. */
  remove(text: string): boolean {
    const isKept = (line: string): boolean => line !== text && listName(line) !== text;
    const isFound = ![...this.#lines, ...this.#appended].every(isKept);
    this.#lines.splice(0, Infinity, ...this.#lines.filter(isKept));
    this.#appended = new Set(this.#appended.values().filter(isKept));
    return isFound;
  }

  finish(): readonly string[] {
    return byListName([...this.#lines, ...this.#appended], (line) => line);
  }
}
