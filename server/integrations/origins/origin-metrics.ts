import { Gauge, type Registry } from "prom-client";
import { ORIGIN_STATES, type OriginStatus } from "../../../contract/api/system/origins.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { OriginService } from "./origin-service.ts";

interface OriginGauge {
  readonly name: string;
  readonly help: string;
  readonly labels?: readonly string[];
  readonly series: (status: OriginStatus) => readonly (readonly [value: number, ...labels: string[]])[];
}

/** A count that may be incomplete is never reported as 0. */
function count({ unknown }: OriginStatus, value: number): ReturnType<OriginGauge["series"]> {
  return value === 0 && unknown.length > 0 ? [] : [[value]];
}

const GAUGES: readonly OriginGauge[] = [
  {
    name: "tenure_origin_state",
    help: "1 for the state of an origin, 0 for the others.",
    labels: ["state"],
    series: ({ state }) => ORIGIN_STATES.map((each) => [Number(each === state), each]),
  },
  {
    name: "tenure_origin_applied_info",
    help: "The last applied commit of an origin.",
    labels: ["commit"],
    series: ({ applied }) => (applied === undefined ? [] : [[1, applied.commit.id]]),
  },
  {
    name: "tenure_origin_unapplied_commits",
    help: "Merged commits that are not applied.",
    series: (status) => count(status, status.unapplied.length),
  },
  {
    name: "tenure_origin_changed_services",
    help: "Services that differ from their files.",
    series: (status) => count(status, status.changedServices.length),
  },
  {
    name: "tenure_origin_changed_definitions",
    help: "Definitions, pools, vendor documents and compliance rules that differ from their files.",
    series: (status) => count(status, status.changedDefinitions.length),
  },
  {
    name: "tenure_origin_unpulled_values",
    help: "Values that were added outside the files, and that no service states.",
    series: (status) => count(status, status.notPulled?.values ?? 0),
  },
];

export function addOriginMetrics(metrics: Registry, store: GraphStore, origins: OriginService): void {
  let scrape: Promise<readonly OriginStatus[]> | undefined;
  // One answer for all gauges of a scrape.
  const statuses = (): Promise<readonly OriginStatus[]> =>
    (scrape ??= origins.statuses().finally(() => {
      scrape = undefined;
    }));
  for (const { name, help, labels = [], series } of GAUGES) {
    new Gauge({
      name,
      help,
      labelNames: ["origin", ...labels],
      registers: [metrics],
      async collect() {
        const all = store.graph.isAvailable() ? await statuses() : [];
        this.reset();
        for (const status of all)
          for (const [value, ...rest] of series(status)) this.labels(status.origin, ...rest).set(value);
      },
    });
  }
}
