import { LRUCache } from "lru-cache";
import { newApiToken } from "../../../runtime/api/api-access.ts";

/** Values in memory, each found by a random secret until it expires. */
export class ExpiringSecrets<Value> {
  readonly #lifetimeMs: number;
  /** Expiry follows the wall clock, which also runs while the machine is suspended. */
  readonly #entries = new LRUCache<string, { readonly value: Value; readonly expires: number }>({ max: 10_000 });

  constructor(lifetimeMs: number) {
    this.#lifetimeMs = lifetimeMs;
  }

  add(value: Value): string {
    const secret = newApiToken();
    this.#entries.set(secret, { value, expires: Date.now() + this.#lifetimeMs });
    return secret;
  }

  get(secret: string): Value | undefined {
    const entry = this.#entries.get(secret);
    return entry !== undefined && entry.expires > Date.now() ? entry.value : undefined;
  }

  take(secret: string): Value | undefined {
    const value = this.get(secret);
    this.#entries.delete(secret);
    return value;
  }
}
