/** Reports the devices whose sync status is unknown because their last comparison is old or partial. */
import { Gauge } from "prom-client";
import type { DriftWatch } from "../../../../contract/api/devices/watches.ts";
import type { Alert } from "../../../../contract/api/system/views.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import type { Monitor } from "../../../base/background/monitor.ts";
import { deviceViews } from "../../../inventory/devices/device-views.ts";
import type { WatchRegistry } from "./watch-registry.ts";
import { watchedDevices } from "./watched-devices.ts";

const SHOWN_DEVICES = 5;

export function reportUnreadDevices(store: GraphStore, registry: WatchRegistry, monitor: Monitor): void {
  monitor.alerts.add(async () => unreadAlerts(await unreadDevices(store, registry.watches)));
  new Gauge({
    name: "tenure_devices_unread",
    help: "Devices without a recent and complete read.",
    registers: [monitor.metrics],
    async collect() {
      if (!store.graph.isAvailable()) this.remove();
      else this.set((await unreadDevices(store, registry.watches)).length);
    },
  });
}

/** One line for each, with the cause. */
async function unreadDevices(store: GraphStore, watches: readonly DriftWatch[]): Promise<readonly string[]> {
  const watched = await watchedDevices(store, watches);
  return (await deviceViews(store, await store.devices())).flatMap(({ id, name, state, sync, readError }) => {
    if (state === "paused" || sync.kind !== "unchecked" || sync.reason === undefined) return [];
    const watch = sync.cause === "old" ? watched.get(id)?.watch : undefined;
    const cause = readError ?? (watch && `watch ${watch.name} has completed no check`);
    return `${name}: ${sync.reason}${cause === undefined ? "" : `; ${cause}`}`;
  });
}

function unreadAlerts(lines: readonly string[]): readonly Alert[] {
  if (lines.length === 0) return [];
  const more = lines.length > SHOWN_DEVICES ? [`and ${String(lines.length - SHOWN_DEVICES)} more`] : [];
  return [
    {
      code: "devices-unread",
      severity: "warning",
      message: `no recent and complete read of ${counted(lines.length, "device")}, so drift would go unnoticed`,
      details: [...lines.slice(0, SHOWN_DEVICES), ...more],
      remedy: "correct the cause, then run: tenure drift --all",
    },
  ];
}
