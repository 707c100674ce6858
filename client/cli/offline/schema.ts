/** The schema that the options of an offline verb ask for. */
import { createHash } from "node:crypto";
import { savedFeatures } from "../../../codec/input/vendor-json.ts";
import { type Diagnostic, formatDiagnostic } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import {
  type CompileOptions,
  type ModuleSelector,
  type YangSource,
  compileYang,
  parseYangModule,
  readModuleHeader,
} from "../../../model/yang/compile-yang.ts";
import { argumentOf, findChildren } from "../../../model/yang/statement.ts";
import { schemaLoader } from "../../../runtime/schema/schema-loader.ts";
import { maxSchemaNodes } from "../../../runtime/schema/settings.ts";
import { CliError, usageError } from "../../cli-error.ts";
import type { TextFile } from "../../text-file.ts";
import { readYangFolder } from "../../yang-folder.ts";
import type { Session } from "../session.ts";
import { reportWarnings } from "./findings.ts";
import { readAdvertisedSet } from "./schema-capabilities.ts";
import type { ModuleOptions, SchemaOptions } from "./schema-options.ts";
import { counted } from "../../../plan/text/value-text.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { absentFeatures, loadProfile } from "./profile-file.ts";
import { CLI_MODULE } from "../../../codec/cli/pattern.ts";
import { dialectModule } from "../../../codec/cli/dialect.ts";

export interface LoadedYang {
  readonly sources: readonly YangSource[];
  readonly options: CompileOptions;
}

/** By module. `--capabilities` and `--features` override them. */
export type SavedFeatures = readonly (readonly [string, readonly string[]])[];

const MAX_SET_ASIDE_SHOWN = 10;

/** The features that saved configurations name. For a module that several name, the last one counts. */
export function featuresIn(...files: readonly (TextFile | undefined)[]): SavedFeatures {
  return files.flatMap((file) =>
    Array.from(savedFeatures(file?.text ?? ""), ([module, names]) => [module, [...names]] as const),
  );
}

/** The texts of a folder, and the modules and features that the command line selects. */
export async function loadYang(
  folder: string,
  given: ModuleOptions,
  mode: "strict" | "tolerant",
  saved: SavedFeatures = [],
  absent: DeviceProfile["absentFeatures"] = {},
): Promise<LoadedYang> {
  const limit = maxSchemaNodes();
  if (limit.kind === "error") throw usageError(limit.diagnostics.map(formatDiagnostic).join("\n"));
  const sources = (await readYangFolder(folder, mode)).map((file) => file.source);
  const advertised = given.capabilities && (await readAdvertisedSet(given.capabilities));
  const named = given.module?.map(moduleSelector) ?? [];
  const others = advertised?.implement.filter(({ name }) => !named.some((each) => each.name === name)) ?? [];
  const implement = [...others, ...named];
  const allExcept = new Map([
    ...saved.map(([module, names]) => [module, new Set(names)] as const),
    ...(advertised?.features ?? []),
    ...selectFeatures(given.features ?? [], sources),
  ]);
  return {
    sources,
    options: {
      implement: implement.length === 0 ? "all" : implement,
      features: { allExcept, absent },
      maxNodes: limit.value,
      tolerant: mode === "tolerant",
    },
  };
}

export function moduleSelector(text: string): ModuleSelector {
  const at = text.indexOf("@");
  if (at < 0) return { name: text };
  if (at === 0 || at === text.length - 1) throw usageError(`invalid module ${text}: expected NAME or NAME@REVISION`);
  return { name: text.slice(0, at), revision: text.slice(at + 1) };
}

/**
 * Compiles tolerantly, or loads the cached schema. Reports set-aside modules and the number of warnings. Throws
 * `invalid-yang` if no module is usable or one named by `--module` is not.
 */
export async function loadSchema(session: Session, options: SchemaOptions, saved?: SavedFeatures): Promise<Schema> {
  if (options.yang === undefined) return dialectSchema(options.profile);
  const job = await loadYang(options.yang, options, "tolerant", saved, await absentFeatures(options.profile));
  const loaded = await schemaLoader.load(cacheKey(job), () => job);
  if (loaded.kind === "error") throw invalidYang(options.yang, loaded.diagnostics);
  const { value: schema, warnings } = loaded;
  reportWarnings(session, warnings.filter(({ code }) => code === "module-set-aside").slice(0, MAX_SET_ASIDE_SHOWN));
  requireNamedModules(options.yang, schema, options);
  if (warnings.length > 0)
    session.remark(
      `${counted(warnings.length, "warning")} about the modules: tenure yang check ${options.yang} --tolerant`,
    );
  return schema;
}

