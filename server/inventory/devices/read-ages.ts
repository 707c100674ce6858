/** When a read is too old to describe its device. Sync status, compliance and exports share the limit. */
import type { DriftWatch } from "../../../contract/api/devices/watches.ts";
import { DAY_MS } from "../../../graph/documents/retained-files.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { filterDevices, isSelector } from "../../../model/device-selector.ts";

const MISSED_READS = 3;
/** Longer than the time between two saves of the read times, so that a crash makes no read old. */
const MIN_LIMIT_MS = 600_000;

/** The age of the newest of `times`, if that is over the device's limit. */
export type OverdueTest = (device: string, ...times: readonly (string | undefined)[]) => number | undefined;

export function overdueTest({ running, clock }: GraphStore, devices: readonly DeviceRecord[]): OverdueTest {
  const { everyMs, watches } = running.reads.schedule;
  const { now } = clock.history();
  // A time from a clock that was ahead is no recent one.
  const ageOf = (time: string): number => Math.abs(now - Date.parse(time));
  const watched = watches().map((watch) => ({
    ids: new Set(selectedBy(watch, devices).map(({ id }) => id)),
    limit: limitOf(watch.everyMs) + watch.jitterMs,
    age: ageOf(watch.since),
  }));
  return (device, ...times) => {
    const own = watched.filter(({ ids }) => ids.has(device));
    const longest = everyMs === undefined ? Math.max(DAY_MS, ...own.map(({ limit }) => limit)) : limitOf(everyMs);
    // A new watch has missed no read yet.
    const shortest = Math.min(longest, ...own.flatMap(({ limit, age }) => (age < limit ? [] : limit)));
    const ages = times.flatMap((time) => (time === undefined ? [] : ageOf(time)));
    return ages.length > 0 && Math.min(...ages) > shortest ? Math.min(...ages) : undefined;
  };
}

function limitOf(everyMs: number): number {
  return Math.max(MIN_LIMIT_MS, MISSED_READS * everyMs);
}

export function selectedBy({ devices }: DriftWatch, records: readonly DeviceRecord[]): readonly DeviceRecord[] {
  if (devices.length === 0) return records;
  const ids = new Set(devices);
  const matches = devices.filter(isSelector).flatMap((selector) => filterDevices(selector, records));
  return [...records.filter(({ id }) => ids.has(id)), ...matches];
}
