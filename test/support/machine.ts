/** Properties of this machine and clone that keep tests from running. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";

/** Debian's user-mode-linux 6.1 cannot restore the larger register state of a processor with AMX, and panics at boot. */
export const hasAmx = existsSync("/proc/cpuinfo") && /\bamx_tile\b/u.test(readFileSync("/proc/cpuinfo", "utf8"));

/** False in a shallow clone, and outside a clone. */
export function hasWholeHistory(): boolean {
  const options = { cwd: import.meta.dirname, encoding: "utf8" } as const;
  return spawnSync("git", ["rev-parse", "--is-shallow-repository"], options).stdout?.trim() === "false";
}
