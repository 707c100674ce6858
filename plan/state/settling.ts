/** How long a loss may last before it undoes the change. Waiting helps only while a session or a route may still return. */
import { QUIET_SECONDS } from "./evidence.ts";
import { type StateChange, isGain } from "./state-change.ts";
import type { StateReport } from "./state-report.ts";
import { isUp } from "./tables.ts";

export const SETTLE_SECONDS = 60;
/**
 * While all sessions are up, a missing prefix has another path by then, or none. After a reset it takes longer: IOS sends an
 * external peer updates every 30 s.
 */
const REROUTING_SECONDS = { overKeptSessions: 15, afterReset: 35 };
/** A device that was readable is lost once this many reads in a row have failed. */
const FAILED_READS = 3;

/**
 * In seconds from the first read. A request that raises the settling time gets all of it.
 * Infinite if nothing is wrong but a failed read that must be repeated.
 */
export function settlingTime(report: StateReport, settleSeconds: number): number {
  const { changes, keepsSessions } = report;
  const losses = changes.filter(({ verdict }) => verdict === "loss");
  const keepsRoutes = losses.every(({ table }) => table === "bgp-sent");
  const overKeptSessions = keepsRoutes ? QUIET_SECONDS : REROUTING_SECONDS.overKeptSessions;
  const rerouting = keepsSessions ? overKeptSessions : REROUTING_SECONDS.afterReset;
  const finalAfter = (loss: StateChange): number => {
    const { since } = loss;
    // A prefix may come or go between two commands of a read, and a host's port may flap.
    if (isGain(loss)) return since === undefined ? 0 : since + 1;
    if (since === undefined) return settleSeconds;
    const usual = Math.max(settleSeconds, since + Math.min(settleSeconds, QUIET_SECONDS));
    return settleSeconds > SETTLE_SECONDS || loss.prefix === undefined ? usual : Math.min(usual, since + rerouting);
  };
  if (losses.length > 0) return Math.min(...losses.map(finalAfter));
  return needsAnotherRead(report) ? Infinity : settleSeconds;
}

export function needsAnotherRead({ failedReads = 0 }: Pick<StateReport, "failedReads">): boolean {
  return failedReads > 0 && failedReads < FAILED_READS;
}

/** While a port, session or adjacency is down on any device, the time of the lost prefixes has not begun. */
export function whileConverging(reports: readonly StateReport[]): readonly StateReport[] {
  const isRowLost = ({ verdict, before }: StateChange): boolean =>
    verdict === "loss" && before !== "present" && isUp(before);
  if (!reports.some(({ changes }) => changes.some(isRowLost))) return reports;
  const untimed = (change: StateChange): StateChange => (isGain(change) ? change : { ...change, since: undefined });
  return reports.map((report) => ({ ...report, changes: report.changes.map(untimed) }));
}
