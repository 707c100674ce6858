import type { Moment } from "../plans/plan-view.ts";

/**
 * Whether a journal record follows an event of another log. `lastRecord` was the newest record at the event. Releases
 * up to 0.14 noted only its time, in epoch milliseconds.
 */
export function followsEvent(moment: Moment, lastRecord: number | undefined, time: number): boolean {
  return lastRecord === undefined ? Date.parse(moment.time) > time : moment.record > lastRecord;
}
