import { getOrCreate } from "../../../model/grouped.ts";

/** Values under keys, each added and removed by the id of its line. */
export class LineIndex<Key, Value> {
  readonly #groups = new Map<Key, Map<string, Value>>();

  /** Without a value it removes the line. */
  put(key: Key, id: string, value: Value | undefined): void {
    const group = getOrCreate(this.#groups, key, () => new Map());
    if (value === undefined) group.delete(id);
    else group.set(id, value);
    if (group.size === 0) this.#groups.delete(key);
  }

  at(key: Key): readonly Value[] {
    return [...(this.#groups.get(key)?.values() ?? [])];
  }

  first(key: Key): Value | undefined {
    return this.#groups.get(key)?.values().next().value;
  }

  has(key: Key): boolean {
    return this.#groups.has(key);
  }

  keys(): readonly Key[] {
    return [...this.#groups.keys()];
  }

  get size(): number {
    return this.#groups.size;
  }
}
