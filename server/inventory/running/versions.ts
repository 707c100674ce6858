/** Finds and lists the versions of running configurations. */
import type { FeedQuery, VersionListQuery, VersionQuery } from "../../../contract/api/running/requests.ts";
import type { RunningState, VersionFeed, VersionList } from "../../../contract/api/running/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { type StoredVersion, type VersionIndex, lastVersion } from "../../../graph/running/segment.ts";
import { versionAt } from "../../../graph/running/version-at.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { findDevice } from "../devices/find-device.ts";
import { RequestError, badRequest, conflict, notFound } from "../../base/request-error.ts";
import { versionView } from "../../../graph/running/version-view.ts";
import type { DiscoveryDocument } from "../../../contract/module-documents.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import { readInstant } from "../../base/read-instant.ts";

export { versionView };

type Platform = Pick<RunningState, "model" | "release">;
type Named = Pick<DeviceRecord, "id" | "name" | "state">;

/** As `findDevice`, but a removed device is found too, unless another one has its name. */
export async function findRecorded(store: GraphStore, idOrName: string): Promise<DeviceRecord> {
  const present = await store.device(idOrName);
  if (present !== undefined) return present;
  const [removed] = await removedDevices(store, idOrName);
  return removed ?? findDevice(store, idOrName);
}

/** The removed devices of this name that have versions, the one with the newest version first. */
async function removedDevices(store: GraphStore, name: string): Promise<readonly DeviceRecord[]> {
  const found: { readonly device: DeviceRecord; readonly sequence: number }[] = [];
  for (const device of await store.everyDevice()) {
    if (device.state !== "removed" || device.name !== name) continue;
    // A damaged history is listed, so that reading it reports the damage.
    const latest = await store.running.versions.latest(device.id).catch(() => ({ sequence: 0 }));
    if (latest !== undefined) found.push({ device, sequence: latest.sequence });
  }
  return found.sort((a, b) => b.sequence - a.sequence).map(({ device }) => device);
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
  if (next !== undefined) return next.since ?? time;
  const { readAt = time, version: read } = running.reads.all.get(device) ?? {};
  const isOfVersion = read === undefined ? readAt > time : read === version;
  return isOfVersion ? readAt : time;
}

/** Errors: 404 `never-read`, 404 `unknown-version`, 409 `ambiguous-time`, 410 `pruned`, 400 for an invalid time. */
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
  const number = numberOf(store, index, query);
  const [found] = await running.versions.versions(device.id, number, number);
  if (found !== undefined) return found;
  const asked = query.at === undefined ? `version ${String(number)}` : `version at ${query.at}`;
  const remedy = `list the versions: tenure history ${device.state === "removed" ? device.id : device.name}`;
  if (number >= index.first || index.first === 1)
    throw notFound("unknown-version", `${device.name} has no ${asked}`, remedy);
  throw new RequestError(410, { code: "pruned", message: `the ${asked} of ${device.name} has expired`, remedy });
}

function numberOf({ clock }: GraphStore, index: VersionIndex, { version, at }: VersionQuery): number {
  if (at === undefined) return version ?? lastVersion(index);
  if (version !== undefined) throw badRequest("give either a version or a time");
  const { earliest, latest } = versionAt(index, readInstant(at).getTime(), clock.history());
  if (earliest === latest) return latest;
  const candidates = `${String(Math.max(earliest, index.first))} to ${String(latest)}`;
  throw conflict(
    "ambiguous-time",
    `the version at ${at} is unknown, because the server's clock was wrong at one of versions ${candidates}`,
    "choose one with --version",
  );
}

export async function listVersions(store: GraphStore, idOrName: string, query: VersionListQuery): Promise<VersionList> {
  const { versions } = store.running;
  const device = await findRecorded(store, idOrName);
  const state = await runningState(store, device);
  const to = Math.min(query.to ?? Infinity, state.latest?.version ?? 0);
  const rows = await versions.versions(device.id, to - query.limit + 1, to);
  const total = (await versions.index(device.id))?.sequences.length ?? 0;
  const others = (await removedDevices(store, device.name)).flatMap(({ id }) => (id === device.id ? [] : id));
  return {
    ...state,
    total,
    rows: rows.map(versionView).reverse(),
    ...(others.length > 0 && { removedDevices: others }),
  };
}

export async function versionFeed({ running }: GraphStore, { after = "0", limit }: FeedQuery): Promise<VersionFeed> {
  await running.settled();
  const found = await running.versions.after(Number(after), limit + 1);
  const rows = found.slice(0, limit).map(versionView);
  return { rows, cursor: rows.at(-1)?.cursor ?? after, more: found.length > limit };
}