async function dialectSchema(profile: string | undefined): Promise<Schema> {
  const dialect = profile === undefined ? undefined : (await loadProfile(profile)).dialect;
  if (dialect === undefined)
    throw usageError("required option '--yang <dir>' not specified; only a CLI profile needs none");
  const compiled = compileYang([{ name: CLI_MODULE, text: dialectModule(dialect) }], {
    implement: "all",
    features: "all",
  });
  if (compiled.kind === "error") throw invalidYang(`profile ${profile ?? ""}`, compiled.diagnostics);
  return compiled.value;
}

function cacheKey({ sources, options }: LoadedYang): string {
  const hash = createHash("sha256");
  hash.update(
    JSON.stringify(options, (_key, value: unknown) =>
      value instanceof Map || value instanceof Set ? Array.from<unknown>(value) : value,
    ),
  );
  for (const { name, text } of sources) hash.update(JSON.stringify([name, text.length])).update(text);
  return hash.digest("hex");
}

/** Tolerance is for a vendor's mistakes, not for a wrong `--module`. */
export function requireNamedModules(folder: string, schema: Schema, { module: names = [] }: ModuleOptions): void {
  const errors = names.flatMap((text): Diagnostic[] => {
    const { name, revision } = moduleSelector(text);
    const module = schema.modules.get(name);
    if (module?.importOnly === false && (revision === undefined || revision === module.revision)) return [];
    const message = `module ${text} is missing or unusable`;
    const remedy = `tenure yang check ${folder} --module ${text}`;
    return [{ code: "missing-module", severity: "error", message, places: [], remedy }];
  });
  if (errors.length > 0) throw invalidYang(folder, errors);
}

export function invalidYang(folder: string, diagnostics: readonly Diagnostic[]): CliError {
  const errors = diagnostics.filter((each) => each.severity === "error").length;
  const message = `the modules in ${folder} do not compile: ${String(errors)} error${errors === 1 ? "" : "s"}`;
  return new CliError({ code: "invalid-yang", message, diagnostics });
}

function selectFeatures(
  lists: readonly string[],
  sources: readonly YangSource[],
): ReadonlyMap<string, ReadonlySet<string>> {
  if (lists.length === 0) return new Map();
  const selected = new Map<string, Set<string>>();
  for (const list of lists) {
    const colon = list.indexOf(":");
    if (colon < 1) throw usageError(`${list} names no features: write MODULE:FEATURE,.. or MODULE:`);
    const module = list.slice(0, colon);
    const names = list
      .slice(colon + 1)
      .split(",")
      .filter((name) => name !== "");
    const known = selected.get(module) ?? new Set<string>();
    for (const name of names) known.add(name);
    selected.set(module, known);
  }
  const defined = featuresOf(
    sources.filter((source) => {
      const header = readModuleHeader(source);
      return header !== undefined && selected.has(header.belongsTo ?? header.name);
    }),
  );
  for (const [module, names] of selected) {
    const known = defined.get(module);
    if (known === undefined) throw usageError(`--features names ${module}, which is not among the modules`);
    const unknown = [...names].find((name) => !known.has(name));
    if (unknown !== undefined)
      throw usageError(`module ${module} has no feature ${unknown}: it has ${[...known].sort().join(", ") || "none"}`);
  }
  return selected;
}

/** The features that every module and its submodules define, of all revisions together. */
function featuresOf(sources: readonly YangSource[]): ReadonlyMap<string, Set<string>> {
  const features = new Map<string, Set<string>>();
  for (const source of sources) {
    const parsed = parseYangModule(source, { tolerant: true });
    if (parsed.kind === "error") continue;
    const module = parsed.value.belongsTo ?? parsed.value.name;
    const names = features.get(module) ?? new Set<string>();
    for (const feature of findChildren(parsed.value.statement, "feature")) names.add(argumentOf(feature));
    features.set(module, names);
  }
  return features;
}
