/** The short form of `npm run test:yang`: OpenConfig, IETF and pyang's own modules, against pyang and yanglint. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";

test("the trees of public modules are those of pyang and yanglint", { timeout: 900_000 }, async () => {
  const child = spawn(process.execPath, ["scripts/test-yang.mjs", "--quick"], { stdio: ["ignore", "pipe", "inherit"] });
  const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
  // Skipped are the two large sets, and two modules that yanglint refuses.
  expect(output, output).toMatch(/^[1-9]\d{2,} passed, 0 failed, 4 skipped$/mu);
  expect(child.exitCode).toBe(0);
});
