/** Cuts the device workers off from the server, as a restart of the server does. The workers keep their sessions. */
import { ServerError } from "../../runtime/api/server-client.ts";

export class ServerOutage {
  /** The workers' requests so far, each with its `name` and `args`. */
  requests = [];
  hasBegun = false;
  #terms = {};
  #endsAt = 0;
  #endedClaims = new Set();

  /**
   * The outage begins with the request that has this index, and lasts `durationMs`. With a duration of 0, only that request
   * fails, and without one, none does. `endsClaims`: the server forgets the claims that the workers have used.
   */
  beginAt(index, { durationMs, endsClaims }) {
    this.#terms = { index, durationMs, endsClaims };
  }

  wrap(client) {
    const calls = Object.keys(client).map((name) => [name, (...args) => this.#send(client, name, args)]);
    return Object.fromEntries(calls);
  }

  #send(client, name, args) {
    const begins = this.requests.length === this.#terms.index;
    this.requests.push({ name, args });
    if (begins) this.#begin();
    const fails = begins ? this.#terms.durationMs !== undefined : Date.now() < this.#endsAt;
    if (fails) return Promise.reject(new ServerError("the Tenure server is unreachable", undefined));
    const [first, ...rest] = args;
    return client[name](this.#endedClaims.has(first.claim) ? { ...first, claim: "ended" } : first, ...rest);
  }

  #begin() {
    const { durationMs = 0, endsClaims } = this.#terms;
    this.hasBegun = true;
    this.#endsAt = Date.now() + durationMs;
    if (endsClaims) this.#endedClaims = new Set(this.requests.flatMap(({ args }) => args[0].claim ?? []));
  }
}
