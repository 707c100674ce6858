import type { ActivityInterceptorsFactory } from "@temporalio/worker";
import { Gauge, Histogram, type Registry } from "prom-client";
import { unscoped } from "../../contract/temporal/temporal-scope.ts";

const BUCKETS = [0.01, 0.05, 0.25, 1, 5, 30, 120, 600];

/** Measures every activity of a process. */
export function activityMetrics(metrics: Registry): ActivityInterceptorsFactory {
  const durations = new Histogram({
    name: "tenure_activity_duration_seconds",
    help: "Duration of activity attempts.",
    labelNames: ["activity", "outcome"],
    buckets: BUCKETS,
    registers: [metrics],
  });
  const waits = new Histogram({
    name: "tenure_activity_wait_seconds",
    help: "Time that activities waited for a worker.",
    labelNames: ["queue"],
    buckets: BUCKETS,
    registers: [metrics],
  });
  const running = new Gauge({
    name: "tenure_activities_running",
    help: "Activities in progress.",
    labelNames: ["queue"],
    registers: [metrics],
  });
  return ({ info }) => ({
    inbound: {
      async execute(input, next) {
        const queue = unscoped(info.taskQueue);
        waits.observe({ queue }, Math.max(0, Date.now() - info.currentAttemptScheduledTimestampMs) / 1000);
        running.inc({ queue });
        const end = durations.startTimer({ activity: info.activityType });
        let outcome = "failed";
        try {
          const result = await next(input);
          outcome = "completed";
          return result;
        } finally {
          end({ outcome });
          running.dec({ queue });
        }
      },
    },
  });
}
