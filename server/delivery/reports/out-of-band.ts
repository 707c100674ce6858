/** The out-of-band changes of a period: the versions of running configurations that no plan has made. */
import type { ReportRow } from "../../../analysis/changes/change-report.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { StoredVersion, VersionIndex } from "../../../graph/running/segment.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { lastReadOf } from "../../inventory/running/versions.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type Period, isWithin } from "./period.ts";

export type DeviceGap =
  "versions-expired" | "versions-damaged" | "reads-missed" | "not-read" | "old-read" | "found-later";

export interface DeviceChanges {
  readonly name: string;
  readonly rows: readonly ReportRow[];
  readonly gaps: readonly DeviceGap[];
  /** Undefined if the device was never read, or its first version has expired. */
  readonly firstReadAt?: string | undefined;
  /** Undefined if the device was never read, or has been removed. */
  readonly readAt?: string | undefined;
}

/** The last read is always a little before now. Only a longer time makes a report incomplete. */
const OLD_READ_MS = 24 * 3_600_000;

/** One damaged history must not stop the report of a whole network. */
export function outOfBandChanges(context: ServerContext, device: DeviceRecord, period: Period): Promise<DeviceChanges> {
  return readChanges(context, device, period).catch((error: unknown) => {
    if (isLostDocument(error)) return { name: device.name, rows: [], gaps: ["versions-damaged"] };
    throw error;
  });
}

async function readChanges(context: ServerContext, device: DeviceRecord, period: Period): Promise<DeviceChanges> {
  const { store, timeZone } = context;
  const { id, name } = device;
  const isPresent = device.state !== "removed";
  const index = await store.running.versions.index(id);
  const latest = await store.running.versions.latest(id);
  if (index === undefined || latest === undefined) return { name, rows: [], gaps: isPresent ? ["not-read"] : [] };
  const versions = await versionsAround(store, id, index, period);
  const changes = versions.filter((version, at) => isOutOfBand(version, versions[at - 1], versions[at + 1]));
  const found = changes.filter(({ time }) => isWithin(period, Date.parse(time)));
  const readAt = isPresent ? await lastReadOf(store, latest) : undefined;
  const lastMissed = isPresent ? store.running.reads.all.get(id)?.missed : undefined;
  const unrecorded = [
    ...versions.filter(({ missed }) => missed !== undefined),
    ...(lastMissed === undefined ? [] : [{ since: readAt, time: lastMissed.time }]),
  ];
  const gaps: DeviceGap[] = [];
  if (index.first > 1 && (index.times[0] ?? Infinity) >= period.since) gaps.push("versions-expired");
  if (unrecorded.some((interval) => overlaps(period, interval))) gaps.push("reads-missed");
  const lastRead = readAt === undefined ? Infinity : Date.parse(readAt);
  if (lastRead < period.since) gaps.push("not-read");
  else if (lastRead < period.until - OLD_READ_MS) gaps.push("old-read");
  const later = changes.filter(({ time }) => Date.parse(time) >= period.until);
  if (later.some((version) => overlaps(period, version))) gaps.push("found-later");
  const [oldest] = index.times;
  const firstReadAt = index.first === 1 && oldest !== undefined ? new Date(oldest).toISOString() : undefined;
  return { name, rows: found.map((version) => rowOf(name, version, timeZone)), gaps, firstReadAt, readAt };
}

function isOutOfBand(
  { author, version, source }: StoredVersion,
  before?: StoredVersion,
  after?: StoredVersion,
): boolean {
  if (author.kind === "plan" || version === 1) return false;
  const undone = after?.author.kind === "plan" && after.author.undo ? after.author.plan : undefined;
  const wasVerified = before?.author.kind === "plan" && before.author.plan === undone;
  // A write that fails verification leaves a version that no plan is the author of, until its undo.
  const isFailedWrite = source === "apply" && undone !== undefined && !wasVerified;
  return !isFailedWrite;
}

/** Whether the time between two reads reaches into the period. */
function overlaps(period: Period, { time, since = time }: Pick<StoredVersion, "since" | "time">): boolean {
  return Date.parse(time) >= period.since && Date.parse(since) < period.until;
}

/** Those that were read in the period, the next one, whose change may have been made in it, and their neighbors. */
async function versionsAround(
  { running }: GraphStore,
  device: string,
  { first, times }: VersionIndex,
  { since, until }: Period,
): Promise<readonly StoredVersion[]> {
  const from = times.findIndex((time) => time >= since);
  if (from === -1) return [];
  // The times are in order only if the clock was never set back.
  const next = times.map((time) => time < until).lastIndexOf(true) + 1;
  return running.versions.versions(device, first + from - 1, first + next + 1);
}

function rowOf(name: string, stored: StoredVersion, zone: string): ReportRow {
  const { time, since, source, author, version } = stored;
  const remarks = [
    since !== undefined && `changed after ${timestampText(Date.parse(since), zone)}`,
    source === "apply" && "found by a running plan, whose own write may be the cause",
  ];
  return {
    time,
    devices: [name],
    outcome: "out-of-band",
    detail: remarks.filter(Boolean).join("; "),
    title: `${sizeText(stored)} (version ${String(version)})`,
    author: author.kind === "device" ? author.user : undefined,
    approvers: [],
    version,
  };
}

function sizeText({ added = 0, removed = 0 }: StoredVersion): string {
  const parts = [
    ...(added > 0 ? [`${counted(added, "line")} added`] : []),
    ...(removed > 0 ? [`${counted(removed, "line")} removed`] : []),
  ];
  return parts.join(", ") || "configuration changed";
}
