/** The server's metrics. No label names a device or plan, so the number of series does not grow with the fleet. */
import type { FastifyInstance } from "fastify";
import { Gauge, Histogram, type Registry } from "prom-client";
import { PlanState } from "../../contract/plan-state.ts";
import type { GraphStore } from "../../graph/store.ts";
import { deviceViews } from "../../server/devices/device-views.ts";

interface Census {
  readonly name: string;
  readonly help: string;
  readonly label: string;
  /** Values that are reported even at zero. */
  readonly always: readonly string[];
  /** The label's value for each counted object. */
  readonly list: (store: GraphStore) => Promise<readonly string[]> | readonly string[];
}

const CENSUSES: readonly Census[] = [
  {
    name: "tenure_devices",
    help: "Devices by sync status.",
    label: "sync",
    always: ["in-sync", "drift"],
    list: async (store) => (await deviceViews(store, await store.devices())).map(({ sync }) => sync.kind),
  },
  {
    name: "tenure_device_conditions",
    help: "Devices for which a condition is true.",
    label: "type",
    always: ["Quarantined", "NotSaved"],
    list: async (store) => {
      const devices = new Set((await store.devices()).map(({ id }) => id));
      return (await store.conditions()).flatMap(({ subject, status, type }) =>
        subject.kind === "device" && devices.has(subject.id) && status === "true" ? [type] : [],
      );
    },
  },
  {
    name: "tenure_services",
    help: "Service instances by status.",
    label: "status",
    always: ["inconsistent"],
    list: async (store) => (await store.services()).map(({ status }) => status.kind),
  },
  {
    name: "tenure_plans",
    help: "Plans by state.",
    label: "state",
    always: Object.values(PlanState),
    list: async (store) => (await store.plans()).map(({ state }) => state),
  },
  {
    name: "tenure_lock_requests",
    help: "Lock requests that are held or waiting.",
    label: "state",
    always: ["held", "waiting"],
    list: (store) => {
      const { holders, waiters } = store.locks.list();
      return [...holders.map(() => "held"), ...waiters.map(() => "waiting")];
    },
  },
];

export function addStoreMetrics(metrics: Registry, store: GraphStore): void {
  for (const { name, help, label, always, list } of CENSUSES) {
    new Gauge({
      name,
      help,
      labelNames: [label],
      registers: [metrics],
      async collect() {
        const values = await list(store);
        this.reset();
        for (const value of always) this.labels(value).set(0);
        for (const value of values) this.labels(value).inc();
      },
    });
  }
  new Gauge({
    name: "tenure_revision",
    help: "The current revision of desired state.",
    registers: [metrics],
    async collect() {
      this.set(await store.currentRevision());
    },
  });
}

export function addRequestMetrics(metrics: Registry, app: FastifyInstance): void {
  const durations = new Histogram({
    name: "tenure_http_request_duration_seconds",
    help: "Duration of API requests, long polls included.",
    labelNames: ["method", "route", "status"],
    buckets: [0.005, 0.025, 0.1, 0.5, 2.5, 10, 60],
    registers: [metrics],
  });
  app.addHook("onResponse", ({ method, routeOptions }, reply, done) => {
    const route = routeOptions.url ?? "unknown";
    durations.observe({ method, route, status: reply.statusCode }, reply.elapsedTime / 1000);
    done();
  });
}
