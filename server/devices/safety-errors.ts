/** The safety settings of a profile that a device's modules cannot use. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import {
  type PathField,
  type PathSetting,
  type UnusableSetting,
  pathSettings,
  unusableSettings,
} from "../../plan/device/profile/path-settings.ts";
import { profileCatalog } from "../../plan/device/profile/profile-catalog.ts";
import { readBuiltInProfiles } from "../../runtime/built-in-profiles.ts";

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

const unusable = new WeakMap<Schema, WeakMap<DeviceProfile, readonly UnusableSetting[]>>();
let builtIn: readonly PathSetting[] | undefined;

export async function safetyErrors(work: Work, profile: DeviceProfile, schema: Schema): Promise<readonly Diagnostic[]> {
  const byProfile = getOrCreate(unusable, schema, () => new WeakMap());
  const settings = getOrCreate(byProfile, profile, () => unusableSettings(profile, schema));
  const errors: Diagnostic[] = [];
  for (const setting of settings) {
    if (!NEEDED[work].includes(setting.field) || setting.isHarmless?.(setting.node) === true) continue;
    if (await isForAnotherRelease(setting)) continue;
    const message = `profile ${profile.name} cannot use ${JSON.stringify(setting.path)} in ${setting.field}: ${setting.reason}`;
    errors.push({ code: "profile-path", severity: "error", message, places: [] });
  }
  return errors;
}

/** A built-in profile names the nodes of many releases, and a profile that extends it cannot remove them. */
async function isForAnotherRelease({ field, path, kind }: UnusableSetting): Promise<boolean> {
  if (field === "managementPaths" && kind === "invalid") return false;
  builtIn ??= await builtInSettings();
  return builtIn.some((each) => each.field === field && each.path === path);
}

async function builtInSettings(): Promise<readonly PathSetting[]> {
  const { generic, vendors } = profileCatalog(await readBuiltInProfiles());
  return [...generic, ...vendors].flatMap(({ profile }) => pathSettings(profile));
}
