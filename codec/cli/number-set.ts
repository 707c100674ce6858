/** Sets of numbers such as `10,20-29`. */

const LARGEST = 4095;

/** Undefined if the text is no such set. */
export function readNumbers(text: string): readonly number[] | undefined {
  if (text === "none") return [];
  const numbers = new Set<number>();
  for (const part of text.split(",")) {
    const [, from, to = from] = /^(\d+)(?:-(\d+))?$/u.exec(part) ?? [];
    if (!(Number(from) <= Number(to) && Number(to) <= LARGEST)) return undefined;
    for (let each = Number(from); each <= Number(to); each += 1) numbers.add(each);
  }
  return [...numbers];
}

export function numbersText(numbers: Iterable<number>): string {
  const ranges: [number, number][] = [];
  for (const each of [...numbers].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last?.[1] === each - 1) last[1] = each;
    else ranges.push([each, each]);
  }
  return ranges.map(([from, to]) => (from === to ? from : `${String(from)}-${String(to)}`)).join(",") || "none";
}

/** The set in parts that each fit in a command. */
export function numberLists(numbers: Iterable<number>): readonly string[] {
  return numbersText(numbers).match(/\w.{0,150}(?=,|$)/gu) ?? [];
}

/** The set after `10`, `add 10`, `remove 10` or `except 10`. Undefined, as a set or a result, stands for all VLANs. */
export function editedNumbers(present: readonly number[] | undefined, edit: string): string | undefined {
  const [verb, list] = edit.split(" ");
  if (list === undefined) return edit;
  const given = new Set(readNumbers(list));
  if (verb === "add") return present && numbersText(new Set([...present, ...given]));
  if (verb === "remove" && present !== undefined) return numbersText(present.filter((each) => !given.has(each)));
  return numbersText(otherVlans(given));
}

export function otherVlans(numbers: Iterable<number>): readonly number[] {
  const excluded = new Set(numbers);
  return Array.from({ length: LARGEST - 1 }, (_, at) => at + 1).filter((each) => !excluded.has(each));
}

/** The end of a command that adds or removes numbers. */
export const NUMBER_EDIT = /\s(add?|r|rem?|remov?|remove)\s+([\d,-]+)$/iu;
