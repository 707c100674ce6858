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
