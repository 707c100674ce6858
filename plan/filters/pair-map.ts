/** A hash table with two integers as its key. A `Map` would allocate a string or a large number for each lookup. */
export class PairMap<Value> {
  /** Three numbers a slot: the key, and the place of the value counted from 1. */
  #slots = new Int32Array(3 * 8);
  readonly #values: (Value | undefined)[] = [undefined];

  get(a: number, b: number): Value | undefined {
    return this.#values[this.#slots[this.#slotOf(a, b) + 2] ?? 0];
  }

  add(a: number, b: number, value: Value): Value {
    if (this.#values.length * 6 > this.#slots.length) this.#grow();
    this.#fill(a, b, this.#values.length);
    this.#values.push(value);
    return value;
  }

  /** The slot with this key, or else a free one. */
  #slotOf(a: number, b: number): number {
    const slots = this.#slots;
    const mask = slots.length / 3 - 1;
    const hash = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b);
    for (let probe = (hash ^ (hash >>> 15)) & mask; ; probe = (probe + 1) & mask) {
      const at = 3 * probe;
      if (slots[at + 2] === 0 || (slots[at] === a && slots[at + 1] === b)) return at;
    }
  }

  #fill(a: number, b: number, place: number): void {
    const at = this.#slotOf(a, b);
    this.#slots[at] = a;
    this.#slots[at + 1] = b;
    this.#slots[at + 2] = place;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(old.length * 2);
    for (let at = 0; at < old.length; at += 3)
      if (old[at + 2] !== 0) this.#fill(old[at] ?? 0, old[at + 1] ?? 0, old[at + 2] ?? 0);
  }
}
