/** Reports a journal that is ahead of the server's clock, and a clock that jumped forward. */
import { Gauge } from "prom-client";
import type { Alert } from "../../../contract/api/system/views.ts";
import type { ClockWatch } from "../../../graph/clock/clock-watch.ts";
import { forwardJumpMs } from "../../../graph/clock/open-jumps.ts";
import type { Monitor } from "../../base/background/monitor.ts";

const REMEDY = "If the clock is wrong, correct it. If it is right, run: tenure admin store accept-clock";

export function monitorClock({ alerts, metrics }: Monitor, clock: ClockWatch): void {
  alerts.add(() => journalAlerts(clock));
  alerts.add(() => jumpAlerts(clock));
  new Gauge({
    name: "tenure_journal_ahead_seconds",
    help: "How far the journal is ahead of the server's clock, or 0.",
    registers: [metrics],
    collect() {
      this.set((clock.ahead()?.aheadMs ?? 0) / 1000);
    },
  });
  new Gauge({
    name: "tenure_clock_jump_seconds",
    help: "How far the server's clock jumped forward in the last 7 days, or 0 if that was corrected or accepted.",
    registers: [metrics],
    collect() {
      this.set(forwardJumpMs(clock.history()) / 1000);
    },
  });
}

function jumpAlerts(clock: ClockWatch): readonly Alert[] {
  const history = clock.history();
  const jumpMs = forwardJumpMs(history);
  if (jumpMs === 0) return [];
  const shown = new Date(history.now).toISOString();
  const expected = new Date(history.now - jumpMs).toISOString();
  const message = `the server's clock jumped forward, or its machine was paused: it shows ${shown} instead of ${expected}`;
  return [{ code: "clock-jumped", severity: "warning", message, remedy: REMEDY }];
}

function journalAlerts(clock: ClockWatch): readonly Alert[] {
  const ahead = clock.ahead();
  if (ahead === undefined) return [];
  const now = new Date(clock.history().now).toISOString();
  return [
    {
      code: "journal-ahead",
      severity: "warning",
      message: `the journal is ahead of the server's clock: record ${ahead.n} is dated ${ahead.time}, and the clock shows ${now}`,
      remedy: REMEDY,
    },
  ];
}
