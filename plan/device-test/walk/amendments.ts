/** Changes to the patterns of a profile, and their text. */
import type { Property } from "../../../codec/cli/pattern.ts";
import { groupBy } from "../../../model/grouped.ts";

export interface Amendment {
  /** Of the pattern and the blocks around it. Empty for the top level. */
  readonly names: readonly string[];
  /** The inherited properties that it loses. */
  readonly drops?: readonly Property[];
  readonly properties?: string;
  /** A pattern, spelling or declaration in its block. */
  readonly row?: string;
}

export type Repair = readonly Amendment[];

export function amendmentsText(amendments: readonly Amendment[]): string {
  return rowsOf(amendments, 0).join("");
}

function rowsOf(amendments: readonly Amendment[], depth: number): readonly string[] {
  const indent = "  ".repeat(depth);
  const rows = new Set(amendments.flatMap(({ names, row }) => (names.length === depth ? (row ?? []) : [])));
  // A new spelling may have the grammar of one that is forgotten.
  const ordered = [...rows].sort((a, b) => Number(b.startsWith("@")) - Number(a.startsWith("@")));
  const inner = amendments.filter(({ names }) => names.length > depth);
  const blocks = groupBy(inner, ({ names }) => names[depth] ?? "").flatMap((same) => {
    const own = same.filter(({ names }) => names.length === depth + 1);
    const drops = own.flatMap((each) => each.drops ?? []).map((name) => `-${name}`);
    const words = new Set([...drops, ...own.flatMap(({ properties }) => properties ?? [])]);
    return [`${indent}${["@amend", same[0].names[depth], ...words].join(" ")}\n`, ...rowsOf(same, depth + 1)];
  });
  return [...ordered.map((row) => `${indent}${row}\n`), ...blocks];
}
