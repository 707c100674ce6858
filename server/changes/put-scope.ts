/** Chooses the instances of a put that must be compiled. The others are known to give the result that is stored. */
import serialize from "canonicalize";
import { LRUCache } from "lru-cache";
import type { ProposalDocument } from "../../contract/documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { listPathText } from "../../model/path.ts";
import type { PreparedInstance } from "../../services/compile/prepare-instances.ts";
import type { DefinitionWrite, DeviceId, ServiceState } from "../../services/desired-state.ts";
import type { InstanceDocument } from "../../services/documents/document-types.ts";
import { type SubmittedFiles, originFinder } from "../../services/documents/origins.ts";
import { type PresentInputs, outdatedReasons, presentInputs } from "../../services/inputs/outdated.ts";
import { isWrittenAs } from "../../services/inputs/record-inputs.ts";
import type { Proposal } from "../../services/ownership/propose.ts";
import type { Repairs } from "../../services/ownership/put-effect.ts";
import { POOL_PREFIX } from "../../services/pools/extent.ts";
import { waitingDevices } from "../../services/resources/conditions.ts";
import type { DesiredNow } from "../devices/current-desired.ts";
import { isMoved } from "../../services/instance-details.ts";

export interface ScopeRequest {
  readonly submission: SubmittedFiles;
  /** The instances before their selectors were expanded. */
  readonly written: readonly InstanceDocument[];
  readonly prepared: readonly PreparedInstance[];
  readonly pruned: readonly { readonly name: string }[];
  readonly records: readonly DeviceRecord[];
  /** The stored ones, then those that the put writes. */
  readonly definitions: readonly DefinitionWrite[];
  /** Undefined: every instance is put on all its targets. */
  readonly repairs: Repairs | undefined;
  /** Devices whose instances are all compiled. */
  readonly alsoOn: readonly DeviceId[];
}

/** An unchanged document may give another result on a device. */
interface Doubt {
  readonly service: string;
  readonly device: DeviceId;
  /** Names the versions of both. Absent if the result depends on something else. */
  readonly key?: string;
}

export interface PutScope {
  readonly compiled: readonly PreparedInstance[];
  /** The devices on which something is expected to change. */
  readonly devices: ReadonlySet<DeviceId>;
  /** The targets of every submitted instance. */
  readonly targets: ReadonlyMap<string, readonly DeviceId[]>;
  readonly doubts: readonly Doubt[];
}

type History = Pick<GraphStore, "currentRevision" | "newestRevision" | "moduleSets">;

/** An instance that shares a device with a changed one is compiled too, so that a conflict between them is found. */
export async function putScope(store: DesiredNow, history: History, request: ScopeRequest): Promise<PutScope> {
  const { prepared, records, repairs, alsoOn } = request;
  const current = await history.currentRevision();
  const inherited = getOrCreate(firstRevisions, history, () => current);
  const ids = new Map(records.map(({ name, id }) => [name, id]));
  const targets = new Map(
    prepared.map(({ instance }) => [instance.name, instance.targets.flatMap(({ name }) => ids.get(name) ?? [])]),
  );
  if (repairs === undefined)
    return { compiled: prepared, devices: new Set([...targets.values()].flat()), targets, doubts: [] };
  const services = new Map((await store.services()).map((service) => [service.name, service]));
  const isSame = documentComparison(request, services);
  const doubtOf = doubtFinder(store, history, inherited);
  const devices = new Set([...alsoOn, ...request.pruned.flatMap(({ name }) => services.get(name)?.targets ?? [])]);
  const chosen = new Set<string>();
  const doubts: Doubt[] = [];
  for (const each of prepared) {
    const { name } = each.instance;
    const stored = services.get(name);
    if (stored === undefined || !isSame(each, stored, targets.get(name) ?? [])) {
      chosen.add(name);
      for (const id of [...(targets.get(name) ?? []), ...(stored?.targets ?? [])]) devices.add(id);
      continue;
    }
    for (const id of [...(repairs.get(name) ?? []), ...waitingDevices(stored)]) devices.add(id);
    for (const id of stored.targets) {
      const doubt = await doubtOf(stored, id);
      if (doubt !== undefined) doubts.push(doubt);
    }
  }
  for (const { service } of doubts) chosen.add(service);
  const compiled = prepared.filter(
    ({ instance: { name } }) => chosen.has(name) || targets.get(name)?.some((id) => devices.has(id)),
  );
  return { compiled, devices, targets, doubts };
}

/** The devices that changed although no document did, if instances on them were not compiled. The put must be compiled again. */
export function missedDevices({ compiled, targets }: PutScope, { devices }: Proposal): readonly DeviceId[] {
  const names = new Set(compiled.map(({ instance }) => instance.name));
  const skipped = new Set([...targets].flatMap(([name, ids]) => (names.has(name) ? [] : ids)));
  return devices.filter((id) => skipped.has(id));
}

