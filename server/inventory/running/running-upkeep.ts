/** Expires old versions, saves the times of reads, and reports reads that could not be recorded. */
import type { Alert } from "../../../contract/api/system/views.ts";
import { earliestReading } from "../../../graph/clock/ages.ts";
import { DAY_MS } from "../../../graph/documents/retained-files.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { counted } from "../../../plan/text/value-text.ts";
import type { RequestContext } from "../request-context.ts";
import type { Monitor } from "../../base/background/monitor.ts";
import type { RunningHistorySettings } from "./settings.ts";

const SHOWN_DEVICES = 5;

/** Returns the function that stops it. */
export function startRunningUpkeep(
  { store, tasks }: RequestContext,
  { keepDays }: RunningHistorySettings,
  monitor: Monitor,
): () => Promise<void> {
  const started = [tasks.start("last-reads", () => store.running.reads.save())];
  if (keepDays !== undefined)
    started.push(
      tasks.start("expire-versions", async ({ attempt }) => {
        const before = earliestReading(keepDays * DAY_MS, store.clock.history());
        for (const device of await store.running.versions.devices())
          await attempt(device, () => store.expireVersions(device, before));
      }),
    );
  monitor.alerts.add(() => missedAlerts(store));
  return async () => {
    await Promise.all(started.map((task) => task.stop()));
  };
}

async function missedAlerts(store: GraphStore): Promise<readonly Alert[]> {
  const lines: string[] = [];
  for (const [id, { missed }] of store.running.reads.all) {
    const device = missed && (await store.device(id));
    if (missed && device && device.state !== "removed") lines.push(`${device.name}: ${missed.reason}`);
  }
  if (lines.length === 0) return [];
  const more = lines.length > SHOWN_DEVICES ? [`and ${String(lines.length - SHOWN_DEVICES)} more`] : [];
  return [
    {
      code: "versions-missed",
      severity: "warning",
      message: `the last read of ${counted(lines.length, "device")} is missing from running history`,
      details: [...lines.slice(0, SHOWN_DEVICES), ...more],
      remedy: "correct the cause, then run: tenure drift --all",
    },
  ];
}
