/**
 * The workflow's clock: the time at which Temporal started the present task, the same at every replay. It is the only
 * clock a workflow may read; deadlines that others must keep are decided by the graph's owner on its own clock.
 */
export function workflowNow(): number {
  // oxlint-disable-next-line no-restricted-properties -- the sandbox replaces Date.now by the replayed clock.
  return Date.now();
}

/** Bounds of how far the server's clock is ahead of the workflow's, in milliseconds. */
export interface ClockOffset {
  readonly least: number;
  readonly most: number;
}

/** From a time that the server read between `askedAt` and now. Earlier releases gave none. */
export function clockOffset(serverTime: number | undefined, askedAt: number): ClockOffset {
  if (serverTime === undefined) return { least: -Infinity, most: Infinity };
  return { least: serverTime - workflowNow(), most: serverTime - askedAt };
}

/**
 * The least offset that both measurements allow, which extends no deadline, or 0 if the clocks may agree. A delayed
 * workflow task widens only one of them. In seconds:
 *
 *     earlier     later
 *     -6 to -4    -300 to -4    -6
 *     -1 to 1     -300 to 1     0
 *     59 to 61    -6 to -4      -6: a clock was set in between
 */
export function serverAheadMs(earlier: ClockOffset, later: ClockOffset): number {
  const both = { least: Math.max(earlier.least, later.least), most: Math.min(earlier.most, later.most) };
  const { least, most } = both.least <= both.most ? both : later;
  return least <= 0 && 0 <= most ? 0 : least;
}
