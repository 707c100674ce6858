import { expect, test } from "vitest";
import { costTable } from "../../support/file-costs.ts";

test("the 30 files with the most CPU time are listed, and the areas and the sum have all", () => {
  const costs = Array.from({ length: 40 }, (_, index) => ({ file: `f${index}`, cpuSeconds: index, wallSeconds: 2 }));
  const lines = costTable(costs, (file) => (file.length === 2 ? "small" : "large")).split("\n");
  expect([lines[0], ...lines.slice(29)]).toEqual([
    "cost:    39.0 s CPU     2.0 s elapsed  f39",
    "cost:    10.0 s CPU     2.0 s elapsed  f10",
    "area:   735.0 s CPU    60.0 s elapsed  large, 30 files",
    "area:    45.0 s CPU    20.0 s elapsed  small, 10 files",
    "sum:    780.0 s CPU    80.0 s elapsed  40 files",
  ]);
});

test("an unknown CPU time is not shown as zero, and elapsed time decides the order", () => {
  const costs = [1, 3].map((wallSeconds) => ({ file: `f${wallSeconds}`, cpuSeconds: undefined, wallSeconds }));
  expect(costTable(costs, () => "store").split("\n")).toEqual([
    "cost:       - s CPU     3.0 s elapsed  f3",
    "cost:       - s CPU     1.0 s elapsed  f1",
    "area:       - s CPU     4.0 s elapsed  store, 2 files",
    "sum:        - s CPU     4.0 s elapsed  2 files",
  ]);
});
