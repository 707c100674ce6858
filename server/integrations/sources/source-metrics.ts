import { Gauge, type Registry } from "prom-client";
import type { SourceState } from "../../intent/sources/source-files.ts";
import type { Source } from "./source.ts";

/** The state is undefined if it cannot be read. */
const GAUGES: readonly (readonly [name: string, help: string, value: (state: SourceState | undefined) => number])[] = [
  [
    "last_success_timestamp_seconds",
    "When the last successful sync started; 0 before the first.",
    (state) => (state?.lastSuccess === undefined ? 0 : Date.parse(state.lastSuccess) / 1000),
  ],
  [
    "failed",
    "1 if the last sync failed.",
    (state) => (state !== undefined && state.lastAttempt?.error === undefined ? 0 : 1),
  ],
  ["devices", "Devices in the last snapshot.", (state) => state?.counts?.["devices"] ?? 0],
  [
    "failed_devices",
    "Devices that the last sync could not add or update.",
    (state) => state?.notes.filter(({ kind }) => kind === "failed").length ?? 0,
  ],
];

export function addSourceMetrics(metrics: Registry, sources: readonly Source[]): void {
  // The gauges of one scrape share a read.
  let reading: Promise<readonly (SourceState | undefined)[]> | undefined;
  const states = (): NonNullable<typeof reading> =>
    (reading ??= Promise.all(sources.map((source) => source.state().catch(() => undefined))).finally(() => {
      reading = undefined;
    }));
  for (const [name, help, value] of GAUGES) {
    new Gauge({
      name: `tenure_source_${name}`,
      help,
      labelNames: ["source"],
      registers: [metrics],
      async collect() {
        const read = await states();
        for (const [at, { settings }] of sources.entries()) this.labels(settings.name).set(value(read[at]));
      },
    });
  }
}
