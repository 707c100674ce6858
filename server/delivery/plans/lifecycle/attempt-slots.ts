/** Limits the attempts that run at once, over all changes. A device that is down holds a worker until its time-out. */
import { setTimeout as pause } from "node:timers/promises";

const SLOTS = 20;
/** A workflow that is terminated in an attempt never gives its slot back. */
const LEASE_MS = 5 * 60_000;
const POLL_MS = 200;

export class AttemptSlots {
  /** By holder, the end of its lease. */
  readonly #leases = new Map<string, number>();

  /** A holder may ask again. Throws when the signal fires. */
  async take(holder: string, signal: AbortSignal): Promise<void> {
    while (!this.#hasRoomFor(holder)) await pause(POLL_MS, undefined, { signal });
    this.#leases.set(holder, performance.now() + LEASE_MS);
  }

  release(holder: string): void {
    this.#leases.delete(holder);
  }

  #hasRoomFor(holder: string): boolean {
    for (const [each, end] of this.#leases) if (end <= performance.now()) this.#leases.delete(each);
    return this.#leases.has(holder) || this.#leases.size < SLOTS;
  }
}
