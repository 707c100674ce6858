import type { HangWatch } from "../../graph/database/hang-watch.ts";

/** The longest call that was measured, on a graph of a million items, took seconds. */
const LIMIT_MS = 5 * 60_000;

/** Kills this process if the graph database hangs: closing it would hang too. `say` must write synchronously. */
export function exitOnHang(say: (message: string) => void, limit = LIMIT_MS): HangWatch {
  return {
    limit,
    report: (call) => {
      const seconds = String(Math.round(limit / 1000));
      say(`the graph database did not answer for ${seconds} s (${call}); exiting`);
      process.kill(process.pid, "SIGKILL");
    },
  };
}
