/** Compares what an instance was compiled from with the present devices and documents. */
import { appendTo } from "../../model/grouped.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { KINDS, RECORDED_FAMILIES } from "../../resources/families.ts";
import type { ModelFamily } from "../../resources/family.ts";
import type { DefinitionWrite, DeviceId, ServiceState } from "../desired-state.ts";
import type { UsedDocument } from "../instance-details.ts";
import { changedKinds, kindVersion } from "../resources/mapping-versions.ts";
import { CONFIG_PREFIX } from "../resources/resource-documents.ts";
import { valueText } from "./input-log.ts";
import { Inventory, type InventoryDevice } from "./inventory.ts";
import type { OutdatedReason } from "./outdated-reason.ts";

export interface PresentInputs {
  readonly inventory: Inventory;
  readonly definitions: ReadonlyMap<string, DefinitionWrite>;
  readonly isImported: (device: DeviceId) => boolean;
}

type Service = Pick<ServiceState, "definition" | "targets" | "details">;

/** Make it once for all instances. A later definition replaces an earlier one of its name. */
export function presentInputs(
  devices: readonly InventoryDevice[],
  definitions: readonly DefinitionWrite[],
  isImported: PresentInputs["isImported"] = () => true,
): PresentInputs {
  const byName = new Map(definitions.map((each) => [each.name, each]));
  return { inventory: new Inventory(devices), definitions: byName, isImported };
}

/**
 * Empty if no recorded input has changed; an instance without `details.inputs` has only its definition and families.
 * These are no inputs: pools, the values behind `secretRef`, a device's modules and profile, and its other configuration.
 */
export function outdatedReasons(
  service: Service,
  present: PresentInputs,
  written = service.details?.inputs?.targets,
): readonly OutdatedReason[] {
  return [
    ...definitionReasons(service, present),
    ...(service.details?.documents ?? []).flatMap((used) => documentReasons(used, present)),
    ...(written === undefined ? [] : targetReasons(service, written, present)),
    ...metadataReasons(service, present),
    ...RECORDED_FAMILIES.flatMap((family) => familyReasons(service, family, present)),
  ];
}

function definitionReasons({ definition, details }: Service, { definitions }: PresentInputs): OutdatedReason[] {
  const { name, version, document } = definition;
  const now = KINDS.has(name) ? undefined : definitions.get(name);
  if (now === undefined || now.document === document) return [];
  const reason = { kind: "definition", name, message: changeText(`definition ${name}`, version, now) } as const;
  if (now.version === version) return [{ ...reason, remedy: "refresh" }];
  // Without inputs it is unknown whether the version is pinned, so only an upgrade changes it.
  if (details?.inputs !== undefined && details.inputs.pinned !== true)
    return [{ ...reason, remedy: "refresh", version: now.version }];
  const message = details?.inputs === undefined ? reason.message : `${reason.message}, which is pinned`;
  return [{ ...reason, message, remedy: "upgrade", version: now.version }];
}

function changeText(subject: string, version: string, now: DefinitionWrite): string {
  return now.version === version
    ? `${subject} changed under version ${version}`
    : `${subject} is at version ${now.version}; the service uses ${version}`;
}

function documentReasons(used: UsedDocument, { definitions }: PresentInputs): OutdatedReason[] {
  const now = definitions.get(used.name);
  if (now?.document === used.document) return [];
  if (used.name.startsWith(CONFIG_PREFIX)) {
    const name = used.name.slice(CONFIG_PREFIX.length);
    const message = `providerConfig ${name} ${now === undefined ? "was removed" : "changed"}`;
    return [{ kind: "vendor-document", name, message, remedy: "refresh" }];
  }
  // Any other name with a dot is a pool. A nested version is pinned by the outer definition, which has not changed.
  if (used.name.includes(".") || now === undefined || (used.pinned === true && now.version !== used.version)) return [];
  const message = changeText(`nested definition ${used.name}`, used.version, now);
  return [{ kind: "nested-definition", name: used.name, message, remedy: "refresh" }];
}

