/** How many objects of each kind became which sort of document. */
import type { Findings } from "./findings.ts";
import { compareText } from "../../model/compare-text.ts";
import { getOrCreate } from "../../model/grouped.ts";

export interface KindCount {
  readonly kind: string;
  portable: number;
  native: number;
  /** Without a document, for any reason but an owner. */
  unread: number;
  owned: number;
}

export function objectCounts(devices: readonly Findings[]): KindCount[] {
  const counts = new Map<string, KindCount>();
  const of = (kind: string): KindCount =>
    getOrCreate(counts, kind, () => ({ kind, portable: 0, native: 0, unread: 0, owned: 0 }));
  for (const { proved, skipped } of devices) {
    for (const { kind, obstacles } of proved) of(kind)[obstacles === undefined ? "portable" : "native"] += 1;
    for (const { kind, reason } of skipped) if (kind !== "") of(kind)[reason === "owned" ? "owned" : "unread"] += 1;
  }
  return [...counts.values()].sort((a, b) => compareText(a.kind, b.kind));
}
