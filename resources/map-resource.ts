/** Maps one resource to the data nodes of one device, as an edit from its previous document. */
import { listsInside, unlistedNodes } from "./mapping/exclusive.ts";
import type { DeviceConfig } from "./read-resources.ts";
import { KINDS, capabilitiesOf } from "./families.ts";
import type { Capability, Found, ModelFamily, ResourceRequest } from "./family.ts";
import { replaceableLists } from "./lists.ts";
import { NATIVE } from "./kinds/native.ts";
import { mappedChange } from "./mapping/added-nodes.ts";
import { ConfigNode } from "./mapping/config-node.ts";
import type { Kind } from "./kinds/kind.ts";
import { type Mapping, type MappingOutput, newMapping } from "./mapping/mapping.ts";
import { storedNodes } from "./mapping/stored-nodes.ts";
import type { ResourceError } from "./mapping/errors.ts";

export interface Resource {
  readonly kind: string;
  /** Output of the kind's schema. */
  readonly spec: unknown;
  readonly providerConfig: unknown;
  /** The section for the device's family. */
  readonly layout?: unknown;
  readonly exclusive?: boolean | undefined;
  /** Of an exclusive resource: the lists that it gives. */
  readonly replaced?: readonly string[] | undefined;
}

/** What the resource starts from. */
export interface Edit extends Pick<ResourceRequest<unknown>, "previous" | "present" | "existing" | "isRepair"> {
  /** By field, the identities of the items that must go. */
  readonly dropped: ReadonlyMap<string, readonly string[]>;
}

export function mapResource(
  resource: Resource,
  family: ModelFamily,
  device: DeviceConfig,
  { previous, present, existing, dropped, isRepair }: Edit,
): MappingOutput & { readonly staysDisabled?: boolean } {
  const { spec, providerConfig, exclusive } = resource;
  const [kind, capability] = [KINDS.get(resource.kind), capabilitiesOf(family).get(resource.kind)];
  const mapping = newMapping(device, existing !== undefined);
  if (kind === undefined || capability === undefined) {
    const message = `model family ${family.name} has no kind ${resource.kind}`;
    return { ...mapping, errors: [{ reason: "CapabilityMissing", field: "", message }] };
  }
  const root = new ConfigNode(mapping);
  for (const [field, value] of Object.entries(spec ?? {})) {
    const reason = capability.unsupported?.[field] ?? capability.lacks?.[field];
    if (reason !== undefined && value !== undefined) root.refuse("UnsupportedField", field, reason);
  }
  for (const { field, message } of kind.refusals?.(spec, present?.spec) ?? [])
    root.refuse("InvalidArgument", field, message);
  const request: ResourceRequest<unknown> = {
    root,
    providerConfig,
    previous,
    present,
    existing,
    exclusive,
    isRepair,
    layout: resource.layout ?? {},
    spec: withDefaults(spec, existing ? lastRule(resource, present?.spec, root) : kind.defaults?.(spec)),
    replaces: (field) => exclusive === true && resource.replaced?.includes(field) === true,
    dropped: (field) => dropped.get(field) ?? [],
  };
  const objects = capability.delete(request).map((entry) => entry.create("subtree").path);
  capability.ensure(request);
  if (resource.kind !== NATIVE) family.refuseCommitFailures?.(mappedChange(mapping));
  const unlisted = unlistedNodes(mapping);
  if (exclusive === true) watchLists(resource.replaced ?? [], { kind, capability, request, mapping, objects });
  const stored = storedNodes(mapping);
  return {
    staysDisabled: staysDisabled(kind, spec, existing),
    ...mapping,
    items: [...stored.items, ...unlisted],
    errors: distinct(mapping.errors.length > 0 ? mapping.errors : stored.errors),
  };
}

interface Ensured {
  readonly kind: Kind;
  readonly capability: Capability;
  readonly request: ResourceRequest<unknown>;
  readonly mapping: Mapping;
  readonly objects: readonly ConfigNode["path"][];
}

/** Claims the lists of an exclusive resource, so that a later entry makes its service inconsistent. */
function watchLists(fields: readonly string[], { kind, capability, request, mapping, objects }: Ensured): void {
  const { root } = request;
  if (fields.length === 0) {
    const lists = replaceableLists(kind).join(" or ");
    // An edit may take the last list away, as when a discovered trunk becomes an access port.
    if (request.previous !== undefined) root.warn("", `exclusive has no effect without ${lists}; remove it`);
    else root.refuse("InvalidArgument", "", `exclusive needs a list; give ${lists}, or remove exclusive`);
  }
  for (const field of mapping.errors.length === 0 ? fields : []) {
    if (kind.lists?.[field]?.isWatched !== true) continue;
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
}

/** A resource that omits `enabled` leaves an object that is shut down as it is. */
function staysDisabled(kind: Kind, spec: unknown, existing: Partial<Found> | undefined): boolean {
  const isGiven = Object.entries(spec ?? {}).some(([field, value]) => field === "enabled" && value !== undefined);
  return !isGiven && existing?.spec !== undefined && kind.identify(existing.spec).disabled === true;
}

/** An existing filter keeps its last rule. */
function lastRule({ kind, spec }: Resource, present: unknown, root: ConfigNode): object {
  const known = KINDS.get(kind);
  if (known?.endsOpen === undefined || otherwiseOf(spec) !== undefined) return {};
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
