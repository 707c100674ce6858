/** Cuts the device workers off from the server, as a restart of the server does. The workers keep their sessions. */
import { ServerError } from "../../runtime/api/server-client.ts";

export class ServerOutage {
  /** The workers' requests so far, each with its `name` and `args`. */
  requests = [];
  failures = 0;
  #first;
  #durationMs = 0;
  #endsAt = 0;

  /** The outage begins with the request that has this index. With a duration of 0, only that request fails. */
  beginAt(index, durationMs) {
    this.#first = index;
    this.#durationMs = durationMs;
  }

  wrap(client) {
    const calls = Object.keys(client).map((name) => [name, (...args) => this.#send(client, name, args)]);
    return Object.fromEntries(calls);
  }

  #send(client, name, args) {
    const begins = this.requests.length === this.#first;
    this.requests.push({ name, args });
    if (begins) this.#endsAt = Date.now() + this.#durationMs;
    if (!begins && Date.now() >= this.#endsAt) return client[name](...args);
    this.failures += 1;
    return Promise.reject(new ServerError("the Tenure server is unreachable", undefined));
  }
}
