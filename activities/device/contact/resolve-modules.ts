/**
 * Selects the module set of a device. The device says which modules, features and deviations hold; texts come from
 * the device and, where it has none, from the user's folder.
 */
import type { ModuleSelection } from "../../../contract/module-documents.ts";
import { compareText } from "../../../model/compare-text.ts";
import { type ModuleOutline, outlineModule } from "../../../model/module-outline.ts";
import type { AdvertisedModule, FetchModule, ModuleName } from "../../../providers/capability.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { type FolderFile, type WantedModule, bestFile, isWanted } from "./module-folder.ts";

export interface ModuleSources {
  readonly advertised: readonly AdvertisedModule[];
  readonly fetch: FetchModule["fetchModule"];
  readonly folder: readonly FolderFile[];
  readonly selection: ModuleSelection;
  /** By module: the features that are off if neither the device nor the user names the module's features. */
  readonly absentFeatures?: ReadonlyMap<string, readonly string[]>;
  /** Modules to take from the folder because the device's text is faulty. */
  readonly faulty?: ReadonlySet<string>;
}

export interface ResolvedModule extends ModuleName {
  readonly role: AdvertisedModule["role"];
  readonly features: readonly string[];
  /** Empty if the source is `none`. */
  readonly text: string;
  readonly source: "device" | "folder" | "recorded" | "none";
}

export interface ResolvedModules {
  /** Sorted by name and revision. */
  readonly modules: readonly ResolvedModule[];
  readonly warnings: readonly string[];
}

interface Found extends Pick<ResolvedModule, "text" | "source"> {
  readonly wanted: AdvertisedModule;
  readonly outline: ModuleOutline | undefined;
}

/** Modules that a server advertises for the protocol itself, whatever its configuration is. */
const PROTOCOL_MODULE =
  /^(ietf-(netconf|restconf|yang|inet|datastores|origin)|(nc-)?notifications$)|-(types|metadata)$/u;

export function isProtocolModule(name: string): boolean {
  return PROTOCOL_MODULE.test(name);
}

export function moduleLabel({ name, revision }: ModuleName): string {
  return revision === undefined ? name : `${name}@${revision}`;
}

export async function resolveModules(sources: ModuleSources): Promise<ResolvedModules> {
  const { advertised, folder, selection } = sources;
  const found: Found[] = [];
  const warnings: string[] = [];
  const add = async (wanted: AdvertisedModule): Promise<void> => {
    if (!found.some((each) => satisfies(each, wanted))) found.push(await findText(wanted, sources));
  };
  const named = (selection.implement ?? []).map((label) => namedModule(label, advertised));
  for (const module of [...named, ...withDeviations(advertised)]) await add(module);
  if (named.length === 0 && folder.length > 0 && !found.some(mayHoldConfiguration)) {
    for (const { name } of folder) await add({ name, role: "implement" });
    warnings.push(wholeFolderWarning(found));
  }
  // The loop also visits what it appends.
  for (const { outline } of found)
    for (const dependency of outline?.dependencies ?? []) await add({ ...dependency, role: "import" });
  checkSelection(found, named, selection);
  const modules = new Map<string, ResolvedModule>();
  for (const module of found.filter(isNeeded).map((each) => resolved(each, found, sources)))
    if (!modules.has(moduleLabel(module))) modules.set(moduleLabel(module), module);
  const sortKey = ({ name, revision = "" }: ModuleName): string => name + revision;
  return {
    modules: [...modules.values()].sort((a, b) => compareText(sortKey(a), sortKey(b))),
    warnings: [...warnings, ...found.flatMap(revisionWarning), ...featureWarnings(found, selection)],
  };
}

/** Servers often advertise protocol modules that they do not serve. Without configuration nodes, nothing is lost. */
function isNeeded({ wanted: { name }, source }: Found, _index: number, all: readonly Found[]): boolean {
  if (source !== "none" || !isProtocolModule(name) || /-(acm|server)$/u.test(name)) return true;
  return all.some(({ outline }) => outline?.dependencies.some((dependency) => dependency.name === name) === true);
}

/** Only one revision of a module is implemented; others can be imported. */
function satisfies({ wanted: earlier, outline }: Found, { name, revision, role }: AdvertisedModule): boolean {
  if (earlier.name !== name) return false;
  return role === "implement" || revision === undefined || [earlier.revision, outline?.revision].includes(revision);
}

function namedModule(label: string, advertised: readonly AdvertisedModule[]): AdvertisedModule {
  const [name = "", revision] = label.split("@");
  const listed = advertised.find((module) => module.name === name);
  return { ...listed, name, revision: revision ?? listed?.revision, role: "implement" };
}

