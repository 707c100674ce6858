/** Device names in natural order, with consecutive ones as a range: `core1, edge01..edge40`. No name is left out. */
import { compareNatural } from "../../model/natural-order.ts";

export const compareNames = compareNatural;

export function deviceRanges(names: readonly string[]): string {
  const runs: string[][] = [];
  for (const name of [...names].sort(compareNames)) {
    const run = runs.at(-1);
    if (run !== undefined && successor(run.at(-1) ?? "") === name) run.push(name);
    else runs.push([name]);
  }
  return runs.map((run) => (run.length > 2 ? [run[0], run.at(-1)].join("..") : run.join(", "))).join(", ");
}

function successor(name: string): string {
  return name.replace(/\d+(?=\D*$)/u, (digits) => String(BigInt(digits) + 1n).padStart(digits.length, "0"));
}
