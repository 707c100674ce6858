/** The difference of a version from another one, or from the desired configuration. */
import type { RunningDiffQuery, TextForm } from "../../contract/api/running/requests.ts";
import type { RunningDiff } from "../../contract/api/running/views.ts";
import type { StoredVersion } from "../../graph/running/segment.ts";
import { subtreeRoots } from "../../model/path.ts";
import { type SecretReading, sameFingerprint } from "../../plan/device/device-memory.ts";
import { unifiedDiff } from "../../plan/text/unified-diff.ts";
import type { DesiredDevice } from "../../services/desired-state.ts";
import { readMemory } from "../devices/behaviour/stored-behaviour.ts";
import { desiredOf, treeOf } from "../history/desired-configuration.ts";
import type { RequestContext } from "../request-context.ts";
import { type Audience, shownTree } from "./shown-tree.ts";
import { versionContent } from "./version-content.ts";
import { comparedText, omissionComments, treeText } from "./version-text.ts";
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
  if (query.from === "desired") return diffFromDesired(context, to, query.as, audience);
  const [from] =
    query.from === undefined
      ? await store.running.versions.versions(device.id, to.version - 1, to.version - 1)
      : [await findVersion(store, device, { version: query.from })];
  const textOf = async (version: StoredVersion): Promise<string> =>
    comparedText(await versionContent(context, version, audience), query.as);
  const before = from === undefined ? "" : await textOf(from);
  return { from: from && versionView(from), to: versionView(to), ...unifiedDiff(before, await textOf(to)) };
}

async function diffFromDesired(
  context: RequestContext,
  to: StoredVersion,
  as: TextForm,
  audience: Audience,
): Promise<RunningDiff> {
  const { store } = context;
  const revision = await store.currentRevision();
  const desired = await desiredOf(context, to.device, { revision });
  const { secrets } = await readMemory(store, to.device);
  const stored = await treeOf(context, withEncodedSecrets(desired, secrets));
  const profile = context.profileOf(await context.device(to.device));
  const goal = shownTree(inContentOrder(await withPresentRules(context, to.device, stored)), profile, audience);
  const running = await versionContent(context, to, audience);
  // A desired node that could not be read is not known to be absent.
  const desiredRoots = new Set([...desired.items.keys()].flatMap(subtreeRoots));
  const unread = [...running.omitted].filter(([path]) => desiredRoots.has(path) && !goal.hidden.includes(path));
  const after = treeText(running.tree, as).text + omissionComments(new Map(unread));
  return { revision, to: versionView(to), ...unifiedDiff(treeText(goal.tree, as).text, after) };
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
