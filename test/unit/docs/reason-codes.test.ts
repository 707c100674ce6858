import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { REASON_CODES } from "../../../plan/review/reason.ts";
import { ROOT, captures } from "./pages.ts";

test("the reference lists every reason code, and no other", () => {
  const page = readFileSync(join(ROOT, "docs", "reference", "reasons.md"), "utf8");
  const listed = captures(page.slice(page.indexOf("## Codes")), /^\| `([a-z-]+)` \|/gmu);
  expect([...listed].sort()).toEqual([...REASON_CODES].sort());
});
