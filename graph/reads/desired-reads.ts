import type {
  DefinitionState,
  DesiredDevice,
  DesiredState,
  ServiceLink,
  ServiceState,
} from "../../services/desired-state.ts";
import { baselineItems } from "../baseline/baseline-items.ts";
import { readColumns } from "../baseline/baseline.ts";
import { graphParts } from "../baseline/graph-nodes.ts";
import type { Catalog } from "../catalog/catalog.ts";
import { type DefinitionForm, type ServiceForm, conditionId } from "../apply/forms.ts";
import { type VersionForm, byServiceAndPath, deviceState } from "../catalog/device-state.ts";
import type { DeviceAddress } from "../catalog/device-at.ts";
import type { DeviceRecord } from "../journal/device-record.ts";
import * as statements from "../statements/reads.ts";
import { StoreError } from "../store-error.ts";
import { PAUSED, saysPaused } from "./condition-reads.ts";
import type { DeviceAtRevision, DeviceState } from "./device-cache.ts";
import type { Reader } from "./reader.ts";
import type { AtRevision, Timeline } from "./revision-reads.ts";

/** What is wanted: devices, their items, instances and links. Every read at a revision may fail with `pruned`. */
export interface DesiredReads {
  /** Managed and paused devices by name. */
  devices(): Promise<readonly DeviceRecord[]>;
  /** Those and the removed ones. */
  everyDevice(): Promise<readonly DeviceRecord[]>;
  /** By id (removed ones too), else by the name it has now. */
  device(idOrName: string): Promise<DeviceRecord | undefined>;
  /** Managed and paused devices at this address. */
  devicesAt(address: DeviceAddress): Promise<readonly DeviceRecord[]>;
  /** Undefined before the first import (at that revision): such a device has no goal. Error: `unknown-device`. */
  desiredDevice(device: string, at?: AtRevision): Promise<DesiredDevice | undefined>;
  /** The named part, or all, of one revision. Devices without an import and services that do not exist are left out. */
  desiredState(
    part: { readonly devices: readonly string[] | "all"; readonly services: readonly string[] | "all" },
    at?: AtRevision,
  ): Promise<DesiredState>;
  services(at?: AtRevision): Promise<readonly ServiceState[]>;
  service(name: string, at?: AtRevision): Promise<ServiceState | undefined>;
  /** By name, the newest revision that replaced or removed a version of the instance. Pruned ones are absent. */
  serviceEnds(at?: AtRevision): Promise<ReadonlyMap<string, number>>;
  /** What an instance owns and depends on, on all devices. */
  linksOf(service: string, at?: AtRevision): Promise<readonly ServiceLink[]>;
  definitions(at?: AtRevision): Promise<readonly DefinitionState[]>;
  /** Every document that was stored under the name and is not pruned, oldest first. */
  definitionHistory(name: string): Promise<readonly DefinitionState[]>;
}

/** Beyond this many instances, one query for all costs less than one for each. */
const MAX_SINGLE_READS = 100;

