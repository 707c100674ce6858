/** Applies the rows of a revision to the cached devices, so that a change of one leaf does not make them be read again. */
import type { ServiceLink } from "../../services/desired-state.ts";
import { edgeOf } from "../apply/apply-revision.ts";
import type { Change } from "../apply/change.ts";
import { itemId } from "../apply/forms.ts";
import type { Baseline } from "../baseline/baseline.ts";
import type { ResultRow } from "../database/ladybug.ts";
import type { DeviceCache } from "../reads/device-cache.ts";
import type { RowReader } from "../reads/row-reader.ts";
import type { DeviceIndex } from "./device-index.ts";
import { type VersionForm, deviceState } from "./device-state.ts";

interface Cached {
  readonly devices: DeviceIndex;
  readonly desired: DeviceCache;
}

interface DeviceChanges {
  readonly revision: number;
  readonly versions: ResultRow[];
  readonly links: ResultRow[];
}

/** Needs `devices` as it was before the revision. A device with a new baseline is read when it is next needed. */
export async function advanceDevices(
  { devices, desired }: Cached,
  changes: readonly Change[],
  baselines: readonly Baseline[],
  { parseAll }: RowReader,
): Promise<void> {
  const closed = new Set(
    changes.flatMap((each) =>
      each.kind === "close" ? each.rows.map(({ from, to }) => `${each.edge} ${from} ${to}`) : [],
    ),
  );
  const isOpen = ({ relation, service, device, path }: ServiceLink): boolean =>
    !closed.has(`${edgeOf(relation)} ${service} ${itemId(device, path)}`);
  const replaced = new Set(baselines.map(({ device }) => device));
  for (const [device, rows] of changesByDevice(changes)) {
    const written = devices.revisions.get(device);
    const before = written === undefined ? undefined : desired.take({ device, revision: written });
    if ((written !== undefined && before === undefined) || replaced.has(device)) continue;
    const links = [...(before?.links.filter(isOpen) ?? []), ...(await parseAll<ServiceLink>(rows.links))];
    const state = deviceState({ before, links, versions: await parseAll<VersionForm>(rows.versions) });
    if (state !== undefined) desired.set({ device, revision: rows.revision }, state);
  }
}

/** Relies on the order of a write set: nodes come before their edges. */
function changesByDevice(changes: readonly Change[]): ReadonlyMap<string, DeviceChanges> {
  const devices = new Map<string, DeviceChanges>();
  const versions = new Map<unknown, ResultRow>();
  for (const change of changes) {
    if (change.kind === "update" && change.node === "DeviceRevision") {
      for (const { id, revision } of change.rows)
        devices.set(String(id), { revision: Number(revision), versions: [], links: [] });
    } else if (change.kind === "create" && change.node === "Version") {
      for (const row of change.rows) versions.set(row.id, row);
    } else if (change.kind === "connect" && change.edge === "deviceVersion") {
      for (const { from, to } of change.rows) devices.get(String(from))?.versions.push(versions.get(to) ?? {});
    } else if (change.kind === "connect" && (change.edge === "owns" || change.edge === "dependsOn")) {
      for (const row of change.rows) devices.get(String(row.device))?.links.push(row);
    }
  }
  return devices;
}
