/** Compares a stored service with its file, without keeping or compiling the file. */
import serialize from "canonicalize";
import type { FiledDefinition, FiledService } from "../../../graph/access/origin-files-log.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { isSelector } from "../../../model/device-selector.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import type { InstanceDocument } from "../../../services/documents/document-types.ts";
import { inputsOf, writtenData } from "../../../services/inputs/record-inputs.ts";
import { type InstanceInputs, writtenOnRemove } from "../../../services/instance-details.ts";
import { POOL_PREFIX } from "../../../services/pools/extent.ts";
import { type Spellings, spellingEntries } from "../../../services/documents/parameter-spellings.ts";

export type StoredDocument = Pick<ServiceState, "definition" | "parameters" | "targets" | "details">;

/** `ids` has the devices by name. */
export function filedService(
  instance: InstanceDocument,
  directory: string,
  ids: ReadonlyMap<string, string>,
): FiledService {
  const { name, definition, parametersJson } = instance;
  const inputs = inputsOf(instance, []);
  const data = writtenData(instance);
  return {
    name,
    directory,
    content: contentDigest(definition.name, serialize(parametersJson) ?? "", inputs),
    wording: wordingDigest(inputs, data && Object.fromEntries(spellingEntries(data))),
    file: instance.position.source.split("/").at(-1),
    selectors: inputs.targets.filter(isSelector),
    devices: inputs.targets.flatMap((target) => ids.get(target) ?? []),
    version: definition.version,
    pinned: inputs.pinned,
  };
}

function contentDigest(definition: string, parameters: string, inputs: InstanceInputs | undefined): string {
  return digestOf(JSON.stringify([definition, parameters, inputs?.team, writtenOnRemove(inputs)]));
}

function wordingDigest({ description }: InstanceInputs, spellings: Spellings = {}): string {
  return digestOf(serialize({ description, spellings }) ?? "");
}

/** Whether a document is unchanged, apart from its name and place. Devices that left the inventory do not count. */
export function isSameFile(last: FiledService, next: FiledService, devices: Surroundings["devices"]): boolean {
  const key = ({ content, selectors, devices: ids, version, pinned }: FiledService): string =>
    JSON.stringify([content, selectors, ids.filter((id) => devices.has(id)).sort(), version, pinned]);
  return key(last) === key(next) && (last.wording ?? next.wording) === next.wording;
}

/** Whether the service has the file's document, whichever text of its definition it was compiled with. */
export function hasFiledDocument(
  service: StoredDocument,
  file: FiledService,
  devices: Surroundings["devices"],
): boolean {
  const { inputs, spellings } = service.details ?? {};
  if (inputs && file.wording !== undefined && file.wording !== wordingDigest(inputs, spellings)) return false;
  return matchesFile(service, file, { definitions: new Map(), devices });
}

interface Surroundings {
  /** Those of the same commit, by name. */
  readonly definitions: ReadonlyMap<string, FiledDefinition>;
  /** The names of the devices in the inventory, by id. */
  readonly devices: ReadonlyMap<string, string>;
}

/** What a selector matches, and the values of labels and variables, are not part of a file. */
export function matchesFile(
  service: StoredDocument,
  file: FiledService,
  { definitions, devices }: Surroundings,
): boolean {
  const { definition, parameters, details } = service;
  const own = { ...definition, pinned: file.version !== undefined };
  const hasOtherRules = [own, ...(details?.documents ?? [])].some(({ name, version, document, pinned }) => {
    const filed = name.startsWith(POOL_PREFIX) ? undefined : definitions.get(name);
    return filed !== undefined && filed.document !== document && (pinned !== true || filed.version === version);
  });
  return (
    contentDigest(definition.name, parameters, details?.inputs) === file.content &&
    (file.pinned ? file.version === definition.version : details?.inputs?.pinned !== true) &&
    !hasOtherRules &&
    hasFiledTargets(service, file, devices)
  );
}

function hasFiledTargets(
  { targets, details }: StoredDocument,
  file: FiledService,
  devices: Surroundings["devices"],
): boolean {
  const written = new Set(details?.inputs?.targets ?? file.selectors);
  const [stored, named] = [new Set(targets), new Set(file.devices)];
  const isSelected = (id: string): boolean => file.selectors.length > 0 && !written.has(devices.get(id) ?? "");
  return (
    [...written].filter(isSelector).join() === [...new Set(file.selectors)].join() &&
    file.devices.every((id) => stored.has(id) || !devices.has(id)) &&
    targets.every((id) => named.has(id) || isSelected(id))
  );
}
