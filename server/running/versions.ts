/** Finds and lists the versions of running configurations. */
import type { FeedQuery, VersionListQuery, VersionQuery } from "../../contract/api/running/requests.ts";
import type { RunningState, VersionFeed, VersionList } from "../../contract/api/running/views.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { type StoredVersion, type VersionIndex, lastVersion } from "../../graph/running/segment.ts";
import { countOlder } from "../../graph/running/version-store.ts";
import type { GraphStore } from "../../graph/store.ts";
import { findDevice } from "../devices/find-device.ts";
import { readInstant } from "../history/revision-query.ts";
import { RequestError, badRequest, notFound } from "../request-error.ts";
import { versionView } from "../../graph/running/version-view.ts";
import type { DiscoveryDocument } from "../../contract/module-documents.ts";
import { readFormat } from "../../graph/documents/typed-documents.ts";

export { versionView };

type Platform = Pick<RunningState, "model" | "release">;
type Named = Pick<DeviceRecord, "id" | "name">;

/** As `findDevice`, but a removed device is found too, unless another one has its name. */
export async function findRecorded(store: GraphStore, idOrName: string): Promise<DeviceRecord> {
  const present = await store.device(idOrName);
  if (present !== undefined) return present;
  const removed = (await store.everyDevice()).filter(({ name }) => name === idOrName);
  return removed.at(-1) ?? findDevice(store, idOrName);
}

/** Undefined if no read of the device has been recorded. */
export async function latestVersion({ running }: GraphStore, device: string): Promise<StoredVersion | undefined> {
  await running.settled(device);
  return running.versions.latest(device);
}

export async function runningState(
  store: GraphStore,
  device: Named & Pick<DeviceRecord, "discovery">,
): Promise<RunningState> {
  const { id, name } = device;
  const latest = await latestVersion(store, id);
  const last = store.running.reads.all.get(id);
  const read = latest && { latest: versionView(latest), readAt: await lastReadOf(store, latest) };
  return {
    device: id,
    name,
    ...read,
    missed: last?.missed,
    ...(await platformOf(store, device, last ?? latest ?? {})),
  };
}

/** A read is more recent than the last contact, but may name a release less exactly: `17.9` for `17.9.4`. */
export async function platformOf(
  { documents }: GraphStore,
  { discovery }: Pick<DeviceRecord, "discovery">,
  read: Platform,
): Promise<Platform> {
  const contact: Platform =
    discovery === undefined
      ? {}
      : await readFormat<DiscoveryDocument>((digest) => documents.getText(digest), discovery, "tenure-discovery/1");
  const isRefined =
    read.release === undefined ||
    [".", "("].some((mark) => contact.release?.startsWith(`${read.release ?? ""}${mark}`));
  return { model: read.model ?? contact.model, release: isRefined ? contact.release : read.release };
}

/** When the device was last seen with this version. */
export async function lastReadOf({ running }: GraphStore, { device, version, time }: StoredVersion): Promise<string> {
  const isLatest = (await running.versions.latest(device))?.version === version;
  const [next] = isLatest ? [] : await running.versions.versions(device, version + 1, version + 1);
  const readAt = next === undefined ? running.reads.all.get(device)?.readAt : next.since;
  return readAt !== undefined && readAt > time ? readAt : time;
}

/** Errors: 404 `never-read`, 404 `unknown-version`, 410 `pruned`, 400 for an invalid time. */
export async function findVersion(store: GraphStore, device: Named, query: VersionQuery = {}): Promise<StoredVersion> {
  const { running } = store;
  await running.settled(device.id);
  const index = await running.versions.index(device.id);
  if (index === undefined)
    throw notFound(
      "never-read",
      `no running configuration of ${device.name} has been recorded`,
      `read it: tenure drift ${device.name}`,
    );
  const number = numberOf(index, query);
  const [found] = await running.versions.versions(device.id, number, number);
  if (found !== undefined) return found;
  const asked = query.at === undefined ? `version ${String(number)}` : `version at ${query.at}`;
  const remedy = `list the versions: tenure history ${device.name}`;
  if (number >= index.first || index.first === 1)
    throw notFound("unknown-version", `${device.name} has no ${asked}`, remedy);
  throw new RequestError(410, { code: "pruned", message: `the ${asked} of ${device.name} has expired`, remedy });
}

function numberOf(index: VersionIndex, { version, at }: VersionQuery): number {
  if (at === undefined) return version ?? lastVersion(index);
  if (version !== undefined) throw badRequest("give either a version or a time");
  return index.first + countOlder(index, readInstant(at).getTime() + 1) - 1;
}

export async function listVersions(store: GraphStore, idOrName: string, query: VersionListQuery): Promise<VersionList> {
  const { versions } = store.running;
  const device = await findRecorded(store, idOrName);
  const state = await runningState(store, device);
  const to = Math.min(query.to ?? Infinity, state.latest?.version ?? 0);
  const rows = await versions.versions(device.id, to - query.limit + 1, to);
  const total = (await versions.index(device.id))?.sequences.length ?? 0;
  return { ...state, total, rows: rows.map(versionView).reverse() };
}

export async function versionFeed({ running }: GraphStore, { after = "0", limit }: FeedQuery): Promise<VersionFeed> {
  await running.settled();
  const found = await running.versions.after(Number(after), limit + 1);
  const rows = found.slice(0, limit).map(versionView);
  return { rows, cursor: rows.at(-1)?.cursor ?? after, more: found.length > limit };
}
