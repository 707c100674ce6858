/** `--from FILE..`: saved configurations that stand for devices. */
import { parse, resolve, sep } from "node:path";
import type { Option } from "commander";
import type { ReadTree } from "../../../codec/data-scope.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { standardProfile } from "../../../plan/device/profile/standard-profile.ts";
import { readData } from "../../../plan/device/read-data-file.ts";
import { CliError, usageError } from "../../cli-error.ts";
import { DEVICE_NAME } from "../../inventory/device-request.ts";
import { option } from "../command.ts";
import type { Session } from "../session.ts";
import { fitting, formatOfFile, readSaved } from "./data-file.ts";
import { type ProfileOptions, chosenProfile, readDeviceFile, scopeWarnings } from "./device-profile.ts";
import { reportWarnings } from "./findings.ts";
import { vendorProfile } from "./profile-file.ts";
import {
  type SchemaOptions,
  capabilitiesOption,
  featuresOption,
  moduleOption,
  profileOption,
  yangOption,
} from "./schema-options.ts";
import { featuresIn, loadSchema } from "./schema.ts";

export interface SavedOptions extends Partial<SchemaOptions>, ProfileOptions {
  readonly from?: readonly string[];
}

export interface SavedDevice {
  readonly name: string;
  /** With secrets in clear text. */
  readonly tree: ReadTree;
  readonly profile: DeviceProfile;
  /** About the file's text. They are already reported. */
  readonly warnings: readonly Diagnostic[];
}

export function savedOptions(): readonly Option[] {
  return [
    option("--from <files...>", "XML, JSON or CLI text, one file for each device; NAME=FILE names the device"),
    yangOption().makeOptionMandatory(false),
    profileOption("default: that of the modules' vendor"),
    moduleOption(),
    featuresOption(),
    capabilitiesOption(),
  ].map((each) => each.helpGroup("Saved configurations:"));
}

export function checkSavedOptions(options: SavedOptions): void {
  const given = savedOptions().find((each) => each.attributeName() in options);
  if (given !== undefined && options.from === undefined) throw usageError(`--${given.name()} requires --from FILE`);
}

/** Reads as an import does. Yields nothing without `--from`. */
export async function* readSavedDevices(session: Session, options: SavedOptions): AsyncGenerator<SavedDevice> {
  const { from, yang } = options;
  if (from === undefined) return;
  const chosen = await chosenProfile(options);
  if (yang === undefined && chosen?.dialect === undefined)
    throw usageError(
      "--from requires --yang DIR, the directory of the devices' YANG modules. For CLI text, give a CLI profile instead, such as --profile frr",
    );
  const models = new Map<string, Promise<readonly [Schema, DeviceProfile]>>();
  for (const [name, path] of namedFiles(from)) {
    const file = await readDeviceFile(path, chosen);
    const features = featuresIn(file);
    const [schema, profile] = await getOrCreate(models, JSON.stringify(features), async () => {
      const loaded = await loadSchema(session, { ...options, yang }, features);
      return [loaded, chosen ?? (await vendorProfile(loaded)) ?? standardProfile("netconf")] as const;
    });
    const reading = { format: formatOfFile(file, schema), nodes: "config", profile } as const;
    const read =
      yang === undefined
        ? await readSaved(schema, file, { ...reading, role: "observed" })
        : readData(schema, file, reading);
    const tree = await fitting(read, file);
    const warnings = read.kind === "ok" ? read.warnings : [];
    reportWarnings(session, warnings);
    const diagnostics = scopeWarnings(tree);
    if (tree.roots.size === 0 && diagnostics.length > 0) {
      const message = `nothing in ${file.name} fits ${yang === undefined ? "" : `the modules in ${yang} and `}the profile ${profile.name}`;
      throw new CliError({ code: "invalid-data", message, diagnostics, remedy: "check --yang and --profile" });
    }
    yield { name, tree, profile, warnings };
  }
}

/** Returns all warnings about the device, for the result: `--json` prints no remarks. */
export function reportUnread(session: Session, { name, tree, warnings }: SavedDevice): readonly Diagnostic[] {
  const named = (each: Diagnostic): Diagnostic => ({ ...each, message: `${name}: ${each.message}` });
  const unread = scopeWarnings(tree).map(named);
  reportWarnings(session, unread);
  return [...warnings.map(named), ...unread];
}

/** Labs save a device as `leaf1/config/config.json`, which is named `leaf1`. */
function namedFiles(given: readonly string[]): ReadonlyMap<string, string> {
  const paths = new Map<string, string>();
  for (const text of given) {
    const [, stated, path = text] = /^([\w.-]+)=(.+)$/u.exec(text) ?? [];
    const { dir, name: stem } = parse(resolve(path));
    const telling = [...dir.split(sep), stem]
      .reverse()
      .find((each) => !/^(?:(?:running|startup)[-_])?config$/u.test(each));
    const name = stated ?? (telling ?? "").replace(/[^\w.-]+/gu, "-").replace(/^[_.-]+/u, "");
    const other = paths.get(name);
    if (other !== undefined) throw usageError(`${other} and ${path} are both device ${name}. Write --from NAME=FILE`);
    if (!DEVICE_NAME.test(name)) throw usageError(`${text} gives no valid device name. Write --from NAME=FILE`);
    paths.set(name, path);
  }
  return paths;
}
