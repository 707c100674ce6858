/**
 * Device profiles that a person gave as files: all of the folder `profiles/` in the data folder, and those that `profiles` in `config.yaml` names.
 * Read at the start of the process that owns the graph, which hands them to device workers as documents.
 */
import { readFile, readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { GivenProfiles } from "../activities/device-knowledge.ts";
import { type Diagnostic, formatDiagnostic } from "../model/diagnostic.ts";
import type { DeviceQuirks } from "../plan/device/device-quirks.ts";
import { type ProfileFile, profileProblem, readProfileFile } from "../plan/device/profile-file.ts";
import type { DeviceProfile } from "../plan/device/device-profile.ts";
import type { ProviderRegistry } from "../providers/registry.ts";
import { errorCode } from "../runtime/durable-folder.ts";
import { dataPaths } from "../runtime/paths.ts";
import { ConfigError, type TenureConfig } from "./config.ts";

/**
 * Throws `ConfigError` with file:line:column of everything that is wrong in any of them: a device must not be written to by less than somebody
 * knows of it.
 */
export async function readGivenProfiles(
  dataFolder: string,
  config: Pick<TenureConfig, "profiles">,
  registry: ProviderRegistry,
): Promise<GivenProfiles> {
  const files: ProfileFile[] = [];
  const problems: Diagnostic[] = [];
  for (const file of await profileFiles(dataFolder, config)) {
    const read = readProfileFile(file, await textOf(dataFolder, file));
    if (read.kind === "ok") files.push(read.value);
    else problems.push(...read.diagnostics);
  }
  const resolver = new ProfileResolver(files, registry);
  const profiles: Record<string, DeviceProfile[]> = {};
  for (const file of files) {
    const profile = resolver.resolve(file);
    if (profile !== undefined) (profiles[file.provider] ??= []).push(profile);
  }
  problems.push(...resolver.problems);
  if (problems.length === 0) return profiles;
  throw new ConfigError("device profiles", ["they cannot be used", ...problems.map(formatDiagnostic)].join("\n"));
}

async function profileFiles(
  dataFolder: string,
  { profiles }: Pick<TenureConfig, "profiles">,
): Promise<readonly string[]> {
  const folder = dataPaths(dataFolder).profiles;
  const names = await readdir(folder).catch((error: unknown): readonly string[] => {
    if (errorCode(error) === "ENOENT") return [];
    throw error;
  });
  const found = names.filter((name) => /\.(ya?ml|json)$/u.test(name)).map((name) => join(folder, name));
  return [...new Set([...found.sort(), ...profiles.map((file) => resolve(dataFolder, file))])];
}

async function textOf(dataFolder: string, file: string): Promise<string> {
  try {
    return await readFile(file, "utf8");
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ConfigError(dataPaths(dataFolder).configFile, `profiles: ${file} cannot be read: ${reason}`);
  }
}

/** Finds what each profile stands on. */
class ProfileResolver {
  readonly problems: Diagnostic[] = [];
  readonly #files: readonly ProfileFile[];
  readonly #registry: ProviderRegistry;

  constructor(files: readonly ProfileFile[], registry: ProviderRegistry) {
    this.#files = files;
    this.#registry = registry;
  }

  /** Undefined where `problems` says why. */
  resolve(file: ProfileFile, above: readonly ProfileFile[] = []): DeviceProfile | undefined {
    const found = this.#extend(file, above);
    if (!("message" in found)) return found;
    if (above.length === 0) this.problems.push(profileProblem(found.message, file.placeOf([found.field])));
    return undefined;
  }

  #extend(file: ProfileFile, above: readonly ProfileFile[]): DeviceProfile | Refusal {
    const known = this.#registry.names();
    if (!known.includes(file.provider))
      return { field: "provider", message: `no provider ${file.provider}; known: ${known.join(", ")}` };
    const { profiles: builtIn } = this.#registry.get(file.provider);
    const siblings = this.#files.filter((each) => each.provider === file.provider);
    const names = [...siblings, ...builtIn].map((each) => each.name);
    if (names.filter((name) => name === file.name).length > 1) {
      const message = `there are two profiles ${file.name}; take another name, and \`extends\` for what they share`;
      return { field: "name", message };
    }
    const base = file.extends ?? builtIn[0].name;
    const given = siblings.find((each) => each.name === base);
    if (given !== undefined && [...above, file].includes(given))
      return { field: "extends", message: `${file.name} stands on itself` };
    const below =
      given === undefined ? builtIn.find((each) => each.name === base) : this.resolve(given, [...above, file]);
    if (below !== undefined) return extended(below, file);
    const message =
      given === undefined ? `no profile ${base}; known: ${names.join(", ")}` : `${base} cannot be used itself`;
    return { field: "extends", message };
  }
}

interface Refusal {
  readonly field: string;
  readonly message: string;
}

/** What the file says goes first, so that its rules decide where both have one. */
function extended(below: DeviceProfile, { name, announces, settings, quirks }: ProfileFile): DeviceProfile {
  const both = <List extends keyof DeviceQuirks>(list: List): DeviceQuirks[List] =>
    [...(quirks[list] ?? []), ...below.quirks[list]] as unknown as DeviceQuirks[List];
  return {
    ...below,
    ...settings,
    managementPaths: [...(settings.managementPaths ?? []), ...below.managementPaths],
    name,
    announces,
    quirks: {
      secrets: both("secrets"),
      sameValues: both("sameValues"),
      deviceMade: both("deviceMade"),
      undeletable: both("undeletable"),
      reserved: both("reserved"),
      prunedWhenEmpty: both("prunedWhenEmpty"),
      softReferences: both("softReferences"),
      sessionReset: both("sessionReset"),
      wholeDevice: both("wholeDevice"),
    },
  };
}
