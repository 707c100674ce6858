/** Discovers the service documents of one device. Reads desired state and writes nothing. */
import type { DiscoveryQuery } from "../../../contract/api/services/requests.ts";
import type { DeviceDiscovery } from "../../../contract/api/services/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { appendTo, grouped } from "../../../model/grouped.ts";
import { withExemptions } from "../../../model/validation/policy.ts";
import { isReadOnlyCli } from "../../../plan/cli/read-only.ts";
import { KINDS } from "../../../resources/families.ts";
import type { Bridge } from "../../../resources/family.ts";
import type { BridgeIds } from "../../../resources/mapping/mapping.ts";
import { bridgesOf, commonIds } from "../../../services/discovery/bridge-ids.ts";
import { notInvertible } from "../../../services/discovery/definition/definition-candidates.ts";
import { type DiscoveryOptions, discoverDevice, knownKinds } from "../../../services/discovery/discover-device.ts";
import { OtherServices } from "../../../services/discovery/other-services.ts";
import type { PresentService } from "../../../services/discovery/owners.ts";
import type { StatedShareOptions } from "../../../services/discovery/stated-share.ts";
import { StoredDocuments } from "../../../services/discovery/stored-documents.ts";
import { type ValueSurvey, surveyValues } from "../../../services/discovery/survey.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { DiscoveryTarget } from "../../../services/discovery/trials.ts";
import type { DefinitionDocument, ProviderConfig } from "../../../services/documents/document-types.ts";
import { definitionReader } from "../changes/put-definitions.ts";
import { providerConfigs as storedProviderConfigs } from "../changes/provider-configs.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import { findDevice } from "../../inventory/devices/find-device.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { badRequest, conflict } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { getDefinition, storedDefinition } from "./definitions.ts";
import { breathe } from "../../../runtime/in-turns.ts";

/** What the requests for all devices of a fleet share. */
interface Snapshot {
  readonly revision: number;
  /** By device id. */
  readonly services: ReadonlyMap<string, readonly PresentService[]>;
  readonly others: OtherServices;
  readonly stored: StoredDocuments;
  readonly providerConfigs: ReadonlyMap<string, ProviderConfig>;
  /** Those that were asked for. */
  readonly definitions: Map<string, DefinitionDocument>;
  /** By profile. */
  readonly bridgeIds: Map<string | undefined, BridgeIds>;
}

const snapshots = new WeakMap<GraphStore, Snapshot>();

/** Throws the errors that `deviceDiscovery` would give for any device. */
export async function checkDiscoveryQuery(store: GraphStore, query: DiscoveryQuery): Promise<void> {
  await soughtBy(query, store, await currentSnapshot(store));
}

async function soughtBy(
  query: DiscoveryQuery,
  store: GraphStore,
  snapshot: Snapshot,
): Promise<Pick<DiscoveryOptions, "kinds" | "definition">> {
  const kinds = knownKinds(query.kinds, badRequest);
  if (query.definition === undefined) return { kinds };
  if (kinds !== undefined) throw badRequest("give either kinds or a definition");
  return { definition: await invertible(store, snapshot, query.definition) };
}

export async function deviceDiscovery(
  context: ServerContext,
  device: string,
  query: DiscoveryQuery,
  onStep?: DiscoveryOptions["onStep"],
): Promise<DeviceDiscovery> {
  const { store } = context;
  const record = await findDevice(store, device);
  const snapshot = await currentSnapshot(store);
  const sought = await soughtBy(query, store, snapshot);
  const target = await targetOf(context, record, snapshot);
  const reply = { device: record.name, revision: snapshot.revision };
  if (target === undefined) {
    const message = "not imported yet. Run: tenure import DEVICE";
    return { ...reply, proved: [], skipped: [{ kind: "", name: "", reason: "not-imported", message }] };
  }
  const fleetBridges = (): Promise<BridgeIds> => bridgesOfFleet(context, snapshot, record.chosenProfile);
  const { others, stored, providerConfigs } = snapshot;
  const options = { ...sought, providerConfigs, fleetBridges, others, stored, breathe, onStep };
  return { ...reply, ...(await discoverDevice(target, options)) };
}

export interface OriginSurvey {
  readonly survey: ValueSurvey;
  readonly options: StatedShareOptions;
}

