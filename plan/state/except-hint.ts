/** The entries of `except` that would allow the lost prefixes of a failed check. */
import { visibleText } from "../../model/visible-text.ts";
import type { StateComparison } from "./compare-tables.ts";
import { prefixName } from "./prefix-names.ts";
import { type StateChange, isLowerCount } from "./state-change.ts";
import { isPrefixTable } from "./tables.ts";
import { isSameScope, keyParts } from "./totals.ts";

const SHOWN_ENTRIES = 10;
const UNKNOWN_PREFIXES = "each prefix that is no longer counted";

/** One indented line. None if a port or neighbor is lost too: the prefixes may only follow from that. */
export function exceptHint({ changes }: StateComparison, omitted: number = 0): readonly string[] {
  const losses = changes.filter(({ verdict }) => verdict === "loss");
  if (!losses.every(({ table }) => table === "routes" || isPrefixTable(table))) return [];
  const entries = [...new Set(losses.flatMap((loss) => entriesFor(loss, changes)))];
  if (entries.length === 0) return [];
  const isPartial = omitted > 0 && losses.length === changes.length;
  return [visibleText(`  if this is intended, ${exceptAdvice(entries, isPartial)}`)];
}

export function exceptAdvice(entries: readonly string[], isPartial: boolean = false): string {
  const hasMore = isPartial || entries.length > SHOWN_ENTRIES;
  const shown = [...entries.slice(0, SHOWN_ENTRIES), ...(hasMore ? ["and the other lost prefixes"] : [])];
  return `add to the check's except: ${shown.join(", ")}`;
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
