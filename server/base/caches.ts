/** Values that the server can compute again. They share one memory budget, and the least recently used are dropped. */
import { LRUCache } from "lru-cache";
import type { GraphStore } from "../../graph/store.ts";
import { cacheBytes } from "../../runtime/cache-budget.ts";

export interface CacheKind<Value> {
  /** Unique in the server. */
  readonly name: string;
  /** An estimate of the memory that a value takes. */
  readonly bytes: (value: Value) => number;
}

export interface CacheContext {
  readonly store: GraphStore;
  readonly caches: Caches;
}

const ENTRY_BYTES = 200;

export class Caches {
  readonly #values: LRUCache<string, object>;
  readonly #loading = new Map<string, Promise<object>>();

  constructor(budgetBytes: number = cacheBytes("serverResults")) {
    this.#values = new LRUCache({ maxSize: Math.floor(budgetBytes) });
  }

  get<Value extends object>({ name }: CacheKind<Value>, key: string): Value | undefined {
    return this.#values.get(`${name} ${key}`) as Value | undefined;
  }

  /** A value counts as half of the budget at most: the largest ones are the slowest to compute. */
  set<Value extends object>({ name, bytes }: CacheKind<Value>, key: string, value: Value): Value {
    const size = Math.ceil(Math.min(ENTRY_BYTES + key.length + bytes(value), this.#values.maxSize / 2));
    this.#values.set(`${name} ${key}`, value, { size });
    return value;
  }

  /** Concurrent calls share one computation. A failure is not cached. */
  async load<Value extends object>(kind: CacheKind<Value>, key: string, compute: () => Promise<Value>): Promise<Value> {
    const id = `${kind.name} ${key}`;
    const known = this.get(kind, key) ?? (this.#loading.get(id) as Promise<Value> | undefined);
    if (known !== undefined) return known;
    const loading = compute().then((value) => this.set(kind, key, value));
    this.#loading.set(id, loading);
    return loading.finally(() => this.#loading.delete(id));
  }
}
