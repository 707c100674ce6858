/**
 * Turns an edit of ports into a put of their Interface documents. Reads only through `PortSources`, and writes nothing.
 *
 * 1. Each port gets a document of its own (`own-documents.ts`), in which only the edited fields change.
 * 2. The proposal must give each port what was asked for, and change no other (`verify-edit.ts`).
 * 3. A put asks only for the difference between two documents. So it misses a description that the document never stated,
 *    and a return to the value that an override replaced. Such a port is put as if it had first been adopted as it is.
 */
import { type Result, allOk, failure, mapOk, ok } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { pathsAndAncestors } from "../../model/path.ts";
import type { InterfaceSpec } from "../../resources/kinds/interface.ts";
import type { ServiceState } from "../desired-state.ts";
import type { ProofOptions } from "../discovery/trials.ts";
import { overridesOf } from "../overrides/overrides.ts";
import type { Change } from "../ownership/change.ts";
import { type DataMap, dataText, isMap, member, textMember, writtenData } from "../pull/data/document-data.ts";
import type { NamedText } from "../pull/pull-sources.ts";
import type { CompiledPut } from "../put/compile-changes.ts";
import { type ProposedPut, proposePut } from "../put/put.ts";
import { onOneDevice } from "./on-one-device.ts";
import { firstDocument, ownDocuments } from "./own-documents.ts";
import { type PortChanges, differingFields, isPortField, portRefusal, wantedSpec } from "./port-changes.ts";
import { withChangedFields, withPresentFields } from "./port-document.ts";
import { documentOwner, editObstacle, portOwners } from "./port-owners.ts";
import { type PortDevice, desiredSource, readPorts } from "./read-ports.ts";
import { type Fault, changedDevices, editFaults } from "./verify-edit.ts";

export interface PortEdit {
  readonly ports: readonly string[];
  readonly changes: PortChanges;
}

export interface PortPut {
  readonly files: readonly NamedText[];
  /** The services to repair. */
  readonly repair: readonly string[];
  /** By name, each new service with the one that it is split from. */
  readonly added: ReadonlyMap<string, string | undefined>;
}

export interface PortSources extends PortDevice, Pick<ProofOptions, "breathe"> {
  /** All stored services. */
  readonly services: ReadonlyMap<string, ServiceState>;
  readonly storedText: (service: ServiceState) => Promise<string>;
  /** Why a put of the service would bring a change that is still to be applied, such as a new variable. */
  readonly outdated: (service: ServiceState) => string | undefined;
  /** The services whose nodes are known to have drifted on the device. */
  readonly drifted: () => Promise<ReadonlySet<string>>;
  readonly compile: (put: PortPut) => Promise<Result<CompiledPut>>;
}

interface EditedPort {
  readonly name: string;
  readonly present: InterfaceSpec;
  readonly wanted: InterfaceSpec;
  readonly owner: ServiceState | undefined;
}

interface StatedPort extends EditedPort {
  /** It states only this port, and is not edited yet. */
  readonly document: DataMap;
  readonly isRepaired?: boolean;
}

interface Documents {
  readonly ports: readonly StatedPort[];
  /** The documents that ports have left. */
  readonly rests: readonly DataMap[];
}

export async function editPorts(edit: PortEdit, sources: PortSources): Promise<Result<ProposedPut>> {
  const ports = editedPorts(edit, sources);
  if (ports.kind === "error") return ports;
  const documents = await documentsFor(ports.value, sources);
  if (documents.kind === "error") return documents;
  const wanted = new Map(ports.value.map((each) => [each.name, each.wanted]));
  const plain = await proposed(await compile(putOf(documents.value, editedDocument), sources));
  if (plain.kind === "error") return plain;
  const faults = await editFaults(plain.value, wanted, sources);
  if (faults.length === 0) return plain;
  if (faults.some(({ port }) => port === undefined)) return refusalFor(faults);

  const adopted = await putAsAdopted(documents.value, new Set(faults.map(({ port }) => port)), sources);
  if (adopted === undefined) return refusalFor(faults);
  if (adopted.kind === "error") return adopted;
  const remaining = await editFaults(adopted.value, wanted, sources);
  return remaining.length === 0 ? adopted : refusalFor(remaining);
}

/** Without the ports that already have the values. */
function editedPorts({ ports: names, changes }: PortEdit, sources: PortSources): Result<readonly EditedPort[]> {
  const { target, services } = sources;
  const all = readPorts(desiredSource(sources));
  const owners = portOwners(all, target);
  const byName = new Map(all.map((port) => [port.name, port]));
  const results = [...new Set(names)].map((name): Result<EditedPort> => {
    const port = byName.get(name);
    if (port === undefined) return portRefusal(`${target.device} has no port ${name}`);
    const obstacle = editObstacle(port, owners.get(name) ?? []);
    if (obstacle !== undefined || port.spec === undefined) return portRefusal(`cannot edit ${name}: ${obstacle ?? ""}`);
    const wanted = wantedSpec(port, port.spec, changes);
    if (wanted.kind === "error") return wanted;
    const owner = services.get(documentOwner(owners.get(name) ?? []) ?? "");
    return ok({ name, present: port.spec, wanted: wanted.value, owner });
  });
  const edited = allOk(results);
  if (edited.kind === "error") return edited;
  const changed = edited.value.filter(({ present, wanted }) => differingFields(present, wanted).length > 0);
  return changed.length > 0 ? ok(changed) : portRefusal("nothing to change: desired state has these values already");
}

