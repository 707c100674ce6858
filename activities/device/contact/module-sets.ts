/** Compiles the modules selected for a device. */
import { FailureType } from "../../../contract/failure.ts";
import type { ModuleSetDocument } from "../../../contract/module-documents.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { setAsideModules } from "../../../model/absence.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { outlineModule } from "../../../model/module-outline.ts";
import type { Schema } from "../../../model/schema.ts";
import type { AdvertisedModule } from "../../../providers/capability.ts";
import { type ReadDocument, loadModuleSet, readFormat } from "../../../graph/documents/typed-documents.ts";
import { RefusedError } from "../../../server/base/refused-error.ts";
import { bestFile, isWanted } from "./module-folder.ts";
import {
  type ModuleSources,
  type ResolvedModule,
  type ResolvedModules,
  isProtocolModule,
  moduleLabel,
  resolveModules,
} from "./resolve-modules.ts";

export interface ModuleSet extends ResolvedModules {
  readonly document: ModuleSetDocument;
  readonly schema: Schema;
  readonly diagnostics: readonly Diagnostic[];
}

/** A module that the device serves with mistakes is replaced by a different copy in the folder, if that helps. */
export async function buildModuleSet(sources: ModuleSources): Promise<ModuleSet> {
  const first = await compile(await resolveModules(sources));
  const faulty = await correctable(first, sources);
  const second = faulty.size === 0 ? first : await compile(await resolveModules({ ...sources, faulty }));
  const isBetter =
    second.schema !== undefined && (first.schema === undefined || faultCount(second) < faultCount(first));
  const best = isBetter ? second : first;
  requireTexts(best.modules, sources);
  return usable(best);
}

/** The recorded set, unless the device advertises other revisions of its modules, or only other modules. */
export async function recordedModuleSet(
  read: ReadDocument,
  digest: string,
  advertised: readonly AdvertisedModule[],
): Promise<ModuleSet | undefined> {
  const document = await readFormat<ModuleSetDocument>(read, digest, "tenure-module-set/1");
  const wanted = advertised.filter(({ name, role }) => role === "implement" && !isProtocolModule(name));
  const modules: ResolvedModule[] = [];
  for (const module of document.modules) {
    const text = await read(module.text);
    const listed = module.role === "implement" ? wanted.filter(({ name }) => name === module.name) : [];
    if (listed.length > 0 && !listed.some((each) => isWanted(outlineModule(text) ?? module, each))) return undefined;
    modules.push({ ...module, text, source: text === "" ? "none" : "recorded" });
  }
  const names = new Set(modules.map(({ name }) => name));
  if (wanted.length > 0 && !wanted.some(({ name }) => names.has(name))) return undefined;
  return usable(await compile({ modules, warnings: [] }));
}

type Compiled = Omit<ModuleSet, "schema"> & { readonly schema: Schema | undefined };

async function compile(resolved: ResolvedModules): Promise<Compiled> {
  const document: ModuleSetDocument = {
    format: "tenure-module-set/1",
    modules: resolved.modules.map(({ name, revision, role, features, text }) => ({
      name,
      revision,
      role,
      features,
      text: digestOf(text),
    })),
  };
  const result = await loadModuleSet(
    document,
    resolved.modules.map(({ text }) => text),
  );
  return result.kind === "ok"
    ? { ...resolved, document, schema: result.value, diagnostics: result.warnings }
    : { ...resolved, document, schema: undefined, diagnostics: result.diagnostics };
}

function faultCount({ schema, diagnostics }: Compiled): number {
  return diagnostics.length + (schema === undefined ? 0 : setAsideModules(schema).length);
}

async function correctable(
  { modules, diagnostics }: Compiled,
  { folder }: ModuleSources,
): Promise<ReadonlySet<string>> {
  const places = diagnostics.flatMap((diagnostic) => diagnostic.places);
  const blamed = new Set(places.flatMap((place) => (place.kind === "source" ? [place.position.source] : [])));
  const names = new Set<string>();
  for (const module of modules.filter((each) => each.source === "device" && blamed.has(moduleLabel(each)))) {
    const file = bestFile(folder, module);
    if (file !== undefined && isWanted(file, module) && (await file.load()).trim() !== module.text.trim())
      names.add(module.name);
  }
  return names;
}

function requireTexts(modules: readonly ResolvedModule[], { folder }: ModuleSources): void {
  const implemented = modules.filter(({ role }) => role === "implement");
  const specific = implemented.filter(({ name }) => !isProtocolModule(name));
  const needed = specific.length > 0 ? specific : implemented;
  if (needed.some(({ source }) => source !== "none")) return;
  const examples = needed.length === 0 ? "" : ` (such as ${needed.slice(0, 3).map(moduleLabel).join(", ")})`;
  const message =
    folder.length === 0
      ? `the device does not serve its YANG modules${examples}; give the vendor's folder for its release with --yang DIR`
      : `the --yang folder has none of the modules that the device advertises${examples}; give the folder for its release`;
  throw new RefusedError(message, [], FailureType.capabilityMissing);
}

function usable({ schema, ...compiled }: Compiled): ModuleSet {
  if (schema !== undefined) return { ...compiled, schema };
  throw new RefusedError(
    "the modules of the device do not compile; put corrected copies in a folder and give it with --yang DIR",
    [...compiled.diagnostics].sort((a, b) => Number(b.severity === "error") - Number(a.severity === "error")),
  );
}
