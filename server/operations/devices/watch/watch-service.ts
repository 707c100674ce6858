/** The server's part of drift watches: connects schedules, workers' subscriptions and early checks. */
import type { Assignment } from "../../../../contract/api/workers/views.ts";
import type { WorkerReport } from "../../../../contract/api/workers/requests.ts";
import type { WatchActivities } from "../../../../contract/workflows/drift-watch.ts";
import { digestOf } from "../../../../graph/canonical-json.ts";
import { storeList } from "../../../../graph/documents/stored-list.ts";
import type { WatchSchedules } from "../../../../runtime/temporal/watch-schedules.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { EarlyChecks } from "./early-checks.ts";
import { PeriodicChecks } from "./periodic-checks.ts";
import { SubscriptionLeases } from "./subscription-leases.ts";
import { WatchRegistry } from "./watch-registry.ts";
import { type WatchedDevice, devicesBeingChanged, importedDevices, watchedDevices } from "./watched-devices.ts";
import { recordSkippedChecks } from "../../../inventory/disk/skipped-checks.ts";

interface WatchOptions
  extends Pick<RequestContext, "store" | "timing" | "temporal" | "tasks" | "referenceOf" | "readMemory"> {
  readonly schedules: WatchSchedules;
  /** The interval of the checks that need no watch. Undefined: there are none. */
  readonly everyMs: number | undefined;
}

export class WatchService {
  readonly registry: WatchRegistry;
  readonly leases = new SubscriptionLeases();
  readonly referenceOf: WatchOptions["referenceOf"];
  readonly #options: WatchOptions;
  readonly #early: EarlyChecks;

  constructor(options: WatchOptions) {
    this.registry = new WatchRegistry(options.store.paths.driftWatches, options.store.claim.files, options.schedules);
    this.referenceOf = options.referenceOf;
    this.#options = options;
    this.#early = new EarlyChecks(options);
  }

  readonly activities: WatchActivities = {
    watchedDevices: async ({ watch: name }) => {
      const { store } = this.#options;
      const watch = await this.registry.scheduled(name);
      if (watch === undefined || store.losses.isPaused) return [];
      return storeList(store, await this.#deferApplying([...(await watchedDevices(store, [watch])).keys()]));
    },
    deferIfApplying: async ({ device }) => (await this.#deferApplying([device])).length === 0,
  };

  /** Returns the function that stops it. */
  async start(): Promise<() => Promise<void>> {
    await this.registry.load();
    const { store, everyMs } = this.#options;
    store.running.reads.schedule = { everyMs, watches: () => this.registry.watches };
    const periodic = everyMs === undefined ? undefined : new PeriodicChecks(this.#options, everyMs);
    let hasSchedules = false;
    return this.#options.tasks.start("drift-checks", async () => {
      await recordSkippedChecks(store);
      if (!hasSchedules) await this.registry.restoreSchedules();
      hasSchedules = true;
      await this.dropRemovedDevices();
      if (store.losses.isPaused) return;
      for (const device of (await periodic?.due(this.registry.watches)) ?? []) this.#early.request(device);
      await this.#early.startDue(() => this.#checkable());
    }).stop;
  }

  dropRemovedDevices(): Promise<void> {
    return this.registry.dropDevices(async (id) => (await this.#options.store.device(id))?.state === "removed");
  }

  /** The devices that should have a subscription. */
  subscribable(): Promise<ReadonlyMap<string, WatchedDevice>> {
    const { store } = this.#options;
    const watches = this.registry.watches.filter(({ notifications }) => notifications);
    return watchedDevices(store, store.losses.isPaused ? [] : watches);
  }

  async receive(report: WorkerReport): Promise<Assignment> {
    const wanted = await this.subscribable();
    const now = performance.now();
    const known = this.leases.reports(now);
    const { readMemory } = this.#options;
    for (const { device, state, lastEvent, changedBy } of report.subscriptions) {
      const isNew = lastEvent !== undefined && lastEvent !== known.get(device)?.lastEvent;
      // Without a subscription, others may edit unnoticed.
      if (state !== "subscribed") readMemory.noteEditor(device, undefined);
      else if (isNew) readMemory.noteEditor(device, changedBy);
      if (isNew) this.#early.request(device, wanted.get(device)?.watch.debounceMs);
    }
    const sites = new Map([...wanted].map(([id, { record }]) => [id, record.site ?? ""]));
    const assigned = this.leases.renew(report, sites, now).flatMap((id) => wanted.get(id) ?? []);
    return Object.fromEntries(assigned.map((each) => [each.record.id, versionOf(each)]));
  }

  /** A device may have been paused, or have lost its watch, since its check was requested. */
  async #checkable(): Promise<ReadonlySet<string>> {
    const { store, everyMs } = this.#options;
    const periodic = everyMs === undefined ? [] : await importedDevices(store);
    const watched = await watchedDevices(store, this.registry.watches);
    return new Set([...watched.keys(), ...periodic.flatMap(({ id, state }) => (state === "managed" ? id : []))]);
  }

  /** Returns the devices that can be checked now. */
  async #deferApplying(devices: readonly string[]): Promise<readonly string[]> {
    const changing = await devicesBeingChanged(this.#options.store);
    for (const device of devices) if (changing.has(device)) this.#early.request(device);
    return devices.filter((device) => !changing.has(device));
  }
}

const CONNECTION_FIELDS: readonly (keyof WatchedDevice["record"])[] = [
  "provider",
  "host",
  "port",
  "credentials",
  "hostKey",
  "ssh",
  "tls",
  "providerOptions",
  "chosenProfile",
  "moduleSet",
  "announcement",
];

/** Starting a watch again also changes the version, which retries failed subscriptions at once. */
function versionOf({ record, watch }: WatchedDevice): string {
  const settings = CONNECTION_FIELDS.map((field) => record[field]);
  return digestOf(JSON.stringify([watch.since, settings])).slice(0, 12);
}
