/** Turns one resource into yields, and the errors of its family into diagnostics with positions. */
import { positionAt } from "../../codec/yaml/read-yaml.ts";
import {
  type Diagnostic,
  type Result,
  type SourcePosition,
  allOk,
  failure,
  mapOk,
  ok,
} from "../../model/diagnostic.ts";
import { parentPathText, segmentKey } from "../../model/path.ts";
import { isUserOrdered } from "../../model/tree.ts";
import { KINDS } from "../../resources/families.ts";
import type { ModelFamily } from "../../resources/family.ts";
import { type EarlierObjects, mapResource } from "../../resources/map-resource.ts";
import type { ConfigView, ResourceItem } from "../../resources/mapping/mapping.ts";
import type { ResourceError } from "../../resources/mapping/errors.ts";
import { checkedReference } from "../compile/secret-reference.ts";
import type { CompileTarget, Yield } from "../compile/yield.ts";
import type { FailedPrecondition, ResourceSummary } from "../instance-details.ts";
import type { ExpandedResource } from "./expand-resources.ts";
import { providerConfigFor } from "./provider-config.ts";
import { fieldName, specError } from "./resource-spec.ts";
import type { ProviderConfig } from "../documents/document-types.ts";
import { valueAt } from "../../codec/yaml/document-fields.ts";
import { chainText } from "../nested/chain-text.ts";

export interface MappedResource {
  readonly service: string;
  readonly resource: ExpandedResource;
  readonly summary: ResourceSummary;
  readonly yields: readonly Yield[];
  readonly preconditions: readonly FailedPrecondition[];
}

export interface MappingContext {
  readonly target: CompileTarget;
  readonly family: ModelFamily;
  readonly providerConfigs: ReadonlyMap<string, ProviderConfig>;
}

export function resourceYields(
  resource: ExpandedResource,
  { view, before }: { readonly view: ConfigView; readonly before: EarlierObjects },
  { target, family, providerConfigs }: MappingContext,
): Result<MappedResource> {
  const { service, rule, spec } = resource;
  const config = providerConfigFor(
    rule,
    { family: family.name, providerConfigRef: target.metadata?.providerConfigRef },
    providerConfigs,
  );
  if (config.kind === "error") return config;
  const { items, errors, staysDisabled } = mapResource(
    { kind: rule.kind, spec, providerConfig: config.value, exclusive: exclusiveFields(resource) },
    family,
    { schema: target.schema, desired: view },
    before,
  );
  const terminal = errors.filter(({ reason }) => reason !== "FailedPrecondition");
  if (terminal.length > 0) return failure(terminal.map((error) => resourceError(resource, error)));
  const within = resource.chain === undefined ? "" : `in ${chainText(resource.chain.definitions)}: `;
  const preconditions = errors.map(({ field, message }) => ({
    message: `${within}${labelOf(resource)}: ${message}`,
    field: fieldName(stepsOf(field)),
    position: positionOf(resource, field),
  }));
  return mapOk(allOk(items.map((item) => yieldOf(item, resource, target))), (yields) => ({
    service,
    resource,
    summary: staysDisabled === true ? { ...resource.summary, disabled: true } : resource.summary,
    yields: KINDS.get(rule.kind)?.isOrdered === true ? inListedOrder(yields) : yields,
    preconditions,
  }));
}

/** The spec cannot tell an omitted list from an empty one, but its source can. */
function exclusiveFields({ rule, source }: ExpandedResource): readonly string[] | undefined {
  if (rule.exclusive !== true) return undefined;
  return KINDS.get(rule.kind)?.exclusiveFields?.filter((field) => valueAt(source, stepsOf(field)) !== undefined);
}

export function resourceError(resource: ExpandedResource, { reason, field, message }: ResourceError): Diagnostic {
  return specError(reason, stepsOf(field), positionOf(resource, field), `${labelOf(resource)}: ${message}`);
}

function yieldOf(
  { field, value, scope, ...item }: ResourceItem,
  resource: ExpandedResource,
  target: CompileTarget,
): Result<Yield> {
  const made: Yield = {
    ...item,
    value,
    scope,
    service: resource.service,
    onRemove: "delete",
    writer: positionOf(resource, field),
    ...(resource.chain && { chain: resource.chain }),
  };
  if (item.secretRef === undefined) return ok(made);
  const leaf = { path: item.text, isSecret: target.isSecret(item.schema) };
  return mapOk(checkedReference(item.secretRef, leaf, made.writer), () => made);
}

/** Places each entry of a user-ordered list after the previous one of the resource. */
function inListedOrder(yields: readonly Yield[]): Yield[] {
  const previous = new Map<string, string>();
  const anchors = new Map<string, string | undefined>();
  return yields.map((each) => {
    const entry = each.path.at(-1);
    if (entry === undefined || each.relation !== "owns" || each.absent || !isUserOrdered(each.schema)) return each;
    const list = `${parentPathText(each.text)} ${each.schema.id}`;
    // An entry that is yielded again keeps its position.
    if (!anchors.has(each.text)) {
      anchors.set(each.text, previous.get(list));
      previous.set(list, segmentKey(entry));
    }
    const anchor = anchors.get(each.text);
    return anchor === undefined ? each : { ...each, insert: { where: "after", anchor } };
  });
}

function labelOf({ summary }: ExpandedResource): string {
  return `${summary.kind} ${summary.name}`.trimEnd();
}

function stepsOf(field: string): string[] {
  return field === "" ? [] : field.split(".");
}

function positionOf({ source, rule }: ExpandedResource, field: string): SourcePosition {
  return field === "" ? rule.position : positionAt(source, stepsOf(field));
}
