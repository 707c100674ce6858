/** Sends requests to whichever of the configured servers leads. It never contacts an address that a server names. */
import { setTimeout as pause } from "node:timers/promises";
import { errorCode } from "../durable-folder.ts";

/** Resolves to the server's `EPOCH_HEADER` in `GET /healthz`. Sends no token. */
export type Probe = (address: string, signal: AbortSignal) => Promise<string | undefined>;

export interface Exchange<Reply> {
  /** It may be sent again after an unknown result. */
  readonly isRepeatable: boolean;
  readonly timeoutMs: number;
  readonly send: (address: string, signal: AbortSignal) => Promise<Reply>;
  /** The server did nothing, because it does not lead. */
  readonly isDeclined: (reply: Reply) => boolean;
}

export interface GroupTiming {
  /** How long to wait for a silent server, or for another to take over from it. */
  readonly searchMs: number;
  readonly probeEveryMs: number;
}

/** The connection broke, or another server took over, after the request was sent. */
export class UnansweredError extends Error {
  constructor(address: string, cause: unknown) {
    super(`${address} did not answer; the request may have been carried out`, { cause });
    this.name = "UnansweredError";
  }
}

/** The name that `AbortSignal.timeout` gives its reason. */
const TIMED_OUT = "TimeoutError";

/** The error is that of a request which was aborted after `Exchange.timeoutMs`. */
export function isTimedOut(error: unknown): boolean {
  return error instanceof Error && (error.name === TIMED_OUT || isTimedOut(error.cause));
}

interface Server {
  readonly address: string;
  /** Undefined for a standby. */
  readonly epoch: number | undefined;
}

const TIMING: GroupTiming = { searchMs: 20_000, probeEveryMs: 1000 };
const NOT_CONNECTED = /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$/u;

export class ServerGroup {
  readonly #addresses: readonly string[];
  readonly #probe: Probe;
  readonly #timing: GroupTiming;
  readonly #waiting = new Map<AbortController, Server>();
  #leader: Server | undefined;
  #search: Promise<Server> | undefined;
  #isWatching = false;

  constructor(addresses: readonly string[], probe: Probe, timing: GroupTiming = TIMING) {
    this.#addresses = addresses;
    this.#probe = probe;
    this.#timing = timing;
  }

  get hasStandby(): boolean {
    return this.#addresses.length > 1;
  }

  /** Without a leader, returns the reply of a standby. Rejects with `UnansweredError` or the error of a connection. */
  async send<Reply>(exchange: Exchange<Reply>): Promise<Reply> {
    const [only, second] = this.#addresses;
    if (only !== undefined && second === undefined) return exchange.send(only, AbortSignal.timeout(exchange.timeoutMs));
    let declined: { readonly reply: Reply } | undefined;
    let failure: unknown;
    for (let untried = this.#addresses; untried.length > 0;) {
      const server = await this.#choose(untried).catch((error: unknown) => void (failure ??= error));
      if (server === undefined) break;
      untried = untried.filter((address) => address !== server.address);
      try {
        const reply = await this.#sendTo(server, exchange);
        if (!exchange.isDeclined(reply)) return reply;
        declined ??= { reply };
      } catch (error) {
        failure = error;
        if (!exchange.isRepeatable && !wasNeverSent(error)) {
          this.#forget(server);
          throw new UnansweredError(server.address, error);
        }
      }
      this.#forget(server);
    }
    if (declined === undefined) throw failure;
    return declined.reply;
  }

  #forget(server: Server): void {
    if (this.#leader === server) this.#leader = undefined;
  }

  async #choose(untried: readonly string[]): Promise<Server> {
    if (this.#leader !== undefined && untried.includes(this.#leader.address)) return this.#leader;
    const server = await (untried === this.#addresses
      ? (this.#search ??= this.#find(untried).finally(() => (this.#search = undefined)))
      : this.#find(untried));
    if (server.epoch !== undefined) this.#leader = server;
    return server;
  }

  /** Asks all at once. While one is silent the others are asked again: they take over if it is a frozen leader. */
  async #find(addresses: readonly string[]): Promise<Server> {
    const { searchMs, probeEveryMs } = this.#timing;
    const done = new AbortController();
    const limit = setTimeout(() => {
      done.abort(new Error(`no answer within ${String(searchMs / 1000)} s`));
    }, searchMs);
    const answers = new Map<string, Server | { readonly error: unknown }>();
    const leaders: Server[] = [];
    await Promise.all(
      addresses.map(async (address) => {
        do {
          const answer = await this.#ask(address, done.signal).catch((error: unknown) => ({ error }));
          if ("epoch" in answer || !answers.has(address)) answers.set(address, answer);
          if ("epoch" in answer && answer.epoch !== undefined) leaders.push(answer);
          if (leaders.length > 0 || answers.size === addresses.length) done.abort();
        } while (await pause(probeEveryMs, true, { signal: done.signal }).catch(() => false));
      }),
    );
    clearTimeout(limit);
    const inOrder = addresses.flatMap((address) => answers.get(address) ?? []);
    const found = leaders[0] ?? inOrder.find((answer) => "epoch" in answer);
    if (found !== undefined) return found;
    throw inOrder.find((answer) => "error" in answer)?.error;
  }

  async #ask(address: string, signal: AbortSignal): Promise<Server> {
    const epoch = await this.#probe(address, signal);
    return { address, epoch: /^\d+$/u.test(epoch ?? "") ? Number(epoch) : undefined };
  }

  async #sendTo<Reply>(server: Server, { send, timeoutMs }: Exchange<Reply>): Promise<Reply> {
    const request = new AbortController();
    // It keeps running, because it also limits reading the body.
    setTimeout(() => {
      request.abort(new DOMException(`no answer within ${String(timeoutMs / 1000)} s`, TIMED_OUT));
    }, timeoutMs).unref();
    this.#waiting.set(request, server);
    if (!this.#isWatching) void this.#watch();
    try {
      return await send(server.address, request.signal);
    } finally {
      this.#waiting.delete(request);
    }
  }

  /** Ends the requests that wait for a server from which another has taken over. */
  async #watch(): Promise<void> {
    const { probeEveryMs } = this.#timing;
    this.#isWatching = true;
    while ((await pause(probeEveryMs, true, { ref: false })) && this.#waiting.size > 0) {
      const waiting = [...this.#waiting];
      const others = this.#addresses.filter((other) => waiting.some(([, { address }]) => address !== other));
      await Promise.allSettled(
        others.map(async (other) => {
          const { epoch = -1 } = await this.#ask(other, AbortSignal.timeout(2 * probeEveryMs));
          for (const [request, server] of waiting)
            if (this.#waiting.has(request) && server.address !== other && epoch > (server.epoch ?? Infinity))
              request.abort(new Error(`${other} has taken over`));
        }),
      );
    }
    this.#isWatching = false;
  }
}

/** `fetch` wraps the error of its socket. */
function wasNeverSent(error: unknown): boolean {
  const causes = [error, error instanceof Error ? error.cause : undefined];
  return causes.some((cause) => NOT_CONNECTED.test(String(errorCode(cause))));
}
