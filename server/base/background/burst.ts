/** Requests that are served together, once they have paused. */
export interface Burst {
  readonly due: number;
  readonly latest: number;
}

/** Requests that never pause are served after this many quiet times. */
const MAX_DELAY_FACTOR = 6;

export function withRequest(burst: Burst | undefined, quietMs: number, now: number): Burst {
  const latest = burst?.latest ?? now + MAX_DELAY_FACTOR * quietMs;
  return { due: Math.min(now + quietMs, latest), latest };
}
