/** The difference of a version from another one, or from the desired configuration. */
import type { RunningDiffQuery } from "../../../contract/api/running/requests.ts";
import type { RunningDiff } from "../../../contract/api/running/views.ts";
import type { StoredVersion } from "../../../graph/running/segment.ts";
import { subtreeRoots } from "../../../model/path.ts";
import { type SecretReading, sameFingerprint } from "../../../plan/device/device-memory.ts";
import type { DesiredDevice } from "../../../services/desired-state.ts";
import { readMemory } from "../devices/behaviour/stored-behaviour.ts";
import { desiredOf, treeOf } from "../history/desired-configuration.ts";
import type { RequestContext } from "../request-context.ts";
import { diffContents } from "./compare-contents.ts";
import type { DiffOptions } from "./content-diff.ts";
import type { Audience } from "./shown-tree.ts";
import { type WholeContent, wholeContent } from "./version-content.ts";
import { inContentOrder, withPresentRules } from "./version-tree.ts";
import { findRecorded, findVersion, versionView } from "./versions.ts";

export async function diffVersions(
  context: RequestContext,
  idOrName: string,
  query: RunningDiffQuery,
  audience: Audience = "person",
): Promise<RunningDiff> {
  const { store } = context;
  const device = await findRecorded(store, idOrName);
  const to = await findVersion(store, device, { version: query.to });
  const options = { as: query.as, audience };
  if (query.from === "desired") return diffFromDesired(context, to, options);
  const [from] =
    query.from === undefined
      ? await store.running.versions.versions(device.id, to.version - 1, to.version - 1)
      : [await findVersion(store, device, { version: query.from })];
  const before = from && (await wholeContent(context, from));
  const diff = await diffContents(context.read, before, await wholeContent(context, to), options);
  return { from: from && versionView(from), to: versionView(to), ...diff };
}

async function diffFromDesired(context: RequestContext, to: StoredVersion, options: DiffOptions): Promise<RunningDiff> {
  const revision = await context.store.currentRevision();
  const desired = await desiredOf(context, to.device, { revision });
  const goal = await desiredContent(context, desired);
  const running = await wholeContent(context, to);
  const desiredPaths = new Set([...desired.items.keys()].flatMap(subtreeRoots));
  const diff = await diffContents(context.read, goal, running, { ...options, desiredPaths });
  return { revision, to: versionView(to), ...diff };
}

/** As a version of a device that has exactly the desired configuration. */
async function desiredContent(context: RequestContext, desired: DesiredDevice): Promise<WholeContent> {
  const { device, moduleSet } = desired;
  const { secrets } = await readMemory(context.store, device);
  const stored = await treeOf(context, withEncodedSecrets(desired, secrets));
  return {
    tree: inContentOrder(await withPresentRules(context, device, stored)),
    moduleSet,
    profile: context.profileOf(await context.device(device)),
    hasGuessedOrder: false,
    deactivated: undefined,
    unmanaged: [],
    listed: [],
  };
}

/** A device that encodes a secret shows another fingerprint than the desired one. Tenure noted it after the write. */
function withEncodedSecrets(desired: DesiredDevice, readings: readonly SecretReading[]): DesiredDevice {
  const items = new Map(desired.items);
  for (const reading of readings) {
    const stored = items.get(reading.path);
    if (stored?.item.kind !== "leaf") continue;
    const { value } = stored.item;
    if (value.kind !== "sealed" || !sameFingerprint(value, reading.desired)) continue;
    items.set(reading.path, { ...stored, item: { ...stored.item, value: { ...value, ...reading.shown } } });
  }
  return { ...desired, items };
}
