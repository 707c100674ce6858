import type { ServiceDetail, ServiceView } from "../../../contract/api/services/views.ts";
import { type ServiceState, type ServiceStatus, earlierValueOf, removalOf } from "../../../services/desired-state.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import { conditionLine } from "../../base/conditions.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import { notFound } from "../../base/request-error.ts";
import { isSelector } from "../../../model/device-selector.ts";
import { outdatedServices, writtenTargets } from "./lifecycle/outdated-services.ts";
import { linkMarks } from "../../../services/exclusive/link-marks.ts";
import { originOfService } from "../../../services/documents/origins.ts";
import { isResource } from "../../../services/inputs/stored-text.ts";
import { fileOf } from "../../../services/instance-details.ts";
import { isRepairable } from "../../../services/overrides/overrides.ts";
import { overrideViews } from "./overrides/override-views.ts";
import type { CacheContext } from "../../base/caches.ts";
import { redactedParameters, shownParameters } from "./hidden-parameters.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { serviceObjects } from "./service-objects.ts";

export async function findService(store: GraphStore, name: string, at?: { revision: number }): Promise<ServiceState> {
  const service = await store.service(name, at);
  if (service !== undefined) return service;
  throw unknownService(name);
}

/** Without names: all. */
export async function findServices(
  store: Pick<GraphStore, "services">,
  names: readonly string[] | undefined,
): Promise<readonly ServiceState[]> {
  const services = await store.services();
  if (names === undefined) return services;
  const missing = new Set(names);
  const found = services.filter(({ name }) => missing.delete(name));
  if (missing.size > 0) throw unknownService([...missing].join(", "));
  return found;
}

function unknownService(name: string): Error {
  return notFound("unknown-service", `there is no service ${name}`, "tenure service list");
}

export async function listServices(context: CacheContext, query: RevisionQuery): Promise<readonly ServiceView[]> {
  const { store } = context;
  const revision = await revisionOf(store, query);
  const names = await deviceNames(store);
  const isCurrent = revision === (await store.currentRevision());
  const services = await store.services({ revision });
  const outdated = await outdatedServices(context, isCurrent ? services : []);
  return services.map((service) => ({
    ...serviceView(service, names, isCurrent),
    outdated: outdated.get(service.name),
  }));
}

/** They tell how a service's file can follow its overrides. */
interface Remedies {
  readonly editsOf: (service: ServiceState) => Promise<ServiceDetail["fileEdits"]>;
  readonly origins: () => Promise<readonly string[]>;
}

export async function getService(
  context: ServerContext,
  name: string,
  query: RevisionQuery & { readonly mayExport?: boolean },
  remedies?: Remedies,
): Promise<ServiceDetail> {
  const { store } = context;
  const revision = await revisionOf(store, query);
  const service = await findService(store, name, { revision });
  const names = await deviceNames(store);
  const links = await store.linksOf(name, { revision });
  const isCurrent = revision === (await store.currentRevision());
  const view = serviceView(service, names, isCurrent);
  const inputs = service.details?.inputs;
  const { overrides } = await overrideViews(store, [service], names);
  const fileEdits = isCurrent ? await remedies?.editsOf(service) : undefined;
  const isPullable = isCurrent && overrides.length > 0 && (isResource(service) || fileEdits !== undefined);
  return {
    ...view,
    conditions: isCurrent ? await serviceConditions(store, view) : [],
    outdated: (await outdatedServices(context, isCurrent ? [service] : [])).get(name),
    selectors: (await writtenTargets(context, service))?.filter(isSelector),
    pinned: inputs && inputs.pinned === true,
    inputsRecorded: inputs !== undefined,
    origin: service.details?.origin,
    ...fileOf(service),
    ...(overrides.length > 0 && { overrides }),
    ...(isCurrent && isRepairable(service, links) && { repairable: true }),
    fileEdits,
    pullOrigin: isPullable ? originOfService(service, (await remedies?.origins()) ?? []) : undefined,
    parameters: (await shownParameters(await redactedParameters(context, query.mayExport), service)).parameters,
    allocations: service.details?.allocations ?? [],
    objects: serviceObjects(service, links, names),
    links: links
      .map((link) => {
        const { device, path, relation, value, scope, insert, chain } = link;
        const marks = { onRemove: removalOf(link, service.details), ...linkMarks(link) };
        const restores = service.details?.inputs?.onRemove === "restore" ? earlierValueOf(link) : undefined;
        return { device: names.get(device) ?? device, path, relation, value, scope, restores, ...marks, insert, chain };
      })
      .sort((a, b) => compareText(a.device, b.device) || compareText(a.path, b.path)),
  };
}

async function serviceConditions(
  store: GraphStore,
  { name, waiting = [], revision }: ServiceView,
): Promise<ServiceDetail["conditions"]> {
  const stored = (await store.conditions({ kind: "service", name })).map(conditionLine);
  if (waiting.length === 0) return stored;
  const time = (await store.revision(revision))?.time ?? "";
  const preconditions = waiting.map((each) => {
    const message = `${each.source}, ${each.path}: on ${each.device}: ${each.message}`;
    return { ...each, message, revision, describes: "current" as const, time };
  });
  return [...stored, ...preconditions];
}

/** Replaces device ids with names. */
export function statusView(status: ServiceStatus, names: ReadonlyMap<string, string>): ServiceStatus {
  if (status.kind === "consistent") return status;
  const because = status.because.map((each) => ({ ...each, device: names.get(each.device) ?? each.device }));
  return { ...status, because };
}

/** Pauses have no history, so an earlier revision is shown without. */
export function serviceView(
  service: ServiceState,
  names: ReadonlyMap<string, string>,
  isCurrent: boolean,
): ServiceView {
  return {
    name: service.name,
    definition: { name: service.definition.name, version: service.definition.version },
    targets: service.targets.map((id) => names.get(id) ?? id).sort(),
    team: service.details?.inputs?.team,
    onRemove: service.details?.inputs?.onRemove,
    deletesObjects: service.details?.inputs?.deletesObjects,
    status: statusView(service.status, names),
    ...resourceViews(service, names),
    ...(service.details?.empty && { empty: true }),
    revision: service.revision,
    paused: !isCurrent ? undefined : service.paused ? "paused" : "active",
  };
}

function resourceViews(
  service: ServiceState,
  names: ReadonlyMap<string, string>,
): Pick<ServiceView, "families" | "waiting"> {
  const devices = service.details?.resources;
  if (devices === undefined) return {};
  return {
    families: Object.fromEntries(
      devices.map(({ device, family, familyVersion }) => [
        names.get(device) ?? device,
        { name: family, version: familyVersion },
      ]),
    ),
    waiting: waitingConditions(service).map((each) => ({ ...each, device: names.get(each.device) ?? each.device })),
  };
}
