/** For logs that delete old rows when a new one arrives. A row from a wrong clock must not make the others look old. */
import type { FoldedLog } from "../disk/folded-log.ts";
import { earliestReading } from "./ages.ts";
import type { ClockWatch } from "./clock-watch.ts";

export interface Expiring {
  /** The latest time from which ages may be counted, in epoch milliseconds. Releases up to 0.14 omit it. */
  readonly agesFrom?: number;
}

/** Adds `agesFrom` to each event. It holds for ages of up to `longestMs`. */
export function expiringLog<Table, Event extends Expiring>(
  log: FoldedLog<Table, Event>,
  clock: ClockWatch,
  longestMs: number,
): FoldedLog<Table, Event> {
  return {
    get table() {
      return log.table;
    },
    record: (decide) =>
      log.record((table) => {
        const event = decide(table);
        return event && { ...event, agesFrom: earliestReading(longestMs, clock.history()) + longestMs };
      }),
    close: () => log.close(),
  };
}
