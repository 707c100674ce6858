/**
 * The workflow's clock: the time at which Temporal started the present task, the same at every replay. It is the only
 * clock a workflow may read; deadlines that others must keep are decided by the graph's owner on its own clock.
 */
export function workflowNow(): number {
  // oxlint-disable-next-line no-restricted-properties -- the sandbox replaces Date.now by the replayed clock.
  return Date.now();
}

/**
 * How far the server's clock is ahead of the workflow's, from a time that it read between `askedAt` and now. A time
 * within that span shows no difference. Otherwise this is the lowest possible value, which extends no deadline.
 */
export function serverAheadMs(serverTime: number, askedAt: number): number {
  const now = workflowNow();
  return askedAt <= serverTime && serverTime <= now ? 0 : serverTime - now;
}
