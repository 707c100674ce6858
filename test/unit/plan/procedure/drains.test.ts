import { expect, test } from "vitest";
import { drainAt, drainedReadOf } from "../../../../plan/procedure/drained-checks.ts";
import { resumedTasks, stepTasks } from "../../../../plan/procedure/tasks.ts";

const CHANGE = { kind: "change" };
const CHECK = { kind: "check" };
const revert = (reverts) => ({ kind: "change", reverts });
const text = (tasks) => tasks.map(({ kind, index }) => index ?? kind).join(" ");

test("a check compares with the read that was taken under the drains which are still in effect", () => {
  const steps = [CHANGE, CHANGE, CHANGE, CHECK, revert(1), CHECK, revert(0), CHECK];
  expect([3, 5, 7].map((check) => drainAt(steps, check))).toEqual([1, 0, undefined]);
  expect([3, 5, 7].map((check) => drainedReadOf(steps, check))).toEqual([2, 1, undefined]);
  expect(text(stepTasks(steps, 0))).toBe("0 baseline 1 baseline 2 3 4 5 6 7");
});

test("the partners are read before each drain of a device that carries traffic, and again after a stop", () => {
  const steps = [CHANGE, CHANGE, CHANGE, revert(2), revert(1), CHANGE, revert(5)];
  expect(text(stepTasks(steps, 0))).toBe("0 partners 1 2 3 4 partners 5 6");
  expect(text(resumedTasks(steps, [{ kind: "step", index: 5 }]))).toBe("partners 5");
  expect(text(resumedTasks(steps, [{ kind: "step", index: 2 }]))).toBe("2");
});
