/** A device that keeps changing is checked after this many debounce times at the latest. */
const MAX_DELAY_FACTOR = 6;

/** Devices that wait for a check until their notifications have paused. */
export class Debouncer {
  readonly #pending = new Map<string, { readonly due: number; readonly latest: number }>();

  add(device: string, debounceMs: number, now: number): void {
    const latest = this.#pending.get(device)?.latest ?? now + MAX_DELAY_FACTOR * debounceMs;
    this.#pending.set(device, { due: Math.min(now + debounceMs, latest), latest });
  }

  due(now: number): readonly string[] {
    return [...this.#pending].flatMap(([device, { due }]) => (due <= now ? [device] : []));
  }

  remove(device: string): void {
    this.#pending.delete(device);
  }
}
