/** Properties of this machine that keep tests from running. */
import { existsSync, readFileSync } from "node:fs";

/** Debian's user-mode-linux 6.1 cannot restore the larger register state of a processor with AMX, and panics at boot. */
export const hasAmx = existsSync("/proc/cpuinfo") && /\bamx_tile\b/u.test(readFileSync("/proc/cpuinfo", "utf8"));
