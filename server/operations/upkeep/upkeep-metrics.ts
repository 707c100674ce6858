import { Gauge, type Registry } from "prom-client";
import type { UpkeepView } from "../../../contract/api/system/views.ts";

const GAUGES: readonly (readonly [name: string, help: string, value: (view: UpkeepView) => number])[] = [
  ["age_seconds", "Time since the task last succeeded, or since it was switched on.", (view) => view.ageSeconds],
  ["interval_seconds", "How often the task is scheduled.", (view) => view.everySeconds],
  ["failed", "1 if the task's last run failed.", (view) => (view.error === undefined ? 0 : 1)],
];

export function addUpkeepMetrics(metrics: Registry, views: () => readonly UpkeepView[]): void {
  for (const [name, help, value] of GAUGES) {
    new Gauge({
      name: `tenure_upkeep_${name}`,
      help,
      labelNames: ["task"],
      registers: [metrics],
      collect() {
        for (const view of views()) this.labels(view.task).set(value(view));
      },
    });
  }
}
