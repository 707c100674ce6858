/** The server's metrics. No label names a device or plan, so the number of series does not grow with the fleet. */
import { Gauge, type Registry } from "prom-client";
import { PlanState } from "../../../contract/plan-state.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { waitingDevices } from "../../../services/resources/conditions.ts";
import { deviceViews } from "../../inventory/devices/device-views.ts";
import { NEEDS_ATTENTION } from "../../inventory/devices/device-views.ts";
import { trueDeviceConditions } from "./status.ts";
import { outdatedServices } from "../../intent/services/lifecycle/outdated-services.ts";
import type { CacheContext } from "../../base/caches.ts";

interface Count {
  readonly name: string;
  readonly help: string;
  readonly label: string;
  /** Values that are reported even at zero. */
  readonly always: readonly string[];
  /** Default: true. The metric is then left out while the graph is unavailable. */
  readonly needsGraph?: boolean;
  /** The label's value for each counted object. */
  readonly list: (store: GraphStore) => Promise<readonly string[]> | readonly string[];
}

const COUNTS: readonly Count[] = [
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
    always: NEEDS_ATTENTION,
    list: async (store) => (await trueDeviceConditions(store)).map(({ type }) => type),
  },
  {
    name: "tenure_services",
    help: "Service instances by status.",
    label: "status",
    always: ["inconsistent"],
    list: async (store) =>
      (await store.services()).map((each) =>
        each.status.kind === "consistent" && waitingDevices(each).length > 0 ? "waiting" : each.status.kind,
      ),
  },
  {
    name: "tenure_lock_requests",
    help: "Lock requests that are held or waiting.",
    label: "state",
    always: ["held", "waiting"],
    needsGraph: false,
    list: (store) => {
      const { holders, waiters } = store.locks.list();
      return [...holders.map(() => "held"), ...waiters.map(() => "waiting")];
    },
  },
];

export function addStoreMetrics(metrics: Registry, context: CacheContext): void {
  const { store } = context;
  for (const { name, help, label, always, list, needsGraph = true } of COUNTS) {
    new Gauge({
      name,
      help,
      labelNames: [label],
      registers: [metrics],
      async collect() {
        const values = needsGraph && !store.graph.isAvailable() ? undefined : await list(store);
        this.reset();
        if (values === undefined) return;
        for (const value of always) this.labels(value).set(0);
        for (const value of values) this.labels(value).inc();
      },
    });
  }
  new Gauge({
    name: "tenure_devices_unreachable",
    help: "Devices that did not answer the last attempt to read them.",
    registers: [metrics],
    async collect() {
      const devices = store.graph.isAvailable() ? await deviceViews(store, await store.devices()) : undefined;
      if (devices === undefined) this.remove();
      else this.set(devices.filter(({ isUnreachable }) => isUnreachable).length);
    },
  });
  new Gauge({
    name: "tenure_plans",
    help: "Plans by state.",
    labelNames: ["state"],
    registers: [metrics],
    async collect() {
      const index = store.graph.isAvailable() ? await store.planIndex() : undefined;
      if (index === undefined) this.reset();
      else for (const state of Object.values(PlanState)) this.labels(state).set(index.classes.count(state));
    },
  });
  new Gauge({
    name: "tenure_services_outdated",
    help: "Service instances whose inputs changed since they were compiled.",
    registers: [metrics],
    async collect() {
      if (!store.graph.isAvailable()) this.remove();
      else this.set((await outdatedServices(context, await store.services())).size);
    },
  });
  new Gauge({
    name: "tenure_revision",
    help: "The current revision of desired state.",
    registers: [metrics],
    async collect() {
      if (!store.graph.isAvailable()) this.remove();
      else this.set(await store.currentRevision());
    },
  });
  new Gauge({
    name: "tenure_data_lost",
    help: "1 while a loss of stored data is not accepted, else 0.",
    registers: [metrics],
    collect() {
      this.set(Number(store.losses.unaccepted !== undefined));
    },
  });
  new Gauge({
    name: "tenure_graph_available",
    help: "0 while the graph database is being opened or rebuilt, else 1.",
    registers: [metrics],
    collect() {
      this.set(Number(store.graph.isAvailable()));
    },
  });
}
