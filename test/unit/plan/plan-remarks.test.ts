import { expect, test } from "vitest";
import { type SectionCounts, planRemarks } from "../../../plan/text/plan-remarks.ts";

const section = (name: string, impact: SectionCounts["impact"], broken = 0): SectionCounts => ({
  ...{ device: `id-${name}`, name, impact, broken, operations: 1, undone: 0 },
});

test("says what may cut Tenure off and which devices get a configuration that breaks rules; of the ordinary it says nothing", () => {
  expect(
    planRemarks([
      section("r2", { "management-path": 1, ordinary: 4 }, 1),
      section("r1", { "management-path": 2, delete: 3 }),
      section("r3", { ordinary: 1 }),
    ]),
  ).toEqual(["3 operations on management access (management-path): r1, r2", "violates 1 YANG constraint: r2"]);
  expect(planRemarks([section("r1", { ordinary: 9, delete: 1 })])).toEqual([]);
});

test("names few of many devices", () => {
  const many = Array.from({ length: 12 }, (_each, index) => section(`r${String(index + 10)}`, { "whole-device": 1 }));
  expect(planRemarks(many)).toEqual([
    "12 operations on a whole device (whole-device): r10, r11, r12, r13, r14 and 7 more",
  ]);
});
