import { expect, test } from "vitest";
import { type Countable, StampedCounts } from "../../../../server/integrations/origins/stamped-counts.ts";

function counting() {
  const state = { revision: 1, stamp: "first", counted: [] as string[], failures: [] as unknown[] };
  const counts = new StampedCounts<number>((revision) => Promise.resolve(revision === state.revision));
  const device = (key: string, count: () => number = () => 7): Countable<number> => ({
    key,
    stamp: () => Promise.resolve(state.stamp),
    count: async () => {
      state.counted.push(key);
      return count();
    },
    report: (cause) => void state.failures.push(cause),
  });
  return { state, counts, device };
}

test("a pass stops at a new revision, and the pass that waits for it counts again", async () => {
  const { state, counts, device } = counting();
  const all = [device("a", () => (state.revision = 2)), device("b")];
  await Promise.all([counts.pass(all, 1), counts.pass(all, 2)]);
  expect(state.counted).toEqual(["a", "a", "b"]);
  expect([counts.get("a", 1), counts.get("a", 2), counts.get("b", 2)]).toEqual([undefined, 2, 7]);
});

test("a result and a failure are kept until their stamp changes", async () => {
  const { state, counts, device } = counting();
  const broken = device("a", () => {
    throw new Error("no profile");
  });
  const all = [broken, device("b")];
  await counts.pass(all, 1);
  await counts.pass(all, 1);
  state.revision = 2;
  await counts.pass(all, 2);
  expect(state).toMatchObject({ counted: ["a", "b"], failures: [new Error("no profile")] });
  expect([counts.get("a", 2), counts.get("b", 2)]).toEqual([undefined, 7]);
  Object.assign(state, { revision: 3, stamp: "second" });
  await counts.pass(all, 3);
  expect(state.counted).toEqual(["a", "b", "a", "b"]);
});
