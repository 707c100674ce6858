/** Writes stored documents as YAML that means the same when it is put again. */
import { isSelector, namesIn } from "../../model/device-selector.ts";
import { KINDS } from "../../resources/families.ts";
import type { ServiceState } from "../desired-state.ts";
import { Verbatim, entriesOf, fieldText, isCollection } from "../discovery/document-text.ts";
import type { Spellings } from "../documents/parameter-spellings.ts";
import { DELETE_OBJECT, writtenOnRemove } from "../instance-details.ts";
import type { Inventory } from "./inventory.ts";
import { isPlaceholder } from "../review/parameter-secrets.ts";

type Service = Pick<ServiceState, "name" | "definition" | "parameters" | "targets" | "details">;
type Fields = Readonly<Record<string, unknown>>;

const FIELD_ORDER = [
  "kind",
  "name",
  "definition",
  "version",
  "pinned",
  "description",
  "team",
  "onRemove",
  "targets",
  "parameters",
];

export function documentYaml(document: Fields): string {
  const rank = (key: string): number => (FIELD_ORDER.includes(key) ? FIELD_ORDER.indexOf(key) : FIELD_ORDER.length);
  return entriesOf(document)
    .sort(([a], [b]) => rank(a) - rank(b))
    .map(([key, value]) => fieldText(key, value))
    .join("");
}

export function isResource({ definition }: Pick<Service, "definition">): boolean {
  return KINDS.has(definition.name);
}

export interface VersionFields {
  readonly version?: string;
  readonly pinned?: false;
}

export interface InstanceWriting extends VersionFields {
  readonly inventory: Inventory;
  /** For an instance without recorded inputs: whether a string that looks like a large integer was one. */
  readonly hasLargeIntegers?: boolean;
}

export function instanceYaml(
  service: Service,
  { inventory, version, pinned, hasLargeIntegers }: InstanceWriting,
): string {
  const { name, definition, details } = service;
  const written = details?.inputs?.targets;
  const parameters = restored(storedParameters(service), service, hasLargeIntegers === true);
  return documentYaml({
    kind: "service",
    name,
    definition: definition.name,
    version,
    pinned,
    description: details?.inputs?.description,
    team: details?.inputs?.team,
    onRemove: writtenOnRemove(details?.inputs),
    targets:
      written === undefined
        ? service.targets.flatMap((id) => inventory.device(id)?.name ?? []).sort()
        : presentTargets(written, service, inventory),
    parameters: entriesOf(parameters).length === 0 ? undefined : parameters,
  });
}

/** `document` is the resource's stored definition, which is its whole document. */
export function resourceYaml(service: Service, document: Fields, inventory: Inventory): string {
  const { targets, spec } = document;
  return documentYaml({
    ...document,
    name: service.name,
    ...(service.details?.inputs?.deletesObjects && { onRemove: DELETE_OBJECT }),
    targets: Array.isArray(targets) ? presentTargets(targets.map(String), service, inventory) : targets,
    spec: restored(spec, service, false),
  });
}

/** With the present names of renamed devices, and without removed ones unless nothing else is left. */
export function presentTargets(
  written: readonly string[],
  service: Pick<Service, "targets">,
  inventory: Inventory,
): readonly string[] {
  const present = written
    .flatMap(namesIn)
    .flatMap((target) =>
      isSelector(target) ? target : inventory.resolve(target, service.targets).map(({ name }) => name),
    );
  return present.length === 0 ? written : [...new Set(present)];
}

/** With the keys of each map in the written order. */
export function storedParameters({ parameters, details }: Pick<Service, "parameters" | "details">): unknown {
  const visit = (value: unknown, path: readonly (string | number)[]): unknown => {
    if (Array.isArray(value)) return value.map((item, index) => visit(item, [...path, index]));
    if (!isCollection(value)) return value;
    const ranks = new Map(details?.inputs?.keyOrders?.[JSON.stringify(path)]?.map((key, rank) => [key, rank]));
    const members = entriesOf(value).sort(([a], [b]) => (ranks.get(a) ?? 0) - (ranks.get(b) ?? 0));
    return Object.fromEntries(members.map(([key, each]) => [key, visit(each, [...path, key])]));
  };
  return visit(JSON.parse(parameters), []);
}

/** Puts back the spellings and large integers that JSON lost. */
function restored(json: unknown, { details }: Service, hasLargeIntegers: boolean): unknown {
  const spellings: Spellings = details?.spellings ?? {};
  const integers = new Set(details?.inputs?.integers);
  const visit = (value: unknown, path: readonly (string | number)[]): unknown => {
    if (Array.isArray(value)) return value.map((item, index) => visit(item, [...path, index]));
    if (isCollection(value))
      return Object.fromEntries(entriesOf(value).map(([key, each]) => [key, visit(each, [...path, key])]));
    if (isPlaceholder(value)) return value;
    const key = JSON.stringify(path);
    const spelling = spellings[key];
    if (spelling !== undefined) return new Verbatim(spelling);
    const isInteger = typeof value === "string" && (integers.has(key) || (hasLargeIntegers && isLargeInteger(value)));
    return isInteger ? BigInt(value) : value;
  };
  return visit(json, []);
}

function isLargeInteger(text: string): boolean {
  return /^-?[1-9]\d*$/u.test(text) && !Number.isSafeInteger(Number(text));
}
