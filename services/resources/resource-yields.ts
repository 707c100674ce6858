/** Turns one resource into yields, and the errors of its family into diagnostics with positions. */
import { isRefusedKey } from "../compile/leaf-yield.ts";
import { hasSecretValue } from "../../plan/device/secrets/possible-secrets.ts";
import { positionAt } from "../../codec/yaml/read-yaml.ts";
import { type Diagnostic, type Result, type SourcePosition, failure, mapOk, ok } from "../../model/diagnostic.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { KINDS } from "../../resources/families.ts";
import type { ModelFamily } from "../../resources/family.ts";
import { mapResource } from "../../resources/map-resource.ts";
import { type ResourceReader, objectIn } from "../../resources/read-resources.ts";
import type {
  BridgeIds,
  ConfigView,
  MappingOutput,
  ResourceItem,
  ResourceNote,
} from "../../resources/mapping/mapping.ts";
import type { Location } from "../../resources/mapping/location.ts";
import type { ResourceError } from "../../resources/mapping/errors.ts";
import { checkedReference, takesReference } from "../compile/secret-reference.ts";
import type { CompileTarget, Yield } from "../compile/yield.ts";
import type { FailedPrecondition, ResourceSummary } from "../instance-details.ts";
import type { Start, Starts } from "./edit-starts.ts";
import { providerConfigFor } from "./provider-config.ts";
import { fieldError, fieldName } from "./resource-spec.ts";
import type { ProviderConfig } from "../documents/document-types.ts";
import type { ExpandedResource, ResourceEdit } from "./resource-edit.ts";
import { chainText } from "../nested/chain-text.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { type ForeignEntryTest, inListedOrder } from "./listed-order.ts";
import type { KnownReadings } from "./native/known-readings.ts";
import type { PlacedSetting } from "./native/native-template.ts";

export interface MappedResource {
  readonly service: string;
  readonly resource: ExpandedResource;
  readonly summary: ResourceSummary;
  /** As far as the mapping got, if there are errors or failed preconditions. */
  readonly yields: readonly Yield[];
  readonly errors: readonly Diagnostic[];
  readonly preconditions: readonly FailedPrecondition[];
  /** Those of its object before the put. */
  readonly presentNodes?: readonly Location[] | undefined;
  /** Its list entry, if its own nodes may not show that. */
  readonly entry?: Location | undefined;
  /** Those of its yields that come from `native`, and the list entries that these need. */
  readonly native?: {
    readonly yields: readonly Yield[];
    readonly holders: readonly { readonly holder: string; readonly setting: PlacedSetting }[];
  };
  readonly edit?: Omit<ResourceEdit, "yields"> &
    Pick<Start, "earlierItems"> &
    Pick<MappingOutput, "listItems" | "successors"> & {
      /** By path, the nodes that must be absent for a field with a default, and that field. */
      readonly defaultAbsences: ReadonlyMap<string, string>;
    };
}

interface Pass {
  readonly view: ConfigView;
  /** Reads the configuration without the nodes that the submission takes away. */
  readonly read: ResourceReader;
  readonly starts: Starts;
  readonly isForeign: ForeignEntryTest;
  readonly bridgeIds: BridgeIds;
}

export interface MappingContext {
  readonly target: CompileTarget;
  readonly family: ModelFamily;
  readonly providerConfigs: ReadonlyMap<string, ProviderConfig>;
  /** By service, for those that keep the earlier text of a vendor document. */
  readonly keptConfigs?: ReadonlyMap<string, ReadonlyMap<string, ProviderConfig>> | undefined;
  readonly readings?: KnownReadings | undefined;
}

export function resourceYields(
  resource: ExpandedResource,
  { view, read, starts, isForeign, bridgeIds }: Pass,
  { target, family, providerConfigs, keptConfigs }: MappingContext,
): MappedResource {
  const { service, rule, spec, summary } = resource;
  const { kind, exclusive } = rule;
  const config = providerConfigFor(
    rule,
    { family: family.name, providerConfigRef: target.metadata?.providerConfigRef },
    keptConfigs?.get(service) ?? providerConfigs,
  );
  if (config.kind === "error")
    return { service, resource, summary, yields: [], errors: config.diagnostics, preconditions: [] };
  const providerConfig = config.value;
  const layout = resource.layouts?.get(family.name);
  const request = { kind, spec, providerConfig, layout, exclusive, replaced: resource.replaced };
  const start = starts.of(resource, request);
  const { origin, present, previous, dropped, isRepair } = start;
  const { isFilter, isOrdered } = KINDS.get(kind) ?? {};
  // A filter is replaced whole, and may not be readable without some of its nodes.
  const remaining = origin === "adopted" && !isFilter ? objectIn(read(kind, providerConfig), kind, spec) : undefined;
  const existing = origin === "adopted" && remaining?.spec === undefined ? present : remaining;
  const device = { schema: target.schema, desired: view, bridgeIds };
  const { items, errors, staysDisabled, warnings, deviations, meanings, drops, listItems, successors, unordered } =
    mapResource(request, family, device, { previous, present, existing, dropped, isRepair });
  const within = resource.chain === undefined ? "" : `in ${chainText(resource.chain.definitions)}: `;
  const results = items.map((item) => yieldOf(listItems.has(item.text) ? wholeItem(item) : item, resource, target));
  const yields = results.filter((each) => each.kind === "ok").map(({ value }) => value);
  const isListed = ({ relation }: Yield): boolean => kind === NATIVE || relation === "owns";
  const fixed = new Set([...unordered].filter((entry) => isForeign(entry, resource)));
  const terminal = errors.flatMap((each) =>
    each.reason === "FailedPrecondition" ? [] : resourceError(resource, each),
  );
  return {
    service,
    resource,
    summary: Object.assign({}, summary, staysDisabled === true && { disabled: true }, { origin }),
    yields: isOrdered ? inListedOrder(yields, isListed, fixed, kind === NATIVE ? items : []) : yields,
    errors: terminal.length > 0 ? terminal : results.flatMap((each) => (each.kind === "error" ? each.diagnostics : [])),
    preconditions: errors.map(({ field, message }) => ({
      message: `${within}${labelOf(resource)}: ${message}`,
      field: fieldName(stepsOf(field)),
      position: positionOf(resource, field),
    })),
    presentNodes: present?.nodes,
    edit: {
      previous,
      dropped,
      isRepair,
      before: start.before,
      unlisted: start.unlisted,
      earlierItems: start.earlierItems,
      predecessors: start.predecessors,
      succeeds: start.succeeds,
      resource,
      family,
      providerConfig,
      bridgeIds,
      listItems,
      successors,
      drops,
      warnings,
      deviations,
      meanings,
      defaultAbsences: defaultAbsences(resource, items),
    },
  };
}

