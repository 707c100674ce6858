/** Revisions, and the versions of a data node or subtree. */
import type { HistoryLine, RevisionLine } from "../../../contract/api/history/views.ts";
import type { ItemVersion } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { Result } from "../../../model/diagnostic.ts";
import { getOrCreate, grouped } from "../../../model/grouped.ts";
import { compareNatural } from "../../../model/natural-order.ts";
import { formatInstancePath } from "../../../model/path.ts";
import type { Evidence } from "../../../services/desired-state.ts";
import { parseDevicePath } from "../../../services/edits/device-path.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { findDeviceAt } from "../../inventory/devices/find-device.ts";
import { revisionReason } from "../../base/stored/plan-subject.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { validPath } from "../../inventory/history/desired-configuration.ts";
import type { CacheContext } from "../../base/caches.ts";
import { revisionPeople } from "./revision-people.ts";
import { patternPath } from "../../../services/dialects/text-paths.ts";
import { lineEvidence, lineHistory } from "../../inventory/dialects/line-history.ts";
import { versionsBelow } from "./versions-below.ts";

type NodeLine = Exclude<HistoryLine, { readonly kind: "pruned" }>;
type Origin = Omit<NodeLine, "kind" | "from">;

export async function listRevisions(
  context: CacheContext,
  { limit, to }: { readonly limit: number; readonly to?: number | undefined },
): Promise<readonly RevisionLine[]> {
  const { store } = context;
  const names = await deviceNames(store);
  const revisions = await store.revisions({ limit, ...(to === undefined ? {} : { to }) });
  return Promise.all(
    revisions.map(async (view) => {
      const { revision, time, actor, cause, devices } = view;
      return {
        ...{ revision, time, actor, cause, devices: devices.map((id) => names.get(id) ?? id).sort(compareText) },
        why: await revisionReason(context, cause),
        ...(await revisionPeople(context, view)),
      };
    }),
  );
}

export async function nodeHistory(
  context: RequestContext,
  device: string,
  path: string,
): Promise<readonly HistoryLine[]> {
  const { store } = context;
  const { id } = await findDeviceAt(store, device, Number.MAX_SAFE_INTEGER);
  const { text, versions } = await versionsOf(context, id, path);
  const evidence = await lineEvidence(context, id, text);
  return Promise.all(
    versions.map(async (version) =>
      version.kind === "pruned" ? version : nodeLine(version, await originOf(context, version.from), evidence),
    ),
  );
}

/** Newest first, and by path within a revision. */
export async function subtreeHistory(
  context: RequestContext,
  device: string,
  path: string,
): Promise<readonly HistoryLine[]> {
  const { id } = await findDeviceAt(context.store, device, Number.MAX_SAFE_INTEGER);
  const { text, versions, meanings } = await versionsOf(context, id, path);
  const nodes = [{ path: undefined, versions }, ...(await versionsBelow(context, id, meanings))];
  const ownEvidence = await lineEvidence(context, id, text);
  const evidenceAt = grouped(await context.store.evidence(id), (each) => each.path);
  const origins = new Map<number, Promise<Origin>>();
  const lines: NodeLine[] = [];
  for (const node of nodes)
    for (const version of node.versions) {
      if (version.kind === "pruned") continue;
      const origin = await getOrCreate(origins, version.from, () => originOf(context, version.from));
      const evidence = node.path === undefined ? ownEvidence : (evidenceAt.get(node.path) ?? []);
      lines.push({ path: node.path, ...nodeLine(version, origin, evidence) });
    }
  lines.sort((a, b) => b.from - a.from || compareNatural(a.path ?? "", b.path ?? ""));
  return [...lines, ...versions.filter((each) => each.kind === "pruned")];
}

/**
 * Parses the path with each module set that the device has had, so that a node keeps its history after its module is
 * removed. Error 400 if none of them has the path and nothing is stored under it.
 */
async function versionsOf(
  context: RequestContext,
  device: string,
  path: string,
): Promise<{ readonly text: string; readonly versions: readonly ItemVersion[]; readonly meanings: readonly string[] }> {
  const { store, schemas } = context;
  const desired = await store.desiredDevice(device);
  const texts = new Set<string>();
  let refused: Result<never> | undefined;
  for (const { moduleSet } of await store.moduleSets(device)) {
    const schema = await schemas.get(moduleSet);
    const parsed = parseDevicePath(schema, desired, path);
    if (parsed.kind === "ok") texts.add(patternPath(schema, formatInstancePath(parsed.value.path)));
    else refused ??= parsed;
  }
  const isUnparsed = texts.size === 0;
  texts.add(path);
  const meanings = [...texts];
  let pruned: readonly ItemVersion[] = [];
  for (const text of texts) {
    const versions = await (desired ? lineHistory(context, desired, text) : store.history(device, text));
    if (versions.some(({ kind }) => kind !== "pruned")) return { text, versions, meanings };
    if (!isUnparsed) pruned = versions;
  }
  return isUnparsed && refused !== undefined ? validPath(refused) : { text: path, versions: pruned, meanings };
}

async function originOf(context: CacheContext, number: number): Promise<Origin> {
  const revision = await context.store.revision(number);
  const { time, actor, cause } = revision ?? {};
  return {
    time,
    actor,
    cause,
    why: await revisionReason(context, cause),
    ...(await revisionPeople(context, revision)),
  };
}

function nodeLine(
  version: Exclude<ItemVersion, { readonly kind: "pruned" }>,
  origin: Origin,
  evidence: Awaited<ReturnType<GraphStore["evidence"]>>,
): NodeLine {
  const { kind, from, until } = version;
  const present = kind === "present" ? version : undefined;
  const seen = evidence.find((each) => each.revision === from);
  return {
    kind,
    from,
    until,
    item: present?.item,
    setBy: present?.setBy,
    ...origin,
    evidence: seen && evidenceOf(seen),
  };
}

function evidenceOf({ kind, expected, found, observation, services }: Evidence) {
  return { kind, expected, found, observation, services };
}
