/** The statements, or the entries of `except`, that would allow the lost prefixes of a failed check. */
import { visibleText } from "../../model/visible-text.ts";
import type { StateComparison } from "./compare-tables.ts";
import { prefixName, statedName } from "./prefix-names.ts";
import { type StateChange, isGain, isLowerCount } from "./state-change.ts";
import { isStatement } from "./stated-losses.ts";
import { isPrefixTable } from "./tables.ts";
import { isSameScope, keyParts } from "./totals.ts";

const SHOWN_ENTRIES = 10;
const UNKNOWN_PREFIXES = "each prefix that is no longer counted";

/** For the default check: the lost ports and peers, which cover what depends on them. */
export function statementHint({ changes }: StateComparison, device: string): readonly string[] {
  const entries = changes.flatMap(({ table, key, verdict }) => {
    if (verdict !== "loss" || table === "routes" || isPrefixTable(table)) return [];
    return table === "bgp" ? key.replace(" vrf ", "@") : `${device}:${key.split(" on ").at(-1) ?? key}`;
  });
  return entries.length === 0 ? [] : [visibleText(`  if this is intended, ${lossAdvice([...new Set(entries)])}`)];
}

/** The leaked prefixes, or their peer where they are only counted. */
export function gainHint({ changes }: StateComparison): readonly string[] {
  const leaks = changes.filter((each) => each.verdict === "loss" && isGain(each));
  const entries = leaks.map(({ key, prefix }) => {
    const { name, vrf } = keyParts(key);
    const subject =
      prefix !== undefined && leaks.length <= SHOWN_ENTRIES ? prefix : (name.split(" to ").at(-1) ?? name);
    return statedName(subject, vrf);
  });
  if (entries.length === 0) return [];
  return [visibleText(`  if this is intended, state it with --expect-gain: ${[...new Set(entries)].join(", ")}`)];
}

/** One indented line. None if a port or neighbor is lost too: the prefixes may only follow from that. */
export function exceptHint({ changes }: StateComparison, omitted: number = 0): readonly string[] {
  const losses = changes.filter((each) => each.verdict === "loss" && !isGain(each));
  if (!losses.every(({ table }) => table === "routes" || isPrefixTable(table))) return [];
  const entries = [...new Set(losses.flatMap((loss) => entriesFor(loss, changes)))];
  if (entries.length === 0) return [];
  const isPartial = omitted > 0 && losses.length === changes.length;
  return [visibleText(`  if this is intended, ${lossAdvice(entries, isPartial)}`)];
}

/** A count is no subject of a statement. */
export function lossAdvice(entries: readonly string[], isPartial: boolean = false): string {
  const hasMore = isPartial || entries.length > SHOWN_ENTRIES;
  const shown = [...entries.slice(0, SHOWN_ENTRIES), ...(hasMore ? ["and the other lost prefixes"] : [])];
  return `${entries.every(isStatement) ? "state it with --expect-loss" : "add to the check's except"}: ${shown.join(", ")}`;
}

/** Prefixes are preferred to a peer's count, because an excepted count may fall to zero. */
function entriesFor({ table, key, prefix }: StateChange, changes: readonly StateChange[]): readonly string[] {
  const scope = keyParts(key);
  if (prefix !== undefined) return [prefixName(prefix, scope.vrf)];
  if (table !== "bgp-received") return [scope.family === undefined ? key : UNKNOWN_PREFIXES];
  // After a move of the best path, a peer sends fewer prefixes although none is lost.
  const peers = changes.filter((each) => each.table === table && isSameScope(keyParts(each.key), scope));
  return peers.filter(isLowerCount).map((each) => each.key);
}