/** Implemented modules first, newest first. A module that is named as a deviation is implemented. */
function withDeviations(advertised: readonly AdvertisedModule[]): readonly AdvertisedModule[] {
  const deviations = new Set(advertised.flatMap((module) => module.deviations ?? []));
  return [
    ...advertised
      .filter(({ role }) => role === "implement")
      .sort((a, b) => compareText(b.revision ?? "", a.revision ?? "")),
    ...[...deviations].map((name) => namedModule(name, advertised)),
    ...advertised.filter(({ role }) => role !== "implement"),
  ];
}

function mayHoldConfiguration({ wanted, outline }: Found): boolean {
  return wanted.role === "implement" && !isProtocolModule(wanted.name) && outline?.hasData !== false;
}

async function findText(wanted: AdvertisedModule, { fetch, folder, selection, faulty }: ModuleSources): Promise<Found> {
  const of = (source: Found["source"], text = ""): Found => ({ wanted, source, text, outline: outlineModule(text) });
  const file = bestFile(folder, wanted);
  if (file !== undefined && (selection.preferFolder === true || faulty?.has(wanted.name) === true))
    return of("folder", await file.load());
  const isInFolder = file !== undefined && isWanted(file, wanted);
  const text = await fetch(wanted).catch((error: unknown) => {
    // The folder is also the way around a server whose module download is broken.
    if (isInFolder) return undefined;
    throw error;
  });
  const served = of("device", text);
  if (served.outline?.name === wanted.name && (isWanted(served.outline, wanted) || !isInFolder)) return served;
  return file === undefined ? of("none") : of("folder", await file.load());
}

function resolved(module: Found, all: readonly Found[], sources: ModuleSources): ResolvedModule {
  const { wanted, outline, text, source } = module;
  const role = outline?.belongsTo === undefined ? wanted.role : "submodule";
  const features = role === "implement" ? featuresOf(wanted, all, sources) : [];
  const { name, revision } = outline ?? wanted;
  return { name, revision, role, features: [...new Set(features)].sort(), text, source };
}

function featuresOf(
  { name, features }: AdvertisedModule,
  all: readonly Found[],
  { selection, absentFeatures }: ModuleSources,
): readonly string[] {
  const advertised = partsOf(name, all).flatMap(({ wanted }) => wanted.features ?? []);
  if (advertised.length > 0) return advertised;
  const named = new Map(Object.entries(selection.features ?? {})).get(name) ?? features;
  return named ?? definedFeatures(name, all).filter((each) => absentFeatures?.get(name)?.includes(each) !== true);
}

function partsOf(module: string, all: readonly Found[]): readonly Found[] {
  return all.filter(({ outline }) => (outline?.belongsTo ?? outline?.name) === module);
}

function definedFeatures(module: string, all: readonly Found[]): readonly string[] {
  return partsOf(module, all).flatMap(({ outline }) => outline?.features ?? []);
}

function checkSelection(
  found: readonly Found[],
  named: readonly WantedModule[],
  { features = {} }: ModuleSelection,
): void {
  const missing = named.find(({ name }) => !found.some(({ outline }) => outline?.name === name));
  if (missing !== undefined)
    throw new RefusedError(`--module ${missing.name}: neither the device nor the --yang folder has this module`, []);
  for (const [module, names] of Object.entries(features)) {
    if (partsOf(module, found).length === 0)
      throw new RefusedError(`--features: the device has no module ${module}`, []);
    const defined = definedFeatures(module, found);
    const unknown = names.find((name) => !defined.includes(name));
    if (unknown !== undefined) throw new RefusedError(`--features: module ${module} has no feature ${unknown}`, []);
  }
}

function wholeFolderWarning(found: readonly Found[]): string {
  const names = found.flatMap(({ outline }) => (outline?.hasDeviations === true ? [outline.name] : []));
  const deviations = names.length === 0 ? "" : `, including deviations such as ${names.slice(0, 3).join(", ")}`;
  return `The device advertises no configuration module, so all modules of the folder apply${deviations}. Select them with --module and --features.`;
}

function revisionWarning({ wanted, outline, source }: Found): readonly string[] {
  if (outline === undefined || isWanted(outline, wanted)) return [];
  const field = wanted.revision === undefined ? "version" : "revision";
  const used = outline[field] ?? "a module without a revision";
  return [`${wanted.name}: ${field} ${wanted[field] ?? ""} is not available; using ${used} from the ${source}.`];
}

function featureWarnings(found: readonly Found[], { features = {} }: ModuleSelection): readonly string[] {
  return found
    .filter(({ wanted }) => Object.hasOwn(features, wanted.name) && (wanted.features ?? []).length > 0)
    .map(({ wanted }) => `${wanted.name}: --features is ignored because the device advertises the features.`);
}
