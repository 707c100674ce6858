import { spawnSync } from "node:child_process";
import { closeSync, existsSync, openSync } from "node:fs";
import { expect, test } from "vitest";
import { builtProgram } from "../../support/built-program.ts";

test.skipIf(!existsSync("/dev/full"))("a process whose log is on a full disk neither ends nor hangs", () => {
  const script = `
    const { createLogger } = await import(process.argv[1]);
    const logger = createLogger({ name: "test", level: "info" });
    for (let line = 0; line < 20; line += 1) logger.warn("é".repeat(100_000));
    logger.fatal("flushed");
    setImmediate(() => console.log("alive"));`;
  const full = openSync("/dev/full", "w");
  const args = ["--input-type=module", "--eval", script, builtProgram("runtime/logging.ts")];
  const run = spawnSync(process.execPath, args, { stdio: ["ignore", "pipe", full], encoding: "utf8", timeout: 60_000 });
  closeSync(full);
  expect([run.status, run.stdout]).toEqual([0, "alive\n"]);
});
