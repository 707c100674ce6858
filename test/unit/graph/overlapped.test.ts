import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { overlapped } from "../../../graph/history/overlapped.ts";

const ITEMS = [0, 1, 2, 3, 4, 5, 6, 7];

test.for([...ITEMS, ITEMS.length])(
  "results come in order up to a failure at %i, and no work outlasts it",
  async (bad) => {
    let [running, most] = [0, 0];
    async function work(item: number): Promise<number> {
      running += 1;
      most = Math.max(most, running);
      for (let turn = 0; turn <= (item * 5) % 7; turn += 1) await nextTurn();
      running -= 1;
      if (item >= bad) throw new Error(`failed ${item}`);
      return item;
    }
    const seen = [];
    try {
      for await (const result of overlapped(ITEMS, work)) seen.push(result);
    } catch (error) {
      seen.push(error.message);
    }
    expect(seen).toEqual(bad < ITEMS.length ? [...ITEMS.slice(0, bad), `failed ${bad}`] : ITEMS);
    expect({ running, most }).toEqual({ running: 0, most: 4 });
  },
);
