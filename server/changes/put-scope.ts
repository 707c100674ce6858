/** Chooses the instances of a put that must be compiled. The others are known to give the result that is stored. */
import serialize from "canonicalize";
import type { ProposalDocument } from "../../contract/documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { grouped } from "../../model/grouped.ts";
import { listPathText } from "../../model/path.ts";
import type { PreparedInstance } from "../../services/compile/prepare-instances.ts";
import type { DefinitionWrite, DeviceId, ServiceState } from "../../services/desired-state.ts";
import type { InstanceDocument } from "../../services/documents/document-types.ts";
import { type SubmittedFiles, originFinder } from "../../services/documents/origins.ts";
import { type PresentInputs, outdatedReasons, presentInputs } from "../../services/inputs/outdated.ts";
import { isWrittenAs } from "../../services/inputs/record-inputs.ts";
import type { Proposal } from "../../services/ownership/propose.ts";
import type { Repairs } from "../../services/ownership/put-effect.ts";
import { waitingDevices } from "../../services/resources/conditions.ts";
import type { DesiredNow } from "../devices/current-desired.ts";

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
}

export interface PutScope {
  readonly compiled: readonly PreparedInstance[];
  /** The devices on which something may change. */
  readonly devices: ReadonlySet<DeviceId>;
  /** The targets of every submitted instance. */
  readonly targets: ReadonlyMap<string, readonly DeviceId[]>;
}

type History = Pick<GraphStore, "newestRevision" | "moduleSets">;

/** An instance that shares a device with one that may change is compiled too, so that a conflict between them is found. */
export async function putScope(store: DesiredNow, history: History, request: ScopeRequest): Promise<PutScope> {
  const { prepared, records, repairs } = request;
  const ids = new Map(records.map(({ name, id }) => [name, id]));
  const targets = new Map(
    prepared.map(({ instance }) => [instance.name, instance.targets.flatMap(({ name }) => ids.get(name) ?? [])]),
  );
  if (repairs === undefined) return { compiled: prepared, devices: new Set([...targets.values()].flat()), targets };
  const services = new Map((await store.services()).map((service) => [service.name, service]));
  const isSame = documentComparison(request, services);
  const mayDiffer = deviceComparison(store, history);
  const devices = new Set(request.pruned.flatMap(({ name }) => services.get(name)?.targets ?? []));
  const changed = new Set<string>();
  for (const each of prepared) {
    const { name } = each.instance;
    const stored = services.get(name);
    if (stored === undefined || !isSame(each, stored, targets.get(name) ?? [])) {
      changed.add(name);
      for (const id of [...(targets.get(name) ?? []), ...(stored?.targets ?? [])]) devices.add(id);
    } else
      for (const id of stored.targets)
        if (!devices.has(id) && (repairs.get(name)?.has(id) === true || (await mayDiffer(stored, id)))) devices.add(id);
  }
  const compiled = prepared.filter(
    ({ instance: { name } }) => changed.has(name) || targets.get(name)?.some((id) => devices.has(id)),
  );
  return { compiled, devices, targets };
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
    stored.details?.origin === originOf(instance) &&
    isWrittenAs(documents.get(instance.name) ?? instance, stored.details) &&
    hasSameInputs(stored, present);
}

/** Its own definition is compared by the caller, because the document may pin an older version. */
function hasSameInputs(service: ServiceState, present: PresentInputs): boolean {
  const used = service.details?.documents ?? [];
  return (
    used.every(({ name, document }) => present.definitions.get(name)?.document === document) &&
    outdatedReasons(service, present).every(({ kind }) => kind === "definition")
  );
}

/** Whether the same document may give another result on a device. */
function deviceComparison(
  store: DesiredNow,
  history: History,
): (service: ServiceState, device: DeviceId) => Promise<boolean> {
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
    if (links.some(({ value }) => value?.kind === "sealed") || waitingDevices(service).includes(id)) return true;
    if (device.written <= revision) return false;
    // Resources read the device's other configuration.
    if (details?.resources !== undefined) return true;
    const isNewer = (path: string): boolean => (device.items?.get(path)?.since ?? 0) > revision;
    if (links.some(({ path }) => isNewer(path) || isNewer(listPathText(path)))) return true;
    const since = modulesSince.get(id) ?? Math.max(...(await history.moduleSets(id)).map(({ from }) => from));
    modulesSince.set(id, since);
    return since > revision;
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