function targetReasons(
  { targets }: Service,
  written: readonly string[],
  { inventory, isImported }: PresentInputs,
): OutdatedReason[] {
  const unmatched = new Set(targets);
  const matched = new Set<InventoryDevice>();
  for (const target of written) for (const each of inventory.resolve(target, targets)) matched.add(each);
  const added = [...matched].filter(({ id }) => !unmatched.delete(id));
  const names = (imported: boolean): string[] =>
    added.filter(({ id }) => isImported(id) === imported).map(({ name }) => name);
  const gone = [...unmatched].map((id) => inventory.device(id)?.name ?? id);
  return [
    ...onDevices({ kind: "not-covered", remedy: "refresh" }, "targeted but not covered:", names(true)),
    ...onDevices({ kind: "not-imported", remedy: "import" }, "targeted but not imported yet:", names(false)),
    ...onDevices({ kind: "no-longer-matches", remedy: "refresh" }, "covered but no longer targeted:", gone),
  ];
}

function metadataReasons({ details }: Service, { inventory }: PresentInputs): OutdatedReason[] {
  if (details?.inputs === undefined) return [];
  const recorded = new Map(details.inputs.metadata?.map((each) => [each.device, each]));
  const changed = { label: new Map<string, string[]>(), variable: new Map<string, string[]>() };
  const renamed: string[] = [];
  for (const read of recorded.values()) {
    const device = inventory.device(read.device);
    if (device === undefined) continue;
    if (read.name !== undefined && read.name !== device.name) renamed.push(device.name);
    for (const name of changedNames(read.labels, read.allLabels, device.labels))
      appendTo(changed.label, name, device.name);
    for (const name of changedNames(read.variables, read.allVariables, device.variables))
      appendTo(changed.variable, name, device.name);
  }
  const configured = (details.resources ?? [])
    .flatMap(({ device }) => inventory.device(device) ?? [])
    .filter(({ id, providerConfigRef }) => providerConfigRef !== recorded.get(id)?.providerConfigRef)
    .map(({ name }) => name);
  return [
    ...onDevices({ kind: "renamed", remedy: "refresh" }, "the device name changed on", renamed),
    ...(["label", "variable"] as const).flatMap((kind) =>
      [...changed[kind].keys()]
        .sort()
        .flatMap((name) =>
          onDevices({ kind, name, remedy: "refresh" }, `${kind} ${name} changed on`, changed[kind].get(name) ?? []),
        ),
    ),
    ...onDevices({ kind: "provider-config", remedy: "refresh" }, "the choice of providerConfig changed on", configured),
  ];
}

function changedNames(
  read: Readonly<Record<string, string>> = {},
  isWhole = false,
  now: Readonly<Record<string, unknown>> = {},
): readonly string[] {
  return Object.keys(isWhole ? { ...read, ...now } : read).filter((name) => read[name] !== valueText(now, name));
}

/** A new version of a family includes those of its kinds. */
function familyReasons({ details }: Service, family: ModelFamily, { inventory }: PresentInputs): OutdatedReason[] {
  const { name, version } = family;
  const ofFamily: string[] = [];
  const byKind = new Map<string, string[]>();
  for (const record of details?.resources ?? []) {
    const device = record.family === name ? inventory.device(record.device) : undefined;
    if (device === undefined) continue;
    if (record.familyVersion !== version) ofFamily.push(device.name);
    else for (const kind of changedKinds(family, record)) appendTo(byKind, kind, device.name);
  }
  const reason = (subject: string, now: number, devices: readonly string[]): OutdatedReason[] =>
    onDevices({ kind: "family", name, remedy: "refresh" }, `${subject} is now at version ${String(now)} for`, devices);
  return [
    ...reason(`model family ${name}`, version, ofFamily),
    ...[...byKind].flatMap(([kind, devices]) =>
      reason(`${kind} of model family ${name}`, kindVersion(family, kind), devices),
    ),
  ];
}

function onDevices(
  reason: Pick<OutdatedReason, "kind" | "name" | "remedy">,
  text: string,
  names: readonly string[],
): OutdatedReason[] {
  if (names.length === 0) return [];
  const devices = [...names].sort();
  return [{ ...reason, devices, message: `${text} ${namesText(devices)}` }];
}

/** With these, a service still gives the output of its last put. */
const HARMLESS: readonly OutdatedReason["kind"][] = ["family", "renamed", "not-imported"];

/** The first reason for which a put of the unchanged document may change a device. */
export function outputReason(service: ServiceState, present: PresentInputs): OutdatedReason | undefined {
  return outdatedReasons(service, present).find(({ kind }) => !HARMLESS.includes(kind));
}
