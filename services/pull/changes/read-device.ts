/**
 * Discovers a device as if the directory's resource documents did not exist, and pairs the findings with them by object.
 *
 *     A stored document whose object      Is
 *     is discovered                       reworded to state the same as the discovered one
 *     is not, and which is overridden     taken off the device
 *     is not, otherwise                   left as the owner of its nodes, and the device is discovered again
 */
import { grouped } from "../../../model/grouped.ts";
import { isConfigured } from "../../../model/item.ts";
import { NATIVE } from "../../../resources/kinds/native.ts";
import type { ServiceState } from "../../desired-state.ts";
import { discoverDevice } from "../../discovery/discover-device.ts";
import { type Findings, type Proved, type RestNode, subjectText } from "../../discovery/findings.ts";
import { surveyValues } from "../../discovery/survey.ts";
import type { DiscoveryTarget } from "../../discovery/trials.ts";
import { unstatedValues } from "../../discovery/unstated-values.ts";
import { isResource } from "../../inputs/stored-text.ts";
import { type ResourceSummary, resourcesOn } from "../../instance-details.ts";
import { overridesOf } from "../../overrides/overrides.ts";
import { waitingDevices } from "../../resources/conditions.ts";
import { objectKey } from "../../resources/predecessors.ts";
import { idsOf, statedBridges } from "../../resources/stated-bridges.ts";
import { type DataMap, member, writtenData } from "../data/document-data.ts";
import type { PullNote, PullSources } from "../pull-sources.ts";
import { objectsOf } from "./document-output.ts";
import { partnerFinder } from "./native-partners.ts";
import { rereadNative } from "./reread-native.ts";
import { unstatedEdits } from "./unstated-edits.ts";
import { type DeviceContext, closestDocument, wordingsOf } from "./wordings.ts";

/** Undefined: the document leaves the device. */
export type Wording = DataMap | undefined;

export interface Discovered {
  readonly document: Proved;
  readonly data: DataMap;
  /** Its `objectKey`. */
  readonly key: string;
}

export interface DeviceReading {
  /** By service, the best first. */
  readonly wordings: ReadonlyMap<string, readonly Wording[]>;
  /** The objects that no stored document has. */
  readonly added: readonly Discovered[];
  /** By service. */
  readonly tenants: ReadonlyMap<string, string>;
  /** The configuration that no document would rebuild. */
  readonly rest: readonly RestNode[];
  /** Why no document can be written for the device. */
  readonly obstacle?: string | undefined;
  /** Names the edits in objects whose documents cannot be reworded. */
  readonly unstated: readonly PullNote[];
}

export interface ReadingSources extends Pick<PullSources, "providerConfigs" | "breathe" | "frozen"> {
  readonly storedData: (service: ServiceState) => Promise<DataMap>;
}

/** A stored resource document with one object on the device. */
interface Own {
  readonly service: ServiceState;
  readonly object: ResourceSummary;
}

interface Pairing {
  readonly findings: Findings;
  readonly pairs: ReadonlyMap<Own, Discovered>;
  readonly added: readonly Discovered[];
  /** Those that were left out of the discovery, and found no partner. */
  readonly gone: readonly Own[];
}

/** Undefined if the services state all of the device. `services` are those of the directory that target it. */
export async function readDevice(
  target: DiscoveryTarget,
  services: readonly ServiceState[],
  sources: ReadingSources,
): Promise<DeviceReading | undefined> {
  const isConsistent = !services.some((each) => isOverridden(each, target));
  if (isConsistent && unstatedValues(surveyValues(target)).length === 0) return undefined;
  const own = await ownDocuments(target, services, sources);
  const { findings, pairs, added, gone } = await pairDocuments(own, target, sources);
  const context = trialContext(target, own, sources);
  const wordings = new Map<string, readonly Wording[]>(gone.map(({ service }) => [service.name, [undefined]]));
  const tenants = new Map<string, string>();
  for (const each of own.filter((one) => !gone.includes(one))) {
    await sources.breathe();
    const { service } = each;
    const found = pairs.get(each);
    const stored = await sources.storedData(service);
    if (found?.document.tenant !== undefined) tenants.set(service.name, found.document.tenant);
    if (found !== undefined)
      wordings.set(service.name, await wordingsOf(stored, found.data, familyOn(service, target), context));
    else if (each.object.kind === NATIVE && isOverridden(service, target))
      wordings.set(service.name, await rereadWordings(stored, rereadNative(stored, service.name, target), context));
  }
  const obstacle = findings.skipped.find(({ kind, name }) => kind === "" && name === "")?.message;
  const rest = findings.share?.rest ?? [];
  const fixed = services.filter((each) => !own.some(({ service }) => service === each) && !isOverridden(each, target));
  return { wordings, added, tenants, rest, obstacle, unstated: unstatedEdits(target, rest, fixed) };
}

