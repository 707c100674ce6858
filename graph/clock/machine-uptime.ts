import { readFileSync } from "node:fs";
import os from "node:os";

export interface UptimeSource {
  /** Milliseconds on a clock that cannot be set. Without it, the clock is trusted when it advances. */
  readonly uptime?: (() => number) | undefined;
  /** Two processes can compare their uptimes if this is equal. */
  readonly bootId?: string | undefined;
}

/** Unlike `performance.now()`, it advances while the machine is suspended. */
export function machineUptime(): UptimeSource {
  return { uptime: () => Math.round(os.uptime() * 1000), bootId: readBootId() };
}

/** Only Linux has one. */
function readBootId(): string | undefined {
  try {
    return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
  } catch {
    return undefined;
  }
}
