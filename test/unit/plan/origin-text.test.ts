import { expect, test } from "vitest";
import { putAdvice } from "../../../plan/text/origin-text.ts";

test("the advice after a pull names a commit if the origin has one", () => {
  expect(putAdvice("net/network", { hasDeletion: false, needsCommit: false })).toBe(
    "Open a pull request, or run: tenure service put network --origin net/network",
  );
  expect(putAdvice("net/network", { hasDeletion: true, needsCommit: true })).toBe(
    "Open a pull request, or commit the files and run: tenure service put network --origin net/network --prune --commit HEAD",
  );
});
