import { expect, test } from "vitest";
import { costTable } from "../../support/file-costs.ts";

test("the 30 files with the most CPU time are listed, and the sum has all", () => {
  const costs = Array.from({ length: 40 }, (_, index) => ({ file: `f${index}`, cpuSeconds: index, wallSeconds: 2 }));
  const lines = costTable(costs).split("\n");
  expect(lines).toHaveLength(31);
  expect([lines[0], lines[29], lines[30]]).toEqual([
    "cost:    39.0 s CPU     2.0 s elapsed  f39",
    "cost:    10.0 s CPU     2.0 s elapsed  f10",
    "sum:    780.0 s CPU    80.0 s elapsed  40 files",
  ]);
});

test("an unknown CPU time is not shown as zero, and elapsed time decides the order", () => {
  const costs = [1, 3].map((wallSeconds) => ({ file: `f${wallSeconds}`, cpuSeconds: undefined, wallSeconds }));
  expect(costTable(costs).split("\n")).toEqual([
    "cost:       - s CPU     3.0 s elapsed  f3",
    "cost:       - s CPU     1.0 s elapsed  f1",
    "sum:        - s CPU     4.0 s elapsed  2 files",
  ]);
});
