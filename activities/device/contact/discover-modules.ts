/** Decides between the recorded module set of a device and a new one. */
import type { ContactRequest } from "../../../contract/activities/inventory.ts";
import type { DiscoveryDocument, ModuleSetDocument } from "../../../contract/module-documents.ts";
import { canFetchModule } from "../../../providers/capability.ts";
import { type ReadDocument, readFormat } from "../../../graph/documents/typed-documents.ts";
import { announcementDigest } from "../device-documents.ts";
import type { IdentifiedDevice } from "./identify-device.ts";
import { type DownloadCache, type Downloader, releaseDigest } from "./module-downloads.ts";
import { readModuleFolder } from "./module-folder.ts";
import { type ModuleSet, buildModuleSet, recordedModuleSet } from "./module-sets.ts";

export interface DiscoveredModules extends ModuleSet {
  readonly release: string;
  /** Undefined: the recorded set was kept. */
  readonly downloaded: Downloader["shared"] | undefined;
}

export interface ModuleStores {
  readonly read: ReadDocument;
  readonly downloads: DownloadCache;
}

export async function discoverModules(
  { read, downloads }: ModuleStores,
  request: ContactRequest,
  identified: IdentifiedDevice,
): Promise<DiscoveredModules> {
  const { connection, list } = identified;
  const release = releaseDigest(connection.announcement, list);
  const kept = await keptModuleSet(read, request, identified, release);
  if (kept !== undefined)
    return { ...kept, warnings: await earlierWarnings(read, request), release, downloaded: undefined };
  const { fetch, shared } = await downloads.open({
    release,
    fetch: canFetchModule(connection) ? connection.fetchModule : () => Promise.resolve(undefined),
    index: request.downloadIndex,
    refresh: request.previous?.change === "refresh",
  });
  const folder = await readModuleFolder(read, request.modules);
  const absentFeatures = await absentFeaturesOf(read, identified);
  const { selection = {} } = request;
  const set = await buildModuleSet({ advertised: list.modules, fetch, folder, selection, absentFeatures });
  return { ...set, release, downloaded: shared };
}

/** A feature that is recorded as on stays on, so that the profile's assumption removes no node from a known device. */
async function absentFeaturesOf(
  read: ReadDocument,
  { device: { moduleSet }, profile: { absentFeatures } }: IdentifiedDevice,
): Promise<ReadonlyMap<string, readonly string[]>> {
  if (absentFeatures === undefined) return new Map();
  const recorded =
    moduleSet === undefined
      ? []
      : (await readFormat<ModuleSetDocument>(read, moduleSet, "tenure-module-set/1")).modules;
  const isOn = (module: string, feature: string): boolean =>
    recorded.some(({ name, features }) => name === module && features.includes(feature));
  return new Map(
    Object.entries(absentFeatures).map(([module, names]) => [module, names.filter((name) => !isOn(module, name))]),
  );
}

/**
 * Protocols describe one device differently: gNMI names no features, and each adds modules of its own. Keeping the set
 * across a change of provider keeps desired state valid without an import.
 */
async function keptModuleSet(
  read: ReadDocument,
  { previous }: ContactRequest,
  { device, connection, list }: IdentifiedDevice,
  release: string,
): Promise<ModuleSet | undefined> {
  if (previous === undefined || device.moduleSet === undefined || previous.change === "selection") return undefined;
  if (previous.provider !== device.provider) return recordedModuleSet(read, device.moduleSet, list.modules);
  const isUnchanged = previous.change === "none" || (previous.change === "refresh" && !canFetchModule(connection));
  const isSameRelease =
    previous.downloads === undefined
      ? previous.announcement === announcementDigest(connection)
      : previous.downloads.release === release;
  return isUnchanged && isSameRelease ? recordedModuleSet(read, device.moduleSet, []) : undefined;
}

async function earlierWarnings(read: ReadDocument, { previous }: ContactRequest): Promise<readonly string[]> {
  if (previous?.discovery === undefined) return [];
  const earlier = await readFormat<DiscoveryDocument>(read, previous.discovery, "tenure-discovery/1");
  return earlier.warnings.filter((warning) => earlier.protocolWarnings?.includes(warning) !== true);
}
