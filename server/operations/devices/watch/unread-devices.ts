/** Reports devices that have not been read for long. It goes by successful reads, since a watch may only look active. */
import { join } from "node:path";
import { Gauge } from "prom-client";
import type { DriftWatch } from "../../../../contract/api/devices/watches.ts";
import type { Alert } from "../../../../contract/api/system/views.ts";
import { openSavedValue } from "../../../../graph/disk/saved-value.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import type { Monitor } from "../../../base/background/monitor.ts";
import type { WatchRegistry } from "./watch-registry.ts";
import { watchedDevices } from "./watched-devices.ts";
import { timestampText } from "../../../../plan/text/time-text.ts";

const MISSED_CHECKS = 3;
/** Longer than the time between two saves, so that a crash raises no alert. */
const MIN_SILENCE_MS = 600_000;
const UNWATCHED_SILENCE_MS = 86_400_000;
const SHOWN_DEVICES = 5;

/** Returns the function that stops it. */
export async function watchUnreadDevices(
  context: RequestContext,
  registry: WatchRegistry,
  monitor: Monitor,
): Promise<() => Promise<void>> {
  const { store, readTimes, tasks } = context;
  const path = join(store.paths.access, "read-times.jsonl");
  const saved = await openSavedValue<Readonly<Record<string, number>>>(store.claim.files, path, {});
  for (const [device, time] of Object.entries(saved.found)) readTimes.set(device, time);
  const save = (): Promise<void> => saved.save(Object.fromEntries(readTimes));
  const task = tasks.start("read-times", async () => {
    if (store.graph.isAvailable()) await followInventory(context);
    await save();
  });
  monitor.alerts.add(async () => unreadAlerts(await unreadDevices(context, registry.watches)));
  new Gauge({
    name: "tenure_devices_unread",
    help: "Devices that have not been read for long.",
    registers: [monitor.metrics],
    async collect() {
      if (!store.graph.isAvailable()) this.remove();
      else this.set((await unreadDevices(context, registry.watches)).length);
    },
  });
  return async () => {
    await task.stop();
    // A deposed leader can no longer write.
    await save().catch(() => undefined);
    await saved.close();
  };
}

/** A device without a time, or with one from a clock that was ahead, counts from now. */
async function followInventory({ store, readTimes }: RequestContext): Promise<void> {
  const ids = new Set((await store.devices()).map(({ id }) => id));
  const now = Date.now();
  for (const id of readTimes.keys()) if (!ids.has(id)) readTimes.delete(id);
  for (const id of ids) readTimes.set(id, Math.min(readTimes.get(id) ?? now, now));
}

/** One line for each, with the cause. */
async function unreadDevices(
  { store, readTimes, timeZone }: RequestContext,
  watches: readonly DriftWatch[],
): Promise<readonly string[]> {
  const now = Date.now();
  const overdue = await overdueWatches(store, watches, (id) => now - (readTimes.get(id) ?? now));
  const lines: string[] = [];
  for (const { id, name, state } of await store.devices()) {
    const lastRead = readTimes.get(id) ?? now;
    const watch = overdue.get(id);
    if (state === "paused" || (watch === undefined && now - lastRead < UNWATCHED_SILENCE_MS)) continue;
    const reach = await store.condition({ kind: "device", id }, "Reachable");
    const cause = reach?.status === "false" ? reach.message : watch && `watch ${watch.name} has completed no check`;
    if (cause !== undefined) lines.push(`${name}, since ${timestampText(lastRead, timeZone)}: ${cause}`);
  }
  return lines;
}

/** By device id, a watch that should have read the device several times. */
async function overdueWatches(
  store: GraphStore,
  watches: readonly DriftWatch[],
  silenceOf: (id: string) => number,
): Promise<ReadonlyMap<string, DriftWatch>> {
  const overdue = new Map<string, DriftWatch>();
  for (const watch of watches) {
    const limitMs = Math.max(MIN_SILENCE_MS, MISSED_CHECKS * watch.everyMs + watch.jitterMs);
    const isYoung = Math.abs(Date.now() - Date.parse(watch.since)) < limitMs;
    if (isYoung) continue;
    for (const id of (await watchedDevices(store, [watch])).keys())
      if (silenceOf(id) >= limitMs) overdue.set(id, watch);
  }
  return overdue;
}

function unreadAlerts(lines: readonly string[]): readonly Alert[] {
  if (lines.length === 0) return [];
  const more = lines.length > SHOWN_DEVICES ? [`and ${String(lines.length - SHOWN_DEVICES)} more`] : [];
  return [
    {
      code: "devices-unread",
      severity: "warning",
      message: `no recent read of ${counted(lines.length, "device")}, so drift would go unnoticed`,
      details: [...lines.slice(0, SHOWN_DEVICES), ...more],
      remedy: "check tenure watch status, correct the cause, then run: tenure drift --all",
    },
  ];
}
