/** The fleet that compliance judges by default: the last read of each device, unless that is too old or a later one failed. */
import type { Gap } from "../../../analysis/query/subject.ts";
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { failedReads } from "../../inventory/devices/reach.ts";
import { overdueTest } from "../../inventory/devices/read-ages.ts";
import { REPLACED } from "../../inventory/devices/record-condition.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { QUARANTINED } from "../../inventory/transactions/quarantined.ts";
import type { Fleet, FleetDevice } from "../queries/fleet-at.ts";
import { runningFleet } from "../queries/running-fleet.ts";

const TOO_OLD: Gap = { reason: "not-read", message: "its last read is too old. Run: tenure drift DEVICE" };
const FAILED: Gap = { reason: "not-read", message: "a later read failed. Run: tenure drift DEVICE" };

type Lapse = "old" | "failed";

/** Why a device's last read may not describe it. */
async function lapseTest(
  store: GraphStore,
  devices: readonly DeviceRecord[],
): Promise<(device: DeviceRecord, readAt: string | undefined) => Lapse | undefined> {
  const overdue = overdueTest(store, devices);
  const failed = failedReads(await store.conditions());
  return ({ id }, readAt) => {
    if (overdue(id, readAt) !== undefined) return "old";
    return failed.has(id) ? "failed" : undefined;
  };
}

/** Errors: those of `runningFleet`. */
export async function recentReads(context: ServerContext, selector?: string, query?: RevisionQuery): Promise<Fleet> {
  const fleet = await runningFleet(context, selector, query);
  const lapseOf = await lapseTest(
    context.store,
    fleet.devices.map(({ record }) => record),
  );
  const devices = fleet.devices.map((device): FleetDevice => {
    const { record, running } = device;
    const lapse = lapseOf(record, running?.read.readAt);
    if (running === undefined || lapse === undefined) return device;
    const { read, stamp } = running;
    if (lapse === "old") return { ...device, running: { read, stamp: lapse, load: () => Promise.resolve(TOO_OLD) } };
    // As with drift, a violation in the last read still counts.
    const load: typeof running.load = async () => {
      const data = await running.load();
      return "tree" in data ? { ...data, gaps: [...data.gaps, FAILED] } : data;
    };
    return { ...device, running: { read, stamp: stamp + lapse, load } };
  });
  return { ...fleet, devices };
}

/** Changes whenever `recentReads` may give another configuration or doubt. It opens no version. */
export async function readsStamp(store: GraphStore, devices: readonly DeviceRecord[]): Promise<string> {
  const lapseOf = await lapseTest(store, devices);
  const doubts = (await store.conditions()).filter(({ type }) => type === REPLACED || type === QUARANTINED);
  const doubted = new Set(
    doubts.flatMap(({ subject, status }) => (subject.kind === "device" && status === "true" ? subject.id : [])),
  );
  const reads = devices.map((record) => {
    const { id, moduleSet } = record;
    const { version, readAt, missed } = store.running.reads.all.get(id) ?? {};
    const isOpen = store.transactions.unresolved(id) !== undefined;
    return [moduleSet, version, missed?.reason, isOpen, lapseOf(record, readAt), doubted.has(id) && readAt];
  });
  return JSON.stringify([doubts.map(({ record }) => record), reads]);
}
