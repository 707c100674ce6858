/** `--profile NAME|FILE` of the offline commands. */
import { existsSync } from "node:fs";
import { basename } from "node:path";
import type { Result } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { type ProfileCatalog, profileCatalog } from "../../../plan/device/profile/profile-catalog.ts";
import { type ProfileFile, readProfileFile } from "../../../plan/device/profile/profile-file.ts";
import { resolveProfiles } from "../../../plan/device/profile/profile-resolution.ts";
import { builtInCatalog, readBuiltInProfiles } from "../../../runtime/built-in-profiles.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFile } from "../../text-file.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

let catalog: ProfileCatalog | undefined;

/** The complete profile, with all inherited fields. A file may extend a built-in profile. */
export async function loadProfile(nameOrFile: string): Promise<DeviceProfile> {
  catalog ??= await builtInCatalog(profileCatalog);
  const bases = [...catalog.generic, ...catalog.vendors];
  const builtIn = bases.find(({ profile }) => profile.name === nameOrFile);
  if (builtIn !== undefined) return builtIn.profile;
  const [resolved] = valid(nameOrFile, resolveProfiles([await loadProfileFile(nameOrFile)], bases));
  if (resolved === undefined) throw new RangeError("one file resolves to one profile");
  return resolved.profile;
}

/** The built-in NETCONF profile for a device with these modules. Undefined if there is none, or several. */
export async function vendorProfile({ modules }: Schema): Promise<DeviceProfile | undefined> {
  const capabilities = [...modules.values()].map(({ name, namespace }) => `${namespace}?module=${name}`).join("\n");
  const [only, other] = (await readBuiltInProfiles())
    .map(({ name, text }) => valid(name, readProfileFile(name, text)))
    .filter(({ provider }) => provider === "netconf")
    .filter(({ announces, modulePrefixes }) =>
      [...announces, ...modulePrefixes.map((each) => `module=${each}`)].some((text) => capabilities.includes(text)),
    );
  return only === undefined || other !== undefined ? undefined : loadProfile(only.name);
}

/** Those of all built-in profiles, since each names its own vendor's modules. The chosen profile overrides them. */
export async function absentFeatures(chosen: string | undefined): Promise<DeviceProfile["absentFeatures"]> {
  catalog ??= await builtInCatalog(profileCatalog);
  const profiles = [
    ...catalog.vendors.map(({ profile }) => profile),
    ...(chosen === undefined ? [] : [await loadProfile(chosen)]),
  ];
  return Object.fromEntries(profiles.flatMap((profile) => Object.entries(profile.absentFeatures ?? {})));
}

/** The fields that one profile file sets. Throws `invalid-profile` with the location of every invalid field. */
export async function loadProfileFile(nameOrFile: string): Promise<ProfileFile> {
  const builtIn = new Map((await readBuiltInProfiles()).map((file) => [basename(file.name, ".yaml"), file]));
  if (!builtIn.has(nameOrFile) && /^[a-z][a-z0-9-]*$/u.test(nameOrFile) && !existsSync(nameOrFile)) {
    throw new CliError({
      code: "invalid-profile",
      message: `No profile or file named ${nameOrFile}. Built-in profiles: ${[...builtIn.keys()].join(", ")}`,
    });
  }
  const { name, text } = builtIn.get(nameOrFile) ?? (await readTextFile(nameOrFile, INPUT_LIMITS.profile));
  return valid(name, readProfileFile(name, text));
}

function valid<T>(name: string, result: Result<T>): T {
  if (result.kind === "ok") return result.value;
  const { diagnostics } = result;
  throw new CliError({ code: "invalid-profile", message: `Invalid device profile: ${name}`, diagnostics });
}
