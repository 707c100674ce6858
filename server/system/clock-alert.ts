/** Reports a journal that is ahead of the server's clock. */
import { Gauge } from "prom-client";
import type { Alert } from "../../contract/api/system/views.ts";
import type { ClockWatch } from "../../graph/clock/clock-watch.ts";
import type { Monitor } from "./monitor.ts";

export function monitorClock({ alerts, metrics }: Monitor, clock: ClockWatch): void {
  alerts.add(() => clockAlerts(clock));
  new Gauge({
    name: "tenure_journal_ahead_seconds",
    help: "How far the journal is ahead of the server's clock, or 0.",
    registers: [metrics],
    collect() {
      this.set((clock.ahead()?.aheadMs ?? 0) / 1000);
    },
  });
}

function clockAlerts(clock: ClockWatch): readonly Alert[] {
  const ahead = clock.ahead();
  if (ahead === undefined) return [];
  const now = new Date(clock.history().now).toISOString();
  return [
    {
      code: "journal-ahead",
      severity: "warning",
      message: `the journal is ahead of the server's clock: record ${ahead.n} is dated ${ahead.time}, and the clock shows ${now}`,
      remedy: "If the clock is wrong, correct it. If it is right, run: tenure admin store accept-clock",
    },
  ];
}
