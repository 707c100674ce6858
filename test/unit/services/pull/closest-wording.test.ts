import { expect, test } from "vitest";
import { closestWording } from "../../../../services/pull/data/closest-wording.ts";

test.each([0, 250, 500])("a long list keeps its expressions after few trials, with a new item at %i", async (place) => {
  const written = Array.from({ length: 500 }, (_, at) => ({ prefix: `\${vars.p${at}}` }));
  const evaluated = (list) => JSON.stringify(list).replaceAll(/\$\{vars\.(\w+)\}/gu, "$1");
  const expected = written.toSpliced(place, 0, { prefix: "new" });
  let trials = 0;
  const result = await closestWording(written, JSON.parse(evaluated(expected)), (list) => {
    trials += 1;
    return Promise.resolve(evaluated(list) === evaluated(expected));
  });
  expect(result).toEqual(expected);
  expect(trials).toBeLessThan(25);
});
