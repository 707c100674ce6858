/**
 * Puts the changed documents, in memory, and keeps only those with which the put gives exactly the goal. A change that
 * is at fault gets its next outcome. One that has none left is dropped and named. The goal of a load needs every change,
 * so there the faults that remain with all of them are named instead.
 */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { pathsAndAncestors } from "../../../model/path.ts";
import {
  type DesiredDevice,
  type DeviceId,
  type DeviceWrites,
  type ServiceState,
  itemsAfter,
} from "../../desired-state.ts";
import type { DiscoveryTarget } from "../../discovery/trials.ts";
import { overridesOf } from "../../overrides/overrides.ts";
import { type ChangedNode, changedNodes } from "../../ownership/changed-nodes.ts";
import { waitingConditions } from "../../resources/conditions.ts";
import { reasonsIn } from "../../status.ts";
import { type DataMap, dataText, textMember } from "../data/document-data.ts";
import { shownPath } from "../public-text.ts";
import type { PullNote, PullSources, TrialPut } from "../pull-sources.ts";
import { type DocumentChange, type Proposed, isChange } from "./document-change.ts";
import { nearestServices } from "./nearest-services.ts";
import { overrideText } from "./override-text.ts";

export interface Verified {
  readonly changes: readonly DocumentChange[];
  readonly notes: readonly PullNote[];
}

interface Fault {
  /** Empty if no change can be blamed. */
  readonly services: readonly string[];
  /** The fault names none of them, so they may be innocent. */
  readonly isGuess?: boolean;
  readonly subject: string;
  readonly message: string;
}

interface Trial {
  readonly faults: readonly Fault[];
  /** The services of the directory as the put leaves them. */
  readonly services: readonly ServiceState[];
}

const EFFECTS: Readonly<Record<ChangedNode["op"], string>> = {
  create: "would have",
  replace: "would have another value at",
  move: "would have another order of",
  delete: "would lack",
};

export async function verifyChanges(proposed: readonly Proposed[], sources: PullSources): Promise<Verified> {
  const ranks = new Map(proposed.map(({ service }) => [service, 0]));
  const firstFaults = new Map<string, string>();
  const counts = new Map(proposed.map(({ service, outcomes }) => [service, outcomes.length]));
  const mayMoveOn = (service: string): boolean =>
    sources.before === undefined || (ranks.get(service) ?? 0) + 1 < (counts.get(service) ?? 0);
  for (;;) {
    const current = proposed.flatMap(({ outcomes, ...each }): DocumentChange | [] => {
      const outcome = outcomes[ranks.get(each.service) ?? 0];
      return outcome === undefined ? [] : { ...each, ...outcome };
    });
    const trial = await tryChanges(current, sources);
    if (trial.faults.every(({ services }) => services.length === 0)) {
      const dropped = new Map([...firstFaults].filter(([name]) => !current.some(({ service }) => service === name)));
      return { changes: current.filter(isChange), notes: notesOf(trial, dropped, sources) };
    }
    for (const { services, message } of trial.faults)
      for (const service of services) firstFaults.set(service, firstFaults.get(service) ?? message);
    const blamed = new Set(trial.faults.flatMap(({ services }) => services).filter(mayMoveOn));
    if (blamed.size === 0) return { changes: [], notes: refusalNotes(trial, sources) };
    for (const service of blamed) ranks.set(service, (ranks.get(service) ?? 0) + 1);
  }
}

function refusalNotes(trial: Trial, sources: PullSources): readonly PullNote[] {
  const isTraced = ({ services, isGuess }: Fault): boolean => services.length > 0 && isGuess !== true;
  const traced = trial.faults.filter(isTraced);
  const causes = new Map(traced.flatMap(({ services, message }) => services.map((name) => [name, message] as const)));
  return notesOf({ ...trial, faults: trial.faults.filter((each) => !isTraced(each)) }, causes, sources);
}

function documentsOf({ document, splits }: DocumentChange): readonly DataMap[] {
  return document === undefined ? splits : [document, ...splits];
}

async function tryChanges(current: readonly DocumentChange[], sources: PullSources): Promise<Trial> {
  const changes = current.filter(isChange);
  // By the name of each service that the put writes: the change that it belongs to.
  const owners = new Map(current.map(({ service }) => [service, service]));
  const texts = changes.flatMap((change) =>
    documentsOf(change).map((document) => {
      owners.set(textMember(document, "name"), change.service);
      return { name: textMember(document, "name"), text: dataText(document) };
    }),
  );
  const removed = changes.flatMap(({ service, document }) => (document === undefined ? service : []));
  const put = await sources.tryPut(texts, removed);
  if (put.kind === "error") return { faults: refusalFaults(put.diagnostics, changes, owners), services: [] };
  const services = servicesAfter(put.value, sources);
  const differing = await nodeFaults(put.value, owners, sources);
  const unmet = differing.length > 0 ? [] : statusFaults(put.value, services, current, owners, sources);
  return { faults: [...differing, ...unmet], services };
}

/** An error that names no document counts against all. */
function refusalFaults(
  errors: readonly Diagnostic[],
  changes: readonly DocumentChange[],
  owners: ReadonlyMap<string, string>,
): readonly Fault[] {
  const faults = errors.map(({ message, places }): Fault => {
    const named = places.flatMap((place) => (place.kind === "source" && owners.get(place.position.source)) || []);
    return { services: named, subject: "the put", message: `the put would be refused: ${message}` };
  });
  if (faults.some(({ services }) => services.length > 0)) return faults;
  return faults.map((each) => ({ ...each, services: changes.map(({ service }) => service), isGuess: true }));
}

