/** Maps one resource to the data nodes of one device. */
import { listsInside, unlistedNodes } from "./mapping/exclusive.ts";
import { type DeviceConfig, type Reading, type ResourceReader, resourceKey, subjectKey } from "./read-resources.ts";
import { KINDS, capabilitiesOf } from "./families.ts";
import type { Found, ModelFamily } from "./family.ts";
import { ConfigNode } from "./mapping/config-node.ts";
import type { Mapping } from "./mapping/mapping.ts";
import type { ResourceError } from "./mapping/errors.ts";

export interface Resource {
  readonly kind: string;
  /** Output of the kind's schema. */
  readonly spec: unknown;
  readonly providerConfig: unknown;
  /** Of an exclusive resource: the `exclusiveFields` that it gives. */
  readonly exclusive?: readonly string[] | undefined;
}

/** The objects of the device before the submission. */
export interface EarlierObjects {
  /** Without the nodes that the submitted services created in earlier puts. */
  readonly found: ResourceReader;
  /** With them. */
  readonly stored: ResourceReader;
}

export function mapResource(
  { kind, spec, providerConfig, exclusive }: Resource,
  family: ModelFamily,
  device: DeviceConfig,
  before: EarlierObjects,
): Pick<Mapping, "items" | "errors"> & { readonly staysDisabled?: boolean } {
  const capability = capabilitiesOf(family).get(kind);
  if (capability === undefined) {
    const message = `model family ${family.name} has no kind ${kind}`;
    return { items: [], errors: [{ reason: "CapabilityMissing", field: "", message }] };
  }
  const existing = existingObject(kind, spec, before.found(kind, providerConfig));
  const mapping: Mapping = { ...device, isExisting: existing !== undefined, items: [], errors: [], exclusive: [] };
  const root = new ConfigNode(mapping);
  for (const [field, value] of Object.entries(spec ?? {})) {
    const reason = capability.unsupported?.[field];
    if (reason !== undefined && value !== undefined) root.refuse("UnsupportedField", field, reason);
  }
  const stored = (): unknown => before.stored(kind, providerConfig).found.get(resourceKey(kind, spec))?.spec;
  for (const { field, message } of KINDS.get(kind)?.refusals?.(spec, stored) ?? [])
    root.refuse("InvalidArgument", field, message);
  const implied = existing ? lastRule({ kind, spec, providerConfig }, stored, root) : KINDS.get(kind)?.defaults?.(spec);
  const request = {
    spec: withDefaults(spec, implied),
    root,
    providerConfig,
    existing,
    stored,
    isExclusive: exclusive !== undefined,
  };
  const objects = capability.delete(request).map((entry) => entry.create("subtree").path);
  capability.ensure(request);
  const unlisted = unlistedNodes(mapping);
  if (exclusive?.length === 0) {
    const fields = KINDS.get(kind)?.exclusiveFields ?? [];
    root.refuse("InvalidArgument", "", `exclusive needs a list; give ${fields.join(" or ")}, or remove exclusive`);
  }
  for (const field of mapping.errors.length === 0 ? (exclusive ?? []) : []) {
    if (capability.exclusive !== undefined) {
      capability.exclusive({ ...request, root: root.for(field) }, field);
      continue;
    }
    if (mapping.items.some((item) => item.exclusive)) continue;
    const lists = listsInside(objects, mapping.items, field);
    if (lists.length === 0)
      root.refuse("UnsupportedField", field, "it maps to no list entries here, so it cannot be exclusive");
    mapping.items.push(...lists);
  }
  return {
    items: [...mapping.items, ...unlisted],
    errors: distinct(mapping.errors),
    staysDisabled: staysDisabled(kind, spec, existing),
  };
}

/** A resource that omits `enabled` leaves an object that is shut down as it is. */
function staysDisabled(kind: string, spec: unknown, existing: Partial<Found> | undefined): boolean {
  const isGiven = Object.entries(spec ?? {}).some(([field, value]) => field === "enabled" && value !== undefined);
  return !isGiven && existing?.spec !== undefined && KINDS.get(kind)?.identify(existing.spec).disabled === true;
}

/** An object that the service itself created does not count, even if another service has come to share it. */
function existingObject(kind: string, spec: unknown, { found, unread }: Reading): Partial<Found> | undefined {
  const key = resourceKey(kind, spec);
  const object = found.get(key) ?? unread.find((each) => subjectKey(kind, each) === key);
  // The entry is hidden if another service needs only something below it.
  const entry = object?.nodes[0];
  return entry !== undefined && (entry.isOwn || entry.wasOwn()) ? undefined : object;
}

/** An existing filter keeps its last rule. Without the service's own matches, an entry could pass for that rule. */
function lastRule({ kind, spec }: Resource, stored: () => unknown, root: ConfigNode): object {
  const known = KINDS.get(kind);
  if (known?.endsOpen === undefined || otherwiseOf(spec) !== undefined) return {};
  const present = stored();
  const otherwise = otherwiseOf(present);
  const refuse = (reason: string): void => {
    root.refuse("InvalidArgument", "otherwise", `${reason}; state otherwise`);
  };
  if (present === undefined) refuse(`the present ${kind} cannot be read as a resource, so its last rule is not known`);
  // The entry would be read as the last rule, and so would stay when it is deleted from the resource.
  else if (known.endsOpen(spec) && !known.endsOpen(present) && otherwise !== "permit" && otherwise !== "accept")
    refuse(`the last entry lets everything through, which the present ${kind} does not`);
  return { otherwise };
}

function otherwiseOf(spec: unknown): unknown {
  return Reflect.get(spec ?? {}, "otherwise");
}

function withDefaults(spec: unknown, defaults: object | undefined): unknown {
  const given = Object.entries(spec ?? {}).filter(([, value]) => value !== undefined);
  return { ...defaults, ...Object.fromEntries(given) };
}

/** One error for each field and reason. If a node is missing that every resource of the kind needs, the device lacks the kind. */
function distinct(errors: readonly ResourceError[]): ResourceError[] {
  const missing = errors.find(({ reason, field }) => reason === "UnsupportedField" && field === "");
  if (missing !== undefined) return [{ ...missing, reason: "CapabilityMissing" }];
  const first = new Map<string, ResourceError>();
  for (const error of errors) {
    const key = `${error.reason} ${error.field}`;
    if (!first.has(key)) first.set(key, error);
  }
  return [...first.values()];
}
