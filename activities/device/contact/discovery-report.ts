/** What `device add`, `device show` and `device probe` report about modules, writing and saving. */
import type { DeviceReference } from "../../../contract/device-reference.ts";
import type { Discovery } from "../../../contract/module-documents.ts";
import { setAsideModules } from "../../../model/absence.ts";
import { formatPlace } from "../../../model/diagnostic.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { isSavingEnabled } from "../../../plan/device/profile/write-rules.ts";
import { guessesSecrets } from "../../../plan/device/secrets/guessed-secrets.ts";
import { guessedSecretsText } from "../../../plan/text/guessed-secrets-text.ts";
import { writeTraits, writerOf } from "../../../providers/write.ts";
import type { IdentifiedDevice } from "./identify-device.ts";
import type { ModuleSet } from "./module-sets.ts";

export function foundCommitClass({
  connection,
  profile,
}: IdentifiedDevice): NonNullable<DeviceReference["commitClass"]> {
  return writeTraits(connection, profile)?.commitClass ?? "read-only";
}

/** `set` is undefined for a probe that found no usable modules. */
export function discoveryReport(identified: IdentifiedDevice, set: ModuleSet | undefined): Discovery {
  const { connection, device, profile, list, advertised } = identified;
  const saveMethod = writeTraits(connection, profile)?.save ?? "none";
  const { modules = [], warnings = [], diagnostics = [] } = set ?? {};
  const missing = new Set(modules.filter(({ source }) => source === "none").map(({ name }) => name));
  const unusable = set === undefined ? [] : setAsideModules(set.schema).filter(({ name }) => !missing.has(name));
  return {
    modules: modules.filter(({ source }) => source !== "none").length,
    setAside: [
      ...[...missing].map((name) => ({ name, reason: "not served by the device and not in a --yang folder" })),
      ...unusable.map(({ name, reason }) => ({ name, reason })),
    ],
    warnings: [...new Set([...(list.warnings ?? []), ...warnings])],
    ...(list.warnings === undefined || list.warnings.length === 0 ? {} : { protocolWarnings: list.warnings }),
    moduleWarnings: diagnostics
      .filter(({ code }) => code !== "module-set-aside" && code !== "not-a-module")
      .map(({ places, message }) => [...places.slice(0, 1).map(formatPlace), message].join(": ")),
    ...(writerOf(connection, profile)?.isTimerUnknown === true && { isTimerUnknown: true }),
    saveMethod,
    saved: saveMethod === "by-commit" || (saveMethod !== "none" && isSavingEnabled(device.save, profile)),
    advice: [...(profile.advice ?? []), ...secretsAdvice(profile)]
      .filter(({ unlessAdvertised: text }) => text === undefined || !advertised.some((line) => line.includes(text)))
      .filter(({ commitClass }) => commitClass === undefined || commitClass === foundCommitClass(identified))
      .map(({ text }) => text),
  };
}

function secretsAdvice(profile: DeviceProfile): NonNullable<DeviceProfile["advice"]> {
  return guessesSecrets(profile) ? [{ text: guessedSecretsText(profile.name).join(" ") }] : [];
}