async function rereadWordings(stored: DataMap, reread: Wording, context: DeviceContext): Promise<readonly Wording[]> {
  if (reread === undefined) return [undefined];
  const closest = await closestDocument(stored, reread, context);
  return closest === undefined ? [stored] : [closest, reread];
}

function isOverridden(service: ServiceState, { id }: DiscoveryTarget): boolean {
  return overridesOf(service).some(({ device }) => device === id);
}

/** Without loops, and without the documents that share their object with another service. */
async function ownDocuments(
  target: DiscoveryTarget,
  services: readonly ServiceState[],
  { frozen, storedData }: ReadingSources,
): Promise<readonly Own[]> {
  const objects = target.services.flatMap(({ resources }) => resources);
  const users = grouped(objects, objectKey);
  const own: Own[] = [];
  for (const service of services.filter(isResource)) {
    const [object] = resourcesOn(service.details, target.id);
    if (object === undefined || frozen.has(service.name) || waitingDevices(service).includes(target.id)) continue;
    const isLoop = member(await storedData(service), "for") !== undefined;
    if (!isLoop && users.get(objectKey(object))?.length === 1) own.push({ service, object });
  }
  return own;
}

async function pairDocuments(own: readonly Own[], target: DiscoveryTarget, sources: ReadingSources): Promise<Pairing> {
  const bridgeIds = idsOf(statedBridges(target.services));
  const findings = await discoverDevice(withoutServices(target, own), {
    ...sources,
    fleetBridges: () => Promise.resolve(bridgeIds),
  });
  const open = new Set<Discovered>();
  for (const document of findings.proved) {
    const data = writtenData(document.head + document.body);
    const [key = ""] = await objectsOf(data, target, sources);
    open.add({ document, data, key });
  }
  const byKey = new Map([...open].map((each) => [each.key, each]));
  // An object that its kind can no longer express is discovered as a Native document.
  const bySubject = new Map(
    [...open].flatMap((each) => (each.document.obstacles ? [[subjectText(each.document), each]] : [])),
  );
  const nativePartner = partnerFinder([...open], target);
  const pairs = new Map<Own, Discovered>();
  for (const each of own) {
    const same = byKey.get(objectKey(each.object)) ?? bySubject.get(subjectOf(each.object));
    const found = each.object.kind === NATIVE ? nativePartner(await sources.storedData(each.service), same) : same;
    if (found !== undefined && open.delete(found)) pairs.set(each, found);
  }
  const unpaired = own.filter((each) => !pairs.has(each));
  const staying = new Set(unpaired.filter((each) => !isGone(each, target, findings)));
  const gone = unpaired.filter((each) => !staying.has(each));
  if (![...staying].some(({ service }) => ownsNode(service, target)))
    return { findings, pairs, added: [...open], gone };
  const others = own.filter((each) => !staying.has(each));
  return pairDocuments(others, target, sources);
}

/** As discovery names it. */
function subjectOf({ kind, name, vrf }: ResourceSummary): string {
  return subjectText({ kind, name: vrf === undefined ? name : `${name} (VRF ${vrf})`.trimStart() });
}

function isGone({ service, object }: Own, target: DiscoveryTarget, { skipped }: Findings): boolean {
  if (!isOverridden(service, target)) return false;
  if (!ownsNode(service, target)) return true;
  if (object.kind === NATIVE) return false;
  return !skipped.some(
    (each) => subjectText(each) === subjectOf(object) || (each.name === "" && [object.kind, ""].includes(each.kind)),
  );
}

function ownsNode({ name }: ServiceState, { desired }: DiscoveryTarget): boolean {
  return desired.links.some(
    ({ service, relation, implied, path }) =>
      service === name && relation === "owns" && !implied && isConfigured(desired.items.get(path)?.item),
  );
}

function withoutServices(target: DiscoveryTarget, own: readonly Own[]): DiscoveryTarget {
  const names = new Set(own.map(({ service }) => service.name));
  const links = target.desired.links.filter(({ service }) => !names.has(service));
  const services = target.services.filter(({ name }) => !names.has(name));
  return { ...target, desired: { ...target.desired, links }, services };
}

/** The services stay, because their records identify the bridges. */
function trialContext(target: DiscoveryTarget, own: readonly Own[], sources: ReadingSources): DeviceContext {
  const { desired } = withoutServices(target, own);
  return { ...sources, target: { ...target, desired } };
}

function familyOn({ details }: ServiceState, { id }: DiscoveryTarget): string {
  return details?.resources?.find(({ device }) => device === id)?.family ?? "";
}