/** The arguments of `statedShare` for a device, by its id. Undefined if it is not imported. */
export async function originSurvey(
  context: ServerContext,
  device: string,
  origin: string,
): Promise<OriginSurvey | undefined> {
  const snapshot = await currentSnapshot(context.store);
  const target = await targetOf(context, await context.device(device), snapshot);
  const { stored, providerConfigs } = snapshot;
  return target && { survey: surveyValues(target), options: { origin, stored, providerConfigs, breathe } };
}

/** Finds the devices by id, as they are at the present revision. Undefined for one that is not imported. */
export async function discoveryTargets(
  context: ServerContext,
): Promise<(id: string) => Promise<DiscoveryTarget | undefined>> {
  const snapshot = await currentSnapshot(context.store);
  return async (id) => targetOf(context, await context.device(id), snapshot);
}

async function currentSnapshot(store: GraphStore): Promise<Snapshot> {
  const revision = await store.currentRevision();
  const last = snapshots.get(store);
  const snapshot = last?.revision === revision ? last : await readSnapshot(store, revision);
  snapshots.set(store, snapshot);
  return snapshot;
}

async function targetOf(
  context: ServerContext,
  record: DeviceRecord,
  { revision, services }: Snapshot,
): Promise<DiscoveryTarget | undefined> {
  const { store } = context;
  const desired = await store.desiredDevice(record.id, { revision });
  if (desired === undefined) return undefined;
  const profile = context.profileOf(record);
  return {
    id: record.id,
    device: record.name,
    metadata: record,
    schema: await context.schemaOf(desired.moduleSet),
    desired,
    services: services.get(record.id) ?? [],
    isSecret: (node) => context.isSecret(record, node),
    acceptsLiteral: () => true,
    readRules: profile,
    quirks: profile.quirks,
    isReadOnly: isReadOnlyCli(profile),
    policy: withExemptions(context.validationPolicy, profile.quirks.exemptions),
    unmanaged: (await deviceScope(store, record.id))?.unmanaged.map(({ path }) => path),
  };
}

/** Reads all devices of the profile, so that a bridge gets the same ID whichever of them are searched. */
async function bridgesOfFleet(
  context: ServerContext,
  { revision, services, bridgeIds }: Snapshot,
  profile: string | undefined,
): Promise<BridgeIds> {
  const known = bridgeIds.get(profile);
  if (known !== undefined) return known;
  const { store } = context;
  const bridges: (readonly Bridge[])[] = [];
  for (const record of (await store.devices()).filter(({ chosenProfile }) => chosenProfile === profile)) {
    await breathe();
    const desired = await store.desiredDevice(record.id, { revision });
    if (desired === undefined) continue;
    const schema = await context.schemaOf(desired.moduleSet);
    const readRules = context.profileOf(record);
    bridges.push(bridgesOf({ schema, readRules, desired, services: services.get(record.id) ?? [] }));
  }
  const ids = commonIds(bridges.flat());
  bridgeIds.set(profile, ids);
  return ids;
}

async function invertible(
  store: GraphStore,
  { revision, definitions }: Snapshot,
  name: string,
): Promise<DefinitionDocument> {
  const known = definitions.get(name);
  if (known !== undefined) return known;
  const { document } = await getDefinition(store, name, { revision });
  const definition = storedDefinition(await store.documents.getText(document), name);
  const why = notInvertible(definition);
  if (why !== undefined)
    throw conflict(
      "not-invertible",
      `cannot discover instances of ${name}: ${why}`,
      "write the instances yourself and check them with tenure service put --adopt",
    );
  definitions.set(name, definition);
  return definition;
}

async function readSnapshot(store: GraphStore, revision: number): Promise<Snapshot> {
  const services = new Map<string, PresentService[]>();
  const all = await store.services({ revision });
  for (const { name, definition, targets, details } of all) {
    const byDevice = grouped(details?.resources ?? [], ({ device }) => device);
    for (const device of targets) {
      const resources = byDevice.get(device)?.flatMap((each) => each.resources) ?? [];
      appendTo(services, device, { name, resources, isResource: KINDS.has(definition.name) });
    }
  }
  const configs = await storedProviderConfigs(await desiredNow(store));
  const others = new OtherServices(all, definitionReader(store));
  const stored = new StoredDocuments(all, (document) => store.documents.getText(document));
  return { revision, services, others, stored, providerConfigs: configs, definitions: new Map(), bridgeIds: new Map() };
}
