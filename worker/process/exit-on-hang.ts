import type { StandstillWatch } from "../../graph/database/hang-watch.ts";

/** The longest call that was measured, on a graph of a million items, took seconds. */
const LIMIT_MS = 5 * 60_000;

/**
 * Ends this process when the graph's database no longer answers it. `say` must have written when it returns. At once and
 * not in order: closing would wait for the same call.
 */
export function endAtStandstill(say: (message: string) => void, limit = LIMIT_MS): StandstillWatch {
  return {
    limit,
    report: (call) => {
      const seconds = String(Math.round(limit / 1000));
      say(`the graph database did not answer for ${seconds} s (${call}); exiting`);
      process.kill(process.pid, "SIGKILL");
    },
  };
}