/** Remembers the instances that were compiled in vain, so that they are not compiled until their device changes again. */
export function settleDoubts(history: History, { doubts }: PutScope, { body, devices }: Proposal): void {
  const [put, planned] = [new Set(body.services.map(({ name }) => name)), new Set(devices)];
  for (const { service, device, key } of doubts)
    if (key !== undefined && !put.has(service) && !planned.has(device)) settledIn(history).set(key, true);
}

/** The revision at the first put of this process. Earlier instances may come from another release or other profiles. */
const firstRevisions = new WeakMap<History, number>();

const MAX_SETTLED = 100_000;
const settled = new WeakMap<History, LRUCache<string, true>>();

function settledIn(history: History): LRUCache<string, true> {
  return getOrCreate(settled, history, () => new LRUCache<string, true>({ max: MAX_SETTLED }));
}

/** Whether a consistent instance has the document and the inputs that it was last compiled from. */
function documentComparison(
  { submission, written, records, definitions }: ScopeRequest,
  services: ReadonlyMap<string, ServiceState>,
): (prepared: PreparedInstance, stored: ServiceState, targets: readonly DeviceId[]) => boolean {
  const documents = new Map(written.map((each) => [each.name, each]));
  const present = presentInputs(records, definitions);
  const originOf = originFinder(submission, services);
  return ({ instance, document }, stored, targets) =>
    stored.status.kind === "consistent" &&
    stored.definition.document === document &&
    stored.parameters === serialize(instance.parametersJson) &&
    stored.targets.join() === [...targets].sort().join() &&
    !isMoved(stored.details, originOf(instance)) &&
    isWrittenAs(documents.get(instance.name) ?? instance, stored.details) &&
    hasSameInputs(stored, present);
}

/** Its own definition is compared by the caller, because the document may pin an older version. A pool changes no held value. */
function hasSameInputs(service: ServiceState, present: PresentInputs): boolean {
  const used = (service.details?.documents ?? []).filter(({ name }) => !name.startsWith(POOL_PREFIX));
  return (
    used.every(({ name, document }) => present.definitions.get(name)?.document === document) &&
    outdatedReasons(service, present).every(({ kind }) => kind === "definition")
  );
}

function doubtFinder(
  store: DesiredNow,
  history: History,
  inherited: number,
): (service: ServiceState, device: DeviceId) => Promise<Doubt | undefined> {
  const read = async (id: DeviceId) => {
    const desired = await store.desiredDevice(id);
    return {
      items: desired?.items,
      links: grouped(desired?.links ?? [], ({ service }) => service),
      written: await history.newestRevision({ kind: "device", id }),
    };
  };
  const devices = new Map<DeviceId, Awaited<ReturnType<typeof read>>>();
  const modulesSince = new Map<DeviceId, number>();
  return async (service, id) => {
    const { name, revision, details } = service;
    const device = devices.get(id) ?? (await read(id));
    devices.set(id, device);
    const links = device.links.get(name) ?? [];
    // The value behind a secretRef may have changed.
    if (links.some(({ value }) => value?.kind === "sealed")) return { service: name, device: id };
    const doubt = { service: name, device: id, key: JSON.stringify([name, revision, id, device.written]) };
    if (settledIn(history).get(doubt.key) === true) return undefined;
    // Resources read the device's other configuration, which may also have changed while their plan was open.
    if (revision <= inherited || details?.resources !== undefined) return doubt;
    if (device.written <= revision) return undefined;
    const isNewer = (path: string): boolean => (device.items?.get(path)?.since ?? 0) > revision;
    if (links.some(({ path }) => isNewer(path) || isNewer(listPathText(path)))) return doubt;
    const since = modulesSince.get(id) ?? Math.max(...(await history.moduleSets(id)).map(({ from }) => from));
    modulesSince.set(id, since);
    return since > revision ? doubt : undefined;
  };
}

/** The submitted instances and targets that the proposal does not include. */
export function leftOut(
  { targets }: PutScope,
  { body, devices }: Proposal,
): Pick<ProposalDocument, "unchanged" | "skippedDevices"> {
  const [put, planned] = [new Set(body.services.map(({ name }) => name)), new Set(devices)];
  const unchanged = [...targets].flatMap(([name, ids]) => (put.has(name) ? [] : [ids]));
  const theirs = [...new Set(unchanged.flat())];
  const unread = theirs.filter((id) => !planned.has(id)).length;
  const skippedDevices = [...new Set([...targets.values()].flat())].filter((id) => !planned.has(id)).sort();
  return {
    ...(unchanged.length > 0 && { unchanged: { services: unchanged.length, devices: theirs.length, unread } }),
    ...(skippedDevices.length > 0 && { skippedDevices }),
  };
}
