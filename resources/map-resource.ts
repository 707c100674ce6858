/** Maps one resource to the data nodes of one device. */
import { capabilitiesOf } from "./families.ts";
import type { ModelFamily } from "./family.ts";
import { ConfigNode } from "./mapping/config-node.ts";
import type { Mapping, ResourceError } from "./mapping/mapping.ts";

export interface Resource {
  readonly kind: string;
  /** Output of the kind's schema. */
  readonly spec: unknown;
  readonly providerConfig: unknown;
}

export function mapResource(
  { kind, spec, providerConfig }: Resource,
  family: ModelFamily,
  device: Pick<Mapping, "schema" | "desired">,
): Pick<Mapping, "items" | "errors"> {
  const capability = capabilitiesOf(family).get(kind);
  if (capability === undefined) {
    const message = `model family ${family.name} has no kind ${kind}`;
    return { items: [], errors: [{ reason: "CapabilityMissing", field: "", message }] };
  }
  const mapping: Mapping = { ...device, items: [], errors: [] };
  const root = new ConfigNode(mapping);
  for (const [field, value] of Object.entries(spec ?? {})) {
    const reason = capability.unsupported?.[field];
    if (reason !== undefined && value !== undefined) root.refuse("UnsupportedField", field, reason);
  }
  const request = { spec, root, providerConfig };
  for (const entry of capability.delete(request)) entry.create("subtree");
  capability.ensure(request);
  return { items: mapping.items, errors: distinct(mapping.errors) };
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