function defaultAbsences(
  { rule, spec }: ExpandedResource,
  items: readonly ResourceItem[],
): ReadonlyMap<string, string> {
  const defaults = KINDS.get(rule.kind)?.defaults?.(spec) ?? {};
  const absences = items.filter(({ absent, field }) => absent === true && Object.hasOwn(defaults, field));
  return new Map(absences.map(({ text, field }) => [text, field]));
}

/** Removing the service deletes an entry that is an item of its document whole. */
export function wholeItem(item: ResourceItem): ResourceItem {
  const isEntry = item.schema.kind === "list" || item.schema.kind === "container";
  return isEntry && item.relation === "owns" && item.absent !== true ? { ...item, scope: "subtree" } : item;
}

export function resourceError(resource: ExpandedResource, { reason, field, message }: ResourceError): Diagnostic {
  const name = settingAt(resource, field) ? field : fieldName(stepsOf(field));
  return fieldError(reason, name, positionOf(resource, field), `${labelOf(resource)}: ${message}`);
}

export function resourceWarning(resource: ExpandedResource, note: ResourceNote): Diagnostic {
  return { ...resourceError(resource, { ...note, reason: "InvalidArgument" }), code: "resource", severity: "warning" };
}

export function yieldOf(item: ResourceItem, resource: ExpandedResource, target: CompileTarget): Result<Yield> {
  const { path, text, schema, relation, field, value, scope, ...options } = item;
  const made: Yield = {
    path,
    text,
    schema,
    relation,
    value,
    scope,
    service: resource.service,
    onRemove: "delete",
    writer: positionOf(resource, field),
    ...options,
    ...(resource.chain && { chain: resource.chain }),
  };
  // Plans print the spec.
  const stated = item.schema.kind === "list" ? item.schema.keys : value === undefined ? [] : [item.schema];
  const isSetting = settingAt(resource, field) !== undefined;
  const written = isSetting ? [...stated, ...keysAbove(item.schema)] : stated;
  const isNative = (resource.rule.kind === NATIVE || isSetting) && !item.absent;
  const isSecretValue = value?.kind === "plain" && hasSecretValue(value.text) && target.isSecret(schema, value.text);
  const keys = path.flatMap((segment) => (segment.kind === "entry" ? segment.keys : []));
  const isRefused = (node: DataSchemaNode): boolean =>
    node.kind === "leaf" && node.isKey
      ? isRefusedKey(node, keys.findLast(({ name }) => name === node.name)?.value, target)
      : (isSecretValue || target.isSecret(node)) &&
        (value?.kind !== "plain" || target.acceptsLiteral?.(value.text) !== true);
  const secret = [...(isSecretValue ? [schema] : []), ...(isNative ? written : [])].find(isRefused);
  if (secret !== undefined)
    return failure([
      resourceError(resource, {
        reason: "InvalidArgument",
        field,
        message: `${secret.name} is a secret; expected { secretRef: env:NAME }`,
      }),
    ]);
  if (item.secretRef === undefined) return ok(made);
  const leaf = { path: item.text, isSecret: takesReference(item.schema, target) };
  return mapOk(checkedReference(item.secretRef, leaf, made.writer), () => made);
}

export function keysAbove({ parent }: DataSchemaNode): readonly DataSchemaNode[] {
  return parent === undefined ? [] : [...(parent.kind === "list" ? parent.keys : []), ...keysAbove(parent)];
}

function labelOf({ summary }: ExpandedResource): string {
  return `${summary.kind} ${summary.name}`.trimEnd();
}

function stepsOf(field: string): (string | number)[] {
  return field === "" ? [] : field.split(".").map((step) => (/^\d+$/u.test(step) ? Number(step) : step));
}

function settingAt({ native }: ExpandedResource, field: string): PlacedSetting | undefined {
  return native?.settings.find((each) => each.field === field);
}

function positionOf(resource: ExpandedResource, field: string): SourcePosition {
  if (field === "") return resource.rule.position;
  return settingAt(resource, field)?.position ?? positionAt(resource.source, stepsOf(field));
}
