/** `tenure changes --since`. It joins the outcomes of plans with the versions of running configurations. */
import type { ChangeReport, DeviceRead } from "../../../analysis/changes/change-report.ts";
import type { ChangeReportQuery } from "../../../contract/api/reports/requests.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { inGroups } from "../../base/in-groups.ts";
import { findDevices, selected } from "../../inventory/devices/find-device.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { cutOff, deviceGaps, storeGaps } from "./gaps.ts";
import { type DeviceChanges, outOfBandChanges } from "./out-of-band.ts";
import { readPeriod } from "./period.ts";
import { writeRows } from "./write-rows.ts";

export async function changeReport(context: ServerContext, query: ChangeReportQuery): Promise<ChangeReport> {
  const { store, timeZone } = context;
  const { selector, limit = Infinity } = query;
  const period = readPeriod(query, timeZone, store.clock.history().now);
  const devices = sortNaturally(await reportedDevices(store, selector), ({ name }) => name);
  const names = new Map(devices.map(({ id, name }) => [id, name]));
  await store.running.settled();
  const byDevice = await inGroups(devices, (device) => outOfBandChanges(context, device, period));
  const writes = await writeRows(context, { period, names, limit });
  const rows = [...byDevice.flatMap((each) => each.rows), ...[...writes].reverse()];
  rows.sort((a, b) => compareText(a.time, b.time));
  return {
    since: new Date(period.since).toISOString(),
    until: new Date(period.until).toISOString(),
    selector,
    rows: rows.slice(-limit),
    gaps: [...(rows.length > limit ? [cutOff(limit)] : []), ...storeGaps(context, period), ...deviceGaps(byDevice)],
    newestFirstRead: readsOf(byDevice, "firstReadAt")
      .reverse()
      .find(({ time }) => Date.parse(time) > period.since),
    oldestRead: readsOf(byDevice, "readAt").find(({ time }) => Date.parse(time) < period.until),
  };
}

/** Removed devices count too, so a name can stand for several. */
async function reportedDevices(store: GraphStore, selector: string | undefined): Promise<readonly DeviceRecord[]> {
  const all = await store.everyDevice();
  if (selector === undefined) return all;
  if (isSelector(selector)) return selected(selector, all);
  const named = all.filter(({ id, name }) => id === selector || name === selector);
  // It reports the unknown name.
  return named.length > 0 ? named : findDevices(store, [selector]);
}

/** Oldest first. */
function readsOf(devices: readonly DeviceChanges[], which: "firstReadAt" | "readAt"): DeviceRead[] {
  const reads = devices.flatMap(({ name, [which]: time }) => (time === undefined ? [] : { device: name, time }));
  return reads.sort((a, b) => compareText(a.time, b.time));
}
