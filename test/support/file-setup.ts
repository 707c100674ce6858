/** Runs before each test file. */
import module from "node:module";
import * as fc from "fast-check";
import { afterAll, afterEach, vi } from "vitest";
import { takeCpuSeconds } from "./file-costs.ts";
import { watchDatabase } from "./foreign-hang.ts";
import { testSeed } from "./seed.ts";
import { shiftClock } from "./shifted-clock.ts";

fc.configureGlobal({ seed: testSeed() });

const hangs: string[] = [];
const stopWatching = watchDatabase((message) => hangs.push(message));

function reportHangs(): void {
  if (hangs.length > 0) throw new Error(hangs.splice(0).join("\n"));
}

afterEach(reportHangs);
// The first hook to be registered runs last.
afterAll(({}, file) => {
  // Node saves its compile cache at exit, but vitest ends this process with a signal.
  module.flushCompileCache();
  Object.assign(file.meta, { cpuSeconds: takeCpuSeconds() });
  vi.unstubAllEnvs().restoreAllMocks();
  // The next file runs in this process too, also after a hook that did not end.
  shiftClock(0);
  stopWatching();
  reportHangs();
});
