/** The safety settings of a profile that a device's modules cannot use. */
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import {
  type PathField,
  type PathSetting,
  type UnusableSetting,
  pathSettings,
  unusableSettings,
} from "../../../plan/device/profile/path-settings.ts";
import { profileCatalog } from "../../../plan/device/profile/profile-catalog.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { builtInCatalog } from "../../../runtime/built-in-profiles.ts";

export type Work = "read" | "change";

const NEEDED: Readonly<Record<Work, readonly PathField[]>> = {
  // Without them a read would store a secret in clear text, or hide drift.
  read: ["secrets", "volatile"],
  change: [
    "managementPaths",
    "userLeafs",
    "sessionReset",
    "wholeDevice",
    "reserved",
    "undeletable",
    "deviceMade",
    "softReferences",
  ],
};

const STANDARD_SETTINGS = pathSettings(standardProfile("netconf"));

const unusable = new WeakMap<Schema, WeakMap<DeviceProfile, readonly UnusableSetting[]>>();
let builtIn: Promise<readonly PathSetting[]> | undefined;

export async function safetyErrors(work: Work, profile: DeviceProfile, schema: Schema): Promise<readonly Diagnostic[]> {
  const byProfile = getOrCreate(unusable, schema, () => new WeakMap());
  const settings = getOrCreate(byProfile, profile, () => unusableSettings(profile, schema));
  const errors: Diagnostic[] = [];
  for (const setting of settings) {
    if (!NEEDED[work].includes(setting.field) || setting.isHarmless?.(setting.node) === true) continue;
    if (await isForAnotherRelease(setting, profile)) continue;
    const message = `profile ${profile.name} cannot use ${JSON.stringify(setting.path)} in ${setting.field}: ${setting.reason}`;
    errors.push({ code: "profile-path", severity: "error", message, places: [] });
  }
  return errors;
}

/** A built-in profile names the nodes of many releases, and a profile that extends it cannot remove them. */
async function isForAnotherRelease({ field, path, kind }: UnusableSetting, profile: DeviceProfile): Promise<boolean> {
  if (field === "managementPaths" && kind === "invalid") return false;
  const isSame = (each: PathSetting): boolean => each.field === field && each.path === path;
  // The usual cases need no other profile.
  if (profile.builtIn === true || STANDARD_SETTINGS.some(isSame)) return true;
  builtIn ??= builtInSettings();
  return (await builtIn).some(isSame);
}

async function builtInSettings(): Promise<readonly PathSetting[]> {
  const { generic, vendors } = await builtInCatalog(profileCatalog);
  return [...generic, ...vendors].flatMap(({ profile }) => pathSettings(profile));
}