export function createDesiredReads(
  { rows, catalog, inOneGraph, parse, parseAll, forms, firstForm }: Reader,
  { lookAt }: Timeline,
): DesiredReads {
  const devices = async (): Promise<readonly DeviceRecord[]> => (await catalog()).devices.list("present");

  const deviceAt = (id: string, revision: number): Promise<DesiredDevice | undefined> =>
    inOneGraph((known) => deviceIn(known, id, revision));

  async function deviceIn(known: Catalog, id: string, revision: number): Promise<DesiredDevice | undefined> {
    const { devices: index, desired } = known;
    const record = index.withId(id);
    if (record === undefined) throw new StoreError("unknown-device", `there is no device ${id}`, { device: id });
    // A device is the same from the revision that wrote it last until it is written again.
    const written = index.revisions.get(id);
    if (written === undefined) return undefined;
    const state = await desired.get({ device: id, revision: Math.min(written, revision) }, (key) =>
      stateAt(known, key),
    );
    return (
      state && { device: id, name: record.name, moduleSet: state.moduleSet, items: state.items, links: state.links }
    );
  }

  async function linksInto({ device, revision }: DeviceAtRevision): Promise<readonly ServiceLink[]> {
    const owns = await forms<ServiceLink>(statements.OWNS_INTO_DEVICE, { device, revision });
    const depends = await forms<ServiceLink>(statements.DEPENDS_INTO_DEVICE, { device, revision });
    return [...owns, ...depends].sort(byServiceAndPath);
  }

  async function stateAt({ baselines }: Catalog, key: DeviceAtRevision): Promise<DeviceState | undefined> {
    const baseline = baselines.at(key.device, key.revision);
    const later = await rows(statements.VERSIONS_AT, { ...key, after: baseline?.revision ?? 0 });
    const items = await baselineItems(baseline === undefined ? [] : await readColumns(baseline, graphParts(rows)));
    return deviceState({
      before: { items },
      versions: await parseAll<VersionForm>(later),
      links: await linksInto(key),
    });
  }

  /** Most revisions change no service, so their answers are shared. An instance lists all its targets. */
  async function cachedAt<T>(
    table: "ServiceVersion" | "Definition",
    key: string,
    revision: number,
    read: () => Promise<T>,
  ): Promise<T> {
    const known = await catalog();
    return known.cached(table, `${Math.min(revision, known.servicesRevision)} ${key}`, read);
  }

  async function withPaused(name: string, form: ServiceForm): Promise<ServiceState> {
    const paused = (await catalog()).condition(conditionId({ kind: "service", name }, PAUSED));
    return { name, ...form, paused: paused !== undefined && saysPaused(paused) };
  }

  async function servicesAt(revision: number): Promise<readonly ServiceState[]> {
    const found = await cachedAt("ServiceVersion", "all", revision, async () =>
      Promise.all(
        (await rows(statements.SERVICES_AT, { revision })).map(
          async (row) => [String(row["service"]), await parse<ServiceForm>(row["form"])] as const,
        ),
      ),
    );
    return Promise.all(found.map(([name, form]) => withPaused(name, form)));
  }

  async function serviceAt(name: string, revision: number): Promise<ServiceState | undefined> {
    const form = await cachedAt("ServiceVersion", `service ${name}`, revision, () =>
      firstForm<ServiceForm>(statements.SERVICE_AT, { service: name, revision }),
    );
    return form && withPaused(name, form);
  }

  async function namedServices(
    names: readonly string[],
    revision: number,
  ): Promise<readonly (ServiceState | undefined)[]> {
    if (names.length <= MAX_SINGLE_READS) return Promise.all(names.map((name) => serviceAt(name, revision)));
    const all = new Map((await servicesAt(revision)).map((service) => [service.name, service]));
    return names.map((name) => all.get(name));
  }

  const definitionsAt = (revision: number): Promise<readonly DefinitionState[]> =>
    cachedAt("Definition", "all", revision, () => forms<DefinitionForm>(statements.DEFINITIONS_AT, { revision }));

  return {
    devices,
    everyDevice: async () => (await catalog()).devices.list("all"),
    devicesAt: async (address) => (await catalog()).devices.at(address),
    async device(idOrName) {
      const { devices: index } = await catalog();
      return index.withId(idOrName) ?? index.withName(idOrName);
    },
    desiredDevice: (id, at) => lookAt(at, (revision) => deviceAt(id, revision)),
    desiredState: (part, at) =>
      lookAt(at, async (revision) => {
        const ids = part.devices === "all" ? (await devices()).map((record) => record.id) : part.devices;
        const states = await (part.services === "all" ? servicesAt(revision) : namedServices(part.services, revision));
        // One at a time: a fleet's reads would queue in front of every other reader.
        const found: (DesiredDevice | undefined)[] = [];
        for (const id of ids) found.push(await deviceAt(id, revision));
        return {
          revision,
          devices: new Map(found.flatMap((one) => (one === undefined ? [] : [[one.device, one] as const]))),
          services: new Map(states.flatMap((state) => (state === undefined ? [] : [[state.name, state] as const]))),
          definitions: new Map((await definitionsAt(revision)).map((definition) => [definition.name, definition])),
        };
      }),
    services: (at) => lookAt(at, servicesAt),
    service: (name, at) => lookAt(at, (revision) => serviceAt(name, revision)),
    serviceEnds: (at) =>
      lookAt(at, async (revision) => {
        const found = await rows(statements.SERVICE_ENDS, { revision });
        return new Map(found.map((row) => [String(row["service"]), Number(row["revision"])]));
      }),
    linksOf: (name, at) =>
      lookAt(at, async (revision) => {
        const parameters = { service: name, revision };
        const owns = await forms<ServiceLink>(statements.OWNS_OF_SERVICE, parameters);
        const depends = await forms<ServiceLink>(statements.DEPENDS_OF_SERVICE, parameters);
        return [...owns, ...depends].sort(byServiceAndPath);
      }),
    definitions: (at) => lookAt(at, definitionsAt),
    definitionHistory: (name) =>
      lookAt(undefined, () => forms<DefinitionForm>(statements.DEFINITION_HISTORY, { name })),
  };
}
