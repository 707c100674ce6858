import fc from "fast-check";
import { expect, test } from "vitest";
import { itemsOf, treeFromItems } from "../../../codec/items.ts";
import { renderGoal } from "../../../goal/device-goal.ts";
import { editGoal } from "../../../goal/edit-goal.ts";
import { type Item, itemsEqual } from "../../../model/item.ts";
import type { Schema } from "../../../model/schema.ts";
import { pair } from "../../support/arbitrary-pair.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

/** False if `editGoal` declined. */
function expectRendered(schema: Schema, from: readonly Item[], to: readonly Item[]): boolean {
  const render = (items: readonly Item[]): string => renderGoal(valueOf(treeFromItems(schema, items)));
  const before = new Map(from.map((item) => [item.path, { item }]));
  const edited = editGoal(schema, {
    text: render(from),
    before,
    remove: from.map(({ path }) => path).filter((path) => !to.some((item) => item.path === path)),
    put: to.filter((item) => !before.has(item.path) || !itemsEqual(item, before.get(item.path)!.item)),
  });
  if (edited !== undefined) expect(edited).toBe(render(to));
  return edited !== undefined;
}

test("an edited goal has the bytes of one that is rendered whole", () => {
  let inEntries = 0;
  fc.assert(
    fc.property(pair(["set", "unknown", "default"]), ([one, two]) => {
      const items = itemsOf(one);
      expectRendered(one.schema, items, itemsOf(two));
      for (const leaf of items.filter(({ kind }) => kind === "leaf").slice(-6)) {
        const others = items.filter((item) => item !== leaf);
        expect(expectRendered(one.schema, items, others)).toBe(true);
        expect(expectRendered(one.schema, others, items)).toBe(true);
        if (leaf.path.includes("]/")) inEntries += 1;
      }
    }),
    { numRuns: runCount(150, 2000), seed: testSeed() },
  );
  expect(inEntries).toBeGreaterThan(20);
});
