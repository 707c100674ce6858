/** The size of plain data, in which one list or map may occur many times. */
export interface ValueSize {
  /** Numbers, strings, booleans, lists and maps. A long string counts as several. */
  readonly values: number;
  /** The work of comparing or copying it. */
  readonly steps: number;
  readonly depth: number;
}

const CHARACTERS_A_VALUE = 32;
const CHARACTERS_A_STEP = 8;
const SCALAR: ValueSize = { values: 1, steps: 0.5, depth: 0 };

/** JavaScript stores a numeric key in an array, with up to this many empty slots before it. */
const MAX_GAP = 1024;

export function slotsOf(key: string): number {
  return /^\d{1,10}$/u.test(key) ? Math.min(Number(key), MAX_GAP) : 0;
}

/** Numeric keys come first, in ascending order. */
function keySteps(keys: readonly string[]): number {
  let steps = 0;
  let previous = 0;
  for (const key of keys) {
    steps += 2 + key.length / CHARACTERS_A_STEP;
    if (slotsOf(key) === 0) continue;
    steps += Math.min(Math.abs(Number(key) - previous), MAX_GAP) / 16;
    previous = Number(key);
  }
  return steps;
}

export class ValueSizes {
  #known: WeakMap<object, ValueSize> | undefined;

  /** The value must not change afterwards. */
  of(value: unknown): ValueSize {
    if (typeof value === "string" || value instanceof Uint8Array) {
      const { length } = value;
      return { values: 1 + Math.floor(length / CHARACTERS_A_VALUE), steps: 0.5 + length / CHARACTERS_A_STEP, depth: 0 };
    }
    if (typeof value !== "object" || value === null) return SCALAR;
    return this.#known?.get(value) ?? this.#measure(value);
  }

  #measure(value: object): ValueSize {
    const size = { values: 1, steps: 0, depth: 1 };
    const isList = Array.isArray(value);
    for (const each of isList ? (value as readonly unknown[]) : Object.values(value)) {
      const { values, steps, depth } = this.of(each);
      size.values += values;
      size.steps += steps;
      size.depth = Math.max(size.depth, depth + 1);
    }
    if (!isList) size.steps += keySteps(Object.keys(value));
    // CEL builds the name of a type at each level.
    size.steps += 2 * size.depth;
    if (size.values > 4 || !isList) (this.#known ??= new WeakMap()).set(value, size);
    return size;
  }
}
