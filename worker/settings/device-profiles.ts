/**
 * Device profile files: those in `profiles/` of the data directory, those that `config.yaml` names, and the built-in ones.
 * The server reads them at start and passes them to device workers as documents.
 */
import { readdir } from "node:fs/promises";
import { join, resolve } from "node:path";
import { z } from "zod";
import type { GivenProfiles } from "../../graph/documents/device-knowledge.ts";
import { type Diagnostic, formatDiagnostic } from "../../model/diagnostic.ts";
import { profileCatalog } from "../../plan/device/profile/profile-catalog.ts";
import { resolveProfiles } from "../../plan/device/profile/profile-resolution.ts";
import { type ProfileFile, profileProblem, readProfileFile } from "../../plan/device/profile/profile-file.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { ProviderRegistry } from "../../providers/registry.ts";
import { builtInCatalog } from "../../runtime/built-in-profiles.ts";
import { errorCode } from "../../runtime/durable-folder.ts";
import { dataPaths } from "../../runtime/paths.ts";
import { ConfigError, type TenureConfig } from "./config.ts";
import { readUserFile } from "../../runtime/user-file.ts";
import { PLAIN_MESSAGES } from "../../model/field-messages.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";

/** Any mistake in any file throws `ConfigError`: a device must not be written with an incomplete profile. */
export async function readGivenProfiles(
  dataFolder: string,
  config: Pick<TenureConfig, "profiles">,
  registry: ProviderRegistry,
): Promise<{ readonly profiles: GivenProfiles; readonly files: readonly ProfileFile[] }> {
  const files: ProfileFile[] = [];
  const problems: Diagnostic[] = [];
  for (const file of await profileFiles(dataFolder, config)) {
    const read = readProfileFile(file, await textOf(dataFolder, file));
    if (read.kind === "ok") files.push(read.value);
    else problems.push(...read.diagnostics);
  }
  problems.push(...files.flatMap((file) => providerProblems(file, files, registry)));
  const { vendors } = await builtInCatalog(profileCatalog);
  const own = registry
    .names()
    .flatMap((provider) => registry.get(provider).profiles.map((profile) => ({ provider, profile })));
  const given = resolveProfiles(files, [...own, ...vendors]);
  if (given.kind === "error") problems.push(...given.diagnostics);
  if (given.kind === "error" || problems.length > 0)
    throw new ConfigError("device profiles", ["the files have errors", ...problems.map(formatDiagnostic)].join("\n"));
  const profiles: Record<string, DeviceProfile[]> = {};
  for (const { provider, profile } of [...given.value, ...vendors]) {
    const list = (profiles[provider] ??= []);
    if (!list.some(({ name }) => name === profile.name)) list.push(profile);
  }
  return { profiles, files };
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
    return await readUserFile(file, INPUT_LIMITS.profile);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new ConfigError(dataPaths(dataFolder).configFile, `profiles: ${file} cannot be read: ${reason}`);
  }
}

/** Checks that need the provider: that it exists, that the name is free, and its options. */
function providerProblems(
  file: ProfileFile,
  files: readonly ProfileFile[],
  registry: ProviderRegistry,
): readonly Diagnostic[] {
  const known = registry.names();
  if (!known.includes(file.provider))
    return [profileProblem(`no provider ${file.provider}; known: ${known.join(", ")}`, file.placeOf(["provider"]))];
  const { profiles, profileOptions = z.strictObject({}) } = registry.get(file.provider);
  const siblings = [...files.filter((each) => each !== file && each.provider === file.provider), ...profiles];
  if (siblings.some(({ name }) => name === file.name)) {
    const message = `there are two profiles ${file.name}; rename one, and use \`extends\` for shared fields`;
    return [profileProblem(message, file.placeOf(["name"]))];
  }
  return (profileOptions.safeParse(file.settings.options ?? {}, PLAIN_MESSAGES).error?.issues ?? []).map(
    ({ path, message }) => {
      const field = ["options", ...path.filter((step) => typeof step !== "symbol")];
      return profileProblem(`${field.join(".")}: ${message}`, file.placeOf(field));
    },
  );
}
