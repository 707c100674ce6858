import * as fc from "fast-check";
import { expect, test } from "vitest";
import { editedTree, itemsOf, treeFromItems } from "../../../codec/items.ts";
import { writeContent } from "../../../codec/json/content-writer.ts";
import { renderGoal } from "../../../codec/device-goal.ts";
import { itemsEqual } from "../../../model/item.ts";
import { isSameTree } from "../../../plan/apply/same-tree.ts";
import { pair } from "../../support/arbitrary-pair.ts";
import { packed } from "../../support/packed-trees.ts";
import { valueOf } from "../../support/results.ts";
import { runCount, testSeed } from "../../support/seed.ts";

/** False if the items make no tree. */
function expectAsWhole(schema, from, to): boolean {
  const base = packed(valueOf(treeFromItems(schema, from)));
  const text = renderGoal(base);
  const edited = editedTree(base, {
    remove: from.map(({ path }) => path).filter((path) => !to.some((item) => item.path === path)),
    put: to.filter((item) => !from.some((old) => itemsEqual(item, old))).reverse(),
  });
  const whole = treeFromItems(schema, to);
  expect([edited.kind, renderGoal(base)]).toEqual([whole.kind, text]);
  if (whole.kind === "error") return false;
  expect(writeContent(valueOf(edited)).text).toBe(renderGoal(whole.value));
  expect(isSameTree(valueOf(edited), whole.value)).toBe(true);
  return true;
}

test("an edited tree is that of the edited items, and is refused if they are", async () => {
  const outcomes = new Set();
  await fc.assert(
    fc.property(pair(["set"]), ([one, two]) => {
      const items = itemsOf(packed(one));
      expect(expectAsWhole(one.schema, items, itemsOf(packed(two)))).toBe(true);
      for (const removed of items.slice(-8)) {
        const others = items.filter((item) => item !== removed);
        outcomes.add(expectAsWhole(one.schema, items, others) && expectAsWhole(one.schema, others, items));
      }
    }),
    { numRuns: runCount(120, 2000), seed: testSeed() },
  );
  expect(outcomes.size).toBe(2);
});