async function documentsFor(edited: readonly EditedPort[], sources: PortSources): Promise<Result<Documents>> {
  const split = { ...sources, taken: new Set(sources.services.keys()) };
  const ports: StatedPort[] = [];
  const rests: DataMap[] = [];
  for (const group of grouped(edited, ({ owner }) => owner?.name ?? "").values()) {
    await sources.breathe();
    const owner = group[0]?.owner;
    if (owner === undefined) {
      ports.push(...group.map((each) => ({ ...each, document: firstDocument(each.name, split) })));
      continue;
    }
    const reason = sources.outdated(owner);
    if (reason !== undefined) return portRefusal(`service ${owner.name} is outdated: ${reason}`, "refresh it first");
    const names = group.map(({ name }) => name);
    const own = await ownDocuments(writtenData(await sources.storedText(owner)), names, split);
    if (own.kind === "error") return own;
    ports.push(...group.map((each) => ({ ...each, document: own.value.documents.get(each.name) ?? {} })));
    if (own.value.rest !== undefined) rests.push(own.value.rest);
  }
  return ok({ ports, rests });
}

function editedDocument({ document, present, wanted }: StatedPort): DataMap {
  return withChangedFields(document, present, wanted);
}

function serviceOf({ document }: StatedPort): string {
  return textMember(document, "name");
}

function putOf({ ports, rests }: Documents, documentOf: (port: StatedPort) => DataMap): PortPut {
  const documents = [...rests, ...ports.map(documentOf)];
  const added = ports.filter((each) => serviceOf(each) !== each.owner?.name);
  return {
    files: documents.map((each) => ({ name: `service ${textMember(each, "name")}`, text: dataText(each) })),
    repair: ports.filter(({ isRepaired }) => isRepaired).map(serviceOf),
    added: new Map(added.map((each) => [serviceOf(each), each.owner?.name])),
  };
}

async function compile(put: PortPut, sources: PortSources): Promise<Result<CompiledPut>> {
  return mapOk(await sources.compile(put), (compiled) => onOneDevice(compiled, sources.target.id));
}

function proposed(compiled: Result<CompiledPut>): Promise<Result<ProposedPut>> {
  return compiled.kind === "ok" ? proposePut(compiled.value) : Promise.resolve(compiled);
}

/** Undefined if the ports cannot be adopted without a change. */
async function putAsAdopted(
  { ports: all, rests }: Documents,
  missed: ReadonlySet<string | undefined>,
  sources: PortSources,
): Promise<Result<ProposedPut> | undefined> {
  const ports = all.map((each) => (missed.has(each.name) ? asAdopted(each, sources.target.id) : each));
  const repaired = ports.filter(({ isRepaired }) => isRepaired);
  const drifted = repaired.length === 0 ? undefined : await sources.drifted();
  const blocked = repaired.find(({ owner }) => drifted?.has(owner?.name ?? ""));
  if (blocked !== undefined)
    return portRefusal(
      `${blocked.name} has drifted, and this edit would undo that`,
      "enforce or accept the drift first",
    );
  const adoption = await proposed(
    await compile(
      putOf({ ports, rests }, ({ document }) => document),
      sources,
    ),
  );
  if (adoption.kind === "error" || (await changedDevices(adoption.value)).length > 0)
    return repaired[0] && overrideRefusal(repaired[0]);
  const compiled = await compile(putOf({ ports, rests }, editedDocument), sources);
  if (compiled.kind === "error") return compiled;
  const changes = compiled.value.changes.map((each) => withReleased(each, adoption.value.compiled, sources));
  return proposePut({ ...compiled.value, changes });
}

/** Only a repair writes a value that was overridden. The document then takes over all other overrides, so that they stay. */
function asAdopted(port: StatedPort, device: string): StatedPort {
  const { document, present, wanted, owner } = port;
  const isRepaired = owner !== undefined && overridesOf(owner).some((each) => each.device === device);
  const spec = member(document, "spec");
  const stated = isRepaired && isMap(spec) ? Object.keys(spec).filter(isPortField) : [];
  const fields = [...stated, ...differingFields(present, wanted)];
  return { ...port, isRepaired, document: withPresentFields(document, present, fields) };
}

/** Also deletes the nodes without an owner that the service would own after the adoption, and no longer states. */
function withReleased(change: Change, adoption: CompiledPut, { target: { id, desired } }: PortSources): Change {
  const [edit, ...others] = (change.kind === "put" && change.edits?.get(id)) || [];
  if (change.kind === "remove" || edit === undefined) return change;
  const stated = pathsAndAncestors((change.yields.get(id) ?? []).map(({ text }) => text));
  const owned = new Set(desired.links.flatMap(({ relation, path }) => (relation === "owns" ? path : [])));
  const adopted = adoption.outputs.find(({ name }) => name === change.name)?.yields.get(id) ?? [];
  const released = adopted
    .filter(({ relation, absent, implied, once }) => relation === "owns" && !absent && !implied && !once)
    .filter(({ value, scope, onRemove }) => onRemove !== "keep" && (value !== undefined || scope === "subtree"))
    .map(({ text }) => text)
    .filter((path) => desired.items.has(path) && !stated.has(path) && !owned.has(path));
  const edits = [{ ...edit, drops: [...edit.drops, ...released] }, ...others];
  return { ...change, edits: new Map(change.edits).set(id, edits) };
}

function overrideRefusal({ name }: StatedPort): Result<never> {
  const message = `other settings of ${name} are overridden too, and this edit would undo that`;
  return portRefusal(message, "propose the change as configuration lines");
}

function refusalFor(faults: readonly Fault[]): Result<never> {
  const refusals = faults.map(({ message }) => portRefusal(message));
  return failure(refusals.flatMap((each) => (each.kind === "error" ? each.diagnostics : [])));
}
