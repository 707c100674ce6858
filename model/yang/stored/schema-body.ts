/** The body of a schema document: its tables, how a node is packed into numbers, and how packed rows are taken apart. */
import type { Identity, SchemaModule, SetAsideModule } from "../../schema.ts";

export const NODE_KINDS = ["container", "list", "leaf", "leaf-list", "anydata", "anyxml"] as const;
export const STATUSES = ["current", "deprecated", "obsolete"] as const;

/** Bits of a node's flags; the status is in the two above them, the subtree summary above those. */
export const FLAG = { config: 1, mandatory: 2, presence: 4, key: 8, userOrder: 16 } as const;
export const STATUS_SHIFT = 5;
export const STATUS_MASK = 3;
export const SUMMARY_SHIFT = 7;

/** An array of numbers and arrays, as `SchemaReader` takes it apart. */
export type Packed = readonly (number | Packed)[];

/** Each row is the JSON text of a `Packed`, parsed on first use. */
export type Rows = readonly string[];

/** A type: [kind, typedefs, ..its own]. Tables are indexed from 1; 0 stands for undefined or empty. */
export interface SchemaBody {
  readonly strings: readonly string[];
  /** prefix, module, prefix, module, ... */
  readonly prefixes: Rows;
  readonly expressions: Rows;
  readonly types: Rows;
  /** Lists of cases, whens, musts, texts. */
  readonly lists: Rows;
  readonly extensions: Rows;
  readonly modules: readonly (readonly [string, SchemaModule])[];
  readonly identities: readonly (readonly [
    string,
    Omit<Identity, "derived"> & { readonly derived: readonly string[] },
  ])[];
  readonly namespaces: readonly (readonly [string, string])[];
  /** Targets of leafrefs that are no nodes of the tree: switched off, or of a module that is only imported. */
  readonly apart: Rows;
  /** The contents of containers and lists, as `top`. All uses of a grouping with equal results share rows. */
  readonly blocks: Rows;
  readonly setAside: readonly SetAsideModule[];
  /** JSON text of [parent path, [id, kind, reason, remedy], ..] for each parent of absent nodes. */
  readonly absent: string;
  /** [children, choices, operations, notifications]. */
  readonly top: Packed;
}

export const NOTHING: readonly never[] = [];

/** Rows of a table, made when first asked for; row 0 is none. */
export class LazyTable<T> {
  readonly #rows: Rows;
  readonly #made: (T | undefined)[] = [];
  readonly #make: (row: Packed) => T;

  constructor(rows: Rows, make: (row: Packed) => T) {
    this.#rows = rows;
    this.#make = make;
  }

  at(place: number): T {
    const known = this.#made[place];
    if (known !== undefined) return known;
    const made = this.#make(unpack(this.#rows[place - 1]));
    this.#made[place] = made;
    return made;
  }
}

export function number(item: Packed[number] | undefined): number {
  return typeof item === "number" ? item : 0;
}

export function array(item: Packed[number] | undefined): Packed {
  return typeof item === "object" ? item : NOTHING;
}

export function unpack(row: string | undefined): Packed {
  return row === undefined ? NOTHING : (JSON.parse(row) as Packed);
}

export function pairs(row: Packed): readonly (readonly [Packed[number], Packed[number]])[] {
  const found: (readonly [Packed[number], Packed[number]])[] = [];
  for (let at = 0; at + 1 < row.length; at += 2) found.push([row[at] ?? 0, row[at + 1] ?? 0]);
  return found;
}
