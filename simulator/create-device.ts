import type { XmlElement } from "../codec/xml/xml-element.ts";
import { formatDiagnostic } from "../model/diagnostic.ts";
import type { Schema } from "../model/schema.ts";
import { parseCanonicalPath } from "../model/values/canonical-value.ts";
import {
  type CompileOptions,
  type FeatureSelection,
  type YangSource,
  compileYang,
} from "../model/yang/compile-yang.ts";
import type { Mirror } from "./datastore/mirrors.ts";
import { moduleLibrary } from "./datastore/module-library.ts";
import type { Quirk } from "./datastore/quirks.ts";
import type { WithDefaultsMode } from "./datastore/with-defaults.ts";
import { type Clock, Device, type ReceivedEdit } from "./device.ts";
import { type FamilyName, families } from "./families/families.ts";
import { RecordedConfig } from "./families/recorded-config.ts";
import { readConfigText } from "./faults/device-faults.ts";
import type { SimulatedNetwork } from "./operational/network.ts";
import type { StateLeaf } from "./operational/state-tree.ts";
import { type DeviceOffer, capabilityUris, defaultOffer } from "./protocols/netconf/offer.ts";
import { SimulatorError } from "./simulator-error.ts";

export interface DeviceSettings {
  /** Only for messages. */
  readonly name: string;
  /** The texts of all modules, imported ones and submodules included. */
  readonly modules: readonly YangSource[];
  /** Names of the implemented modules. Default: all. */
  readonly implement?: readonly string[];
  /** Enabled features by module. A module that is not named has all its features that the family has. */
  readonly features?: Readonly<Record<string, readonly string[]>>;
  /** The modules compiled with `compileOptions`, for callers that cache large sets. */
  readonly schema?: Schema;
  /** Sets the defaults of `offer` and adds quirks. */
  readonly family?: FamilyName;
  /** Left out: an empty configuration. A `<config>` or `<data>` element, or the data elements by themselves. */
  readonly initialConfigXml?: string;
  /** Short for the basic mode in `offer.withDefaults`. */
  readonly withDefaults?: WithDefaultsMode;
  /** Differences from `defaultOffer`. */
  readonly offer?: Partial<DeviceOffer>;
  readonly quirks?: readonly Quirk[];
  /** Modules and configuration come from a real device: their faults are tolerated and served unchanged. */
  readonly recorded?: boolean;
  /** Capabilities to send instead of the generated ones. A list without a base capability replaces only the modules. */
  readonly hello?: readonly string[];
  /** Devices in one network can establish BGP sessions. */
  readonly network?: SimulatedNetwork;
  /** State that the device cannot derive, such as routes. It replaces derived leafs, and ignores the configuration. */
  readonly fixedState?: readonly StateLeaf[];
  /** Time that a change of running takes to show in the operational state. Default: 0. */
  readonly stateDelayMs?: number;
  /** Groups of leaf paths; a write to one leaf changes its whole group. */
  readonly mirrors?: readonly (readonly string[])[];
}

export function createDevice(settings: DeviceSettings, onEdit: (edit: ReceivedEdit) => void): Device {
  const schema = settings.schema ?? compileModules(settings);
  const offer = offerOf(settings);
  const library = moduleLibrary(settings.modules, schema, settings.implement);
  const config = parsedConfig(settings.initialConfigXml ?? "", "the initial configuration");
  const recording = settings.recorded === true ? new RecordedConfig(schema, offer.dialect, config) : undefined;
  const device = new Device({
    schema,
    library,
    offer,
    recording,
    skippedMusts: settings.family && families[settings.family].dialectMusts,
    onEdit,
    capabilities: capabilityUris(offer, library, settings.hello),
    quirks: [...(settings.family === undefined ? [] : families[settings.family].quirks), ...(settings.quirks ?? [])],
    mirrors: (settings.mirrors ?? []).map((paths) => mirrorOf(schema, paths)),
    network: settings.network,
    fixedState: settings.fixedState,
    stateDelayMs: settings.stateDelayMs,
    clock: systemClock,
  });
  const errors = recording === undefined ? device.load(config) : [];
  if (errors.length > 0) throw new SimulatorError(`the initial configuration of ${settings.name} is not valid`, errors);
  return device;
}

export function compileOptions(settings: DeviceSettings): CompileOptions {
  return {
    implement: settings.implement?.map((name) => ({ name })) ?? "all",
    features: featureSelection(settings),
    tolerant: settings.recorded === true,
  };
}

export function compileModules(settings: DeviceSettings): Schema {
  const { name, modules } = settings;
  const compiled = compileYang(modules, compileOptions(settings));
  if (compiled.kind === "ok") return compiled.value;
  throw new SimulatorError(
    `the modules of ${name} do not compile:\n${compiled.diagnostics.map(formatDiagnostic).join("\n")}`,
  );
}

function featureSelection({ features = {}, family }: DeviceSettings): FeatureSelection {
  const allExcept = new Map(Object.entries(features).map(([module, names]) => [module, new Set(names)]));
  const absent = family && families[family].absentFeatures;
  return { allExcept, ...(absent && { absent }) };
}

function offerOf({ family, offer: overrides, withDefaults: basicMode }: DeviceSettings): DeviceOffer {
  const offer = { ...defaultOffer, ...(family === undefined ? {} : families[family].offer), ...overrides };
  return basicMode === undefined ? offer : { ...offer, withDefaults: { ...offer.withDefaults, basicMode } };
}

function mirrorOf(schema: Schema, paths: readonly string[]): Mirror {
  return paths.map((text) => {
    const resolved = parseCanonicalPath(schema, text);
    if (resolved.kind === "error" || resolved.value.schema?.kind !== "leaf") {
      throw new SimulatorError(`mirrors: ${text} is not the path of a leaf`);
    }
    return { path: resolved.value.path, leaf: resolved.value.schema };
  });
}

/** Monotonic, so that a confirmed commit's time does not jump with the machine's. */
const systemClock: Clock = {
  now: () => performance.timeOrigin + performance.now(),
  schedule: (milliseconds, callback) => {
    const timer = setTimeout(callback, milliseconds);
    return () => {
      clearTimeout(timer);
    };
  },
};

export function parsedConfig(xml: string, what: string): readonly XmlElement[] {
  const read = readConfigText(xml);
  if (read.kind === "error") throw new SimulatorError(`${what} cannot be read: ${read.message}`);
  return read.config;
}
