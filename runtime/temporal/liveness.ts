/** Tells an outage of Temporal from a slow call. A frozen server keeps its connections open, so only silence shows it. */
import { TemporalUnavailableError } from "./temporal-port.ts";

export const PING_MS = 1500;
/** One silence may be this process's own pause. */
const PINGS = { report: 2, refuse: 6 };
const SLOW_READ_MS = 1000;

export class Liveness {
  readonly #address: string;
  readonly #ping: () => Promise<void>;
  #pinging: Promise<void> | undefined;
  /** Pings that failed since the last reply to any call. */
  #missed = 0;
  #cause: unknown;

  /** `ping` rejects if Temporal does not reply within `PING_MS`. */
  constructor(address: string, ping: () => Promise<void>) {
    this.#address = address;
    this.#ping = ping;
  }

  async isDown(): Promise<boolean> {
    await this.#pingUpTo(PINGS.report);
    return this.#missed >= PINGS.report;
  }

  /** Abandons the call in an outage. */
  async read<T>(call: () => Promise<T>): Promise<T> {
    const reply = call().then((value) => {
      this.#missed = 0;
      return value;
    });
    while (!(await settlesWithin(reply, SLOW_READ_MS)))
      if (await this.isDown()) throw new TemporalUnavailableError(this.#address, this.#cause);
    return reply;
  }

  /** Sends nothing in an outage, because a frozen server would carry it out later. Outlasts a short restart. */
  async write<T>(call: () => Promise<T>): Promise<T> {
    await this.#pingUpTo(Math.max(PINGS.refuse, this.#missed + PINGS.report));
    if (this.#missed > 0) throw new TemporalUnavailableError(this.#address, this.#cause);
    return call();
  }

  async #pingUpTo(missed: number): Promise<void> {
    do await this.#sharedPing();
    while (this.#missed > 0 && this.#missed < missed);
  }

  #sharedPing(): Promise<void> {
    const end = (missed: number, cause?: unknown): void => {
      [this.#missed, this.#cause, this.#pinging] = [missed, cause, undefined];
    };
    return (this.#pinging ??= this.#ping().then(
      () => {
        end(0);
      },
      (error: unknown) => {
        end(this.#missed + 1, error);
      },
    ));
  }
}

function settlesWithin(work: Promise<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms, false);
    const settle = (): void => {
      clearTimeout(timer);
      resolve(true);
    };
    work.then(settle, settle);
  });
}
