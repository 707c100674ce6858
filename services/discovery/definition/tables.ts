/** The places where a rule matches are the rows of a table. Joining the tables of all rules gives the instances. */
import { grouped } from "../../../model/grouped.ts";
import { scalarText } from "../../compile/expression.ts";
import { SERVICE_LIMITS } from "../../limits.ts";
import type { Bindings, Unknown } from "./patterns.ts";

export interface Row {
  readonly bindings: Bindings;
  /** Paths of the nodes that the parameters select or set. */
  readonly nodes: readonly string[];
}

export interface Table {
  readonly unknowns: readonly Unknown[];
  readonly rows: readonly Row[];
}

/** The definition cannot be matched against this device. */
export class NoMatchError extends Error {}

export const ONE_ROW: Table = { unknowns: [], rows: [{ bindings: new Map(), nodes: [] }] };

/** Undefined if the two give one unknown different values. */
export function unified(a: Bindings | undefined, b: Bindings | undefined): Bindings | undefined {
  if (a === undefined || b === undefined) return undefined;
  const agree = [...b].every(([unknown, value]) => !a.has(unknown) || valueKey(a.get(unknown)) === valueKey(value));
  return agree ? new Map([...b, ...a]) : undefined;
}

/** `keep` also keeps the rows of `left` that have no partner. */
export function joined(left: Table, right: Table, unmatched: "drop" | "keep" = "drop"): Table {
  const shared = right.unknowns.filter((each) => left.unknowns.includes(each));
  const always = shared.filter((each) =>
    [left, right].every(({ rows }) => rows.every((row) => row.bindings.has(each))),
  );
  const partners = grouped(right.rows, (row) => rowKey(row, always));
  const rows: Row[] = [];
  let work = 0;
  for (const row of left.rows) {
    const before = rows.length;
    for (const other of partners.get(rowKey(row, always)) ?? []) {
      if (++work > SERVICE_LIMITS.items) throw new NoMatchError("its rules match in too many combinations");
      const bindings = unified(row.bindings, other.bindings);
      if (bindings !== undefined) rows.push({ bindings, nodes: [...row.nodes, ...other.nodes] });
    }
    if (unmatched === "keep" && rows.length === before) rows.push(row);
  }
  return { unknowns: [...new Set([...left.unknowns, ...right.unknowns])], rows };
}

/** One row for each combination of values. */
export function distinct({ unknowns, rows }: Table): Table {
  const groups = [...grouped(rows, (row) => rowKey(row, unknowns)).values()];
  return { unknowns, rows: groups.flatMap((same) => same.slice(0, 1)) };
}

/** Groups of tables that share unknowns. Within a group, each table shares one with an earlier table. */
export function connected<T extends Table>(tables: readonly T[]): T[][] {
  const open = new Set(tables);
  const groups: T[][] = [];
  for (const first of open) {
    const group = [first];
    open.delete(first);
    for (const { unknowns } of group)
      for (const other of open)
        if (other.unknowns.some((each) => unknowns.includes(each)) && open.delete(other)) group.push(other);
    groups.push(group);
  }
  return groups;
}

export function rowKey({ bindings }: Row, unknowns: readonly Unknown[]): string {
  return JSON.stringify(unknowns.map((each) => (bindings.has(each) ? valueKey(bindings.get(each)) : null)));
}

/** A number in a spec equals its text in a path. */
function valueKey(value: unknown): string {
  return scalarText(value) ?? JSON.stringify(value);
}
