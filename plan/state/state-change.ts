/** One difference between two reads of a device's state. */
import type { StateRow, TableName } from "./tables.ts";

export const VERDICTS = ["loss", "other", "expected"] as const;

export interface StateChange {
  readonly table: TableName;
  readonly key: string;
  /** It is about this one prefix, and not about a row. */
  readonly prefix?: string | undefined;
  /** Absent: there was no such row. */
  readonly before?: StateRow["value"] | undefined;
  readonly after?: StateRow["value"] | undefined;
  readonly verdict: (typeof VERDICTS)[number];
  /** Of a prefix or count that fails a check: the second of the check from which each read has shown that. */
  readonly since?: number | undefined;
}

/** Prefixes are newly advertised. With the verdict `loss`, that is a leak. */
export function isGain({ table, prefix, before, after }: StateChange): boolean {
  return (
    table === "bgp-sent" && (prefix === undefined ? Number(after ?? 0) > Number(before ?? 0) : before === undefined)
  );
}

/** A count is lower than before, and is neither exempt nor a loss by itself. */
export function isLowerCount({ verdict, before, after = 0 }: StateChange): boolean {
  return verdict === "other" && typeof before === "number" && Number(after) < before;
}