function servicesAfter(
  { proposal: { body } }: TrialPut,
  { goal, before = goal }: PullSources,
): readonly ServiceState[] {
  const statuses = new Map(body.statuses.map(({ service, status }) => [service, status]));
  const writes = new Map(body.services.map((each) => [each.name, each]));
  return before.services.flatMap((service) => {
    const write = writes.get(service.name);
    const status = statuses.get(service.name) ?? (write ? { kind: "consistent" as const } : service.status);
    return write?.kind === "remove" ? [] : { ...service, status, revision: write ? -1 : service.revision };
  });
}

async function nodeFaults(
  { state, proposal }: TrialPut,
  owners: ReadonlyMap<string, string>,
  { goal, before, devices }: PullSources,
): Promise<readonly Fault[]> {
  const writes = new Map(proposal.body.devices.map((each) => [each.device, each]));
  const faults: Fault[] = [];
  for (const id of new Set([...writes.keys(), ...(before === undefined ? [] : devices)])) {
    const target = await goal.targetOf(id);
    const present = state.devices.get(id) ?? (await before?.targetOf(id))?.desired;
    if (target === undefined || present === undefined) continue;
    const links = [...present.links, ...(writes.get(id)?.putLinks ?? [])].filter(({ service }) => owners.has(service));
    const secrets = before === undefined ? undefined : secretHolders(target.desired);
    for (const { op, path } of differences(target, present, writes.get(id))) {
      const services = nearestServices(links, path).flatMap((name) => owners.get(name) ?? []);
      const advice = secrets?.has(path) === true ? ". A new secret needs a secretRef in its document" : "";
      const message = `after a put, ${target.device} ${EFFECTS[op]} ${shownPath(path)}${advice}`;
      faults.push({ services: [...new Set(services)], isGuess: true, subject: target.device, message });
    }
  }
  return faults;
}

/** The secrets, and the nodes above them. */
function secretHolders({ items }: DesiredDevice): ReadonlySet<string> {
  const secrets = [...items].filter(([, { item }]) => item.kind === "leaf" && item.value.kind === "sealed");
  return pathsAndAncestors(secrets.map(([path]) => path));
}

/** The changes from the goal to what the put leaves. */
function differences(
  { desired, schema }: DiscoveryTarget,
  present: DesiredDevice,
  writes: DeviceWrites | undefined,
): readonly ChangedNode[] {
  const after = itemsAfter(present, writes);
  const paths = new Set(after.map(({ path }) => path));
  const changed = after.filter((item) => desired.items.get(item.path)?.item !== item);
  return changedNodes(desired, schema, {
    device: desired.device,
    moduleSet: undefined,
    put: changed.map((item) => ({ item, setBy: { kind: "import" }, retained: false })),
    remove: [...desired.items.keys()].filter((path) => !paths.has(path)),
    putLinks: [],
    removeLinks: [],
  });
}

function statusFaults(
  { proposal: { body } }: TrialPut,
  services: readonly ServiceState[],
  current: readonly DocumentChange[],
  owners: ReadonlyMap<string, string>,
  sources: PullSources,
): readonly Fault[] {
  const partial = new Set(current.flatMap(({ service, isPartial }) => (isPartial === true ? service : [])));
  const known = new Set(services.map(({ name }) => name));
  const messages = [
    ...services.map((each) => [each.name, remainingOverrides(each, sources)] as const),
    ...body.statuses.map(
      ({ service, status }) =>
        [service, known.has(service) ? "" : reasonsIn(status).map(({ path }) => shownPath(path))[0]] as const,
    ),
    ...body.services.map(
      (each) => [each.name, each.kind === "put" ? waitingConditions(each)[0]?.message : ""] as const,
    ),
  ];
  return messages.flatMap(([name, message]) => {
    const service = owners.get(name);
    return !message || service === undefined || partial.has(service)
      ? []
      : { services: [service], subject: name, message };
  });
}

/** Empty if it has none on the pulled devices. A change that is not yet made counts only the overrides that it adds. */
function remainingOverrides(service: ServiceState, { devices, inventory, before }: PullSources): string {
  const overrides = overridesOf(service).filter(
    ({ device, revision }) => devices.includes(device) && (before === undefined || revision === 0),
  );
  const nameOf = (id: DeviceId): string => inventory.find((each) => each.id === id)?.name ?? id;
  return overrideText(overrides, nameOf);
}

function notesOf(trial: Trial, dropped: ReadonlyMap<string, string>, sources: PullSources): readonly PullNote[] {
  const messages = new Map(dropped);
  for (const service of trial.services) {
    const overrides = remainingOverrides(service, sources);
    const why = sources.frozen.get(service.name) ?? dropped.get(service.name);
    if (overrides !== "") messages.set(service.name, [...new Set([overrides, why ?? overrides])].join("; "));
  }
  return [
    ...[...messages].map(([name, message]): PullNote => ({ reason: "differs", subject: `service ${name}`, message })),
    ...trial.faults.map(({ subject, message }): PullNote => ({ reason: "differs", subject, message })),
  ];
}
