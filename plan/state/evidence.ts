/**
 * The sessions and adjacencies that a change could have cut silently, until there is evidence that it has not.
 * Each read after the write shortens the list. Times are seconds since the first of those reads.
 *
 *     read at   BGP: hold 180, sent and received   OSPF: expires in   awaited
 *     0         7, 7                               32                 both
 *     40        8, 8                               38                 OSPF: a hello does not show that ours arrive
 *     50                                           39                 none
 */
import { isReached } from "./reach.ts";
import { PROTOCOLS, type Protocol, type StateRow, type StateTable, isUp, tableIn } from "./tables.ts";

export interface Awaited extends Pick<StateRow, "messages"> {
  readonly table: Protocol;
  readonly key: string;
  /** Without any traffic, it would have ended by then. */
  readonly seconds: number;
}

/** For a device that does not report its timer: the longest of the platforms' defaults. */
const DEFAULT_HOLD: Readonly<Record<Protocol, number>> = { bgp: 180, ospf: 40, isis: 30 };
/** A read takes time, and a timer is printed in whole seconds. */
const GRACE_SECONDS = 2;
/** A hello restarts the timer at least three times in its course, so two thirds of it are always left. */
const WHOLE_TIMER = 1.5;
/** FRR applies a changed route map after 5 s, and a peer needs a moment to answer. */
export const QUIET_SECONDS = 7;

export function hasNeighbors(tables: readonly StateTable[]): boolean {
  return PROTOCOLS.some((table) => tableIn(tables, table).rows?.some(({ value }) => isUp(value)));
}

/** From the first read after the write. A hold time of zero means that no timer ends the session. */
export function firstAwaited(cuts: readonly string[], tables: readonly StateTable[], now: number): readonly Awaited[] {
  return PROTOCOLS.flatMap((table) =>
    (tableIn(tables, table).rows ?? [])
      .filter((row) => isUp(row.value) && row.hold !== 0 && isReached(cuts, table, row))
      .map(({ key, hold, expires, messages }) => {
        const timer = expires === undefined ? (hold ?? DEFAULT_HOLD[table]) : expires * WHOLE_TIMER;
        return { table, key, seconds: Math.ceil(now + timer) + GRACE_SECONDS, messages };
      }),
  );
}

/** Without the sessions that were established after the write, which was `ageSeconds` before this read. */
export function withoutRenewed(
  awaited: readonly Awaited[],
  tables: readonly StateTable[],
  ageSeconds: number,
): readonly Awaited[] {
  const renewed = (tableIn(tables, "bgp").rows ?? []).filter(({ uptime = Infinity }) => uptime + 1 < ageSeconds);
  return awaited.filter(({ table, key }) => table !== "bgp" || !renewed.some((row) => row.key === key));
}

/** One that is down now is a loss, or will have shown that it works by coming back. */
export function stillAwaited(
  awaited: readonly Awaited[],
  tables: readonly StateTable[],
  now: number,
): readonly Awaited[] {
  return awaited.filter((each) => {
    const { rows } = tableIn(tables, each.table);
    if (rows === undefined) return true;
    const row = rows.find(({ key }) => key === each.key);
    return row !== undefined && isUp(row.value) && now < each.seconds && !hasCarriedTraffic(each, row);
  });
}

function hasCarriedTraffic(earlier: Awaited, { messages }: StateRow): boolean {
  if (messages === undefined || earlier.messages === undefined) return false;
  return messages.sent !== earlier.messages.sent && messages.received !== earlier.messages.received;
}
