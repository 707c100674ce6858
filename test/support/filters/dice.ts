/** Seeded choices. Neighboring seeds give unrelated sequences. */
import { hash } from "node:crypto";

export function diceOf(seed) {
  let state = Number.parseInt(hash("sha1", String(seed)).slice(0, 7), 16) + 1;
  const below = (limit) => {
    state = (state * 48_271) % 2_147_483_647;
    return Math.floor((state / 2_147_483_647) * limit);
  };
  const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
  return {
    below,
    times,
    oneIn: (count) => below(count) === 0,
    pick: (items) => items[below(items.length)],
    bits: (count) => times(count / 16, () => BigInt(below(65_536))).reduce((sum, part) => (sum << 16n) + part),
  };
}
