/** Reads resources and vendor documents. A resource document becomes an instance with a definition of its own. */
import type { z } from "zod";
import { valueAt } from "../../codec/yaml/document-fields.ts";
import { type PositionedValue, jsonData, positionAt } from "../../codec/yaml/read-yaml.ts";
import {
  type Diagnostic,
  type Result,
  type SourcePosition,
  allOk,
  failure,
  mapOk,
  ok,
  sourceError,
} from "../../model/diagnostic.ts";
import { FAMILIES, KINDS } from "../../resources/families.ts";
import { PEER_KINDS } from "../../resources/kinds/bgp.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { providerConfigSchema, resourceSchema } from "../documents/document-schema.ts";
import { readIntents, withoutIntents } from "../documents/intents.ts";
import { roundsOf } from "../documents/round-fields.ts";
import { readTargets } from "../documents/targets.ts";
import { literalErrors, readSpec } from "./resource-spec.ts";
import type {
  DefinitionDocument,
  InstanceDocument,
  ProviderConfig,
  ResourceRule,
} from "../documents/document-types.ts";

/** Vendor documents are stored as definitions. A name that users give to a definition cannot have a dot. */
export const CONFIG_PREFIX = "config.";

export function resourceRuleOf(
  value: PositionedValue,
  data: Pick<z.output<typeof resourceSchema>, "kind" | "for" | "when" | "exclusive" | "allRoutes" | "wait">,
): Result<ResourceRule> {
  const kind = KINDS.get(data.kind);
  if (kind === undefined) return failure([unknownKind(data.kind, positionAt(value, ["kind"]))]);
  const spec = valueAt(value, ["spec"]) ?? value;
  const errors = literalErrors(kind.schema, spec);
  if (data.exclusive === true && kind.lists === undefined) {
    const kinds = [...KINDS].flatMap(([name, each]) => (each.lists ? name : []));
    const message = `${data.kind} has no list that can be exclusive`;
    return failure([
      sourceError(
        "document-field",
        message,
        positionAt(value, ["exclusive"]),
        `one of ${kinds.join(", ")}, or an exclusive rule`,
      ),
    ]);
  }
  if (data.allRoutes !== undefined && !PEER_KINDS.has(data.kind)) {
    const message = `allRoutes applies only to ${[...PEER_KINDS].join(" and ")}`;
    errors.push(sourceError("document-field", message, positionAt(value, ["allRoutes"])));
  }
  const native = valueAt(value, ["native"]);
  if (native !== undefined && data.kind === NATIVE)
    errors.push(sourceError("document-field", "a Native resource has its settings in spec.subtrees", native.position));
  const notation = valueAt(value, ["notation"]);
  if (notation !== undefined && data.kind === NATIVE)
    errors.push(sourceError("document-field", "a Native resource is in the device's notation", notation.position));
  if (errors.length > 0) return failure(errors);
  return ok({
    kind: data.kind,
    spec,
    native,
    layout: valueAt(value, ["layout"]),
    notation,
    providerConfigRef: valueAt(value, ["providerConfigRef"]),
    ...(data.exclusive !== undefined && { exclusive: data.exclusive }),
    ...(data.allRoutes === true && { allRoutes: true }),
    ...(data.wait === true && { wait: true }),
    ...roundsOf(data, value, []),
  });
}

export function unknownKind(kind: string, position: SourcePosition, others: readonly string[] = []): Diagnostic {
  return sourceError("document-kind", `unknown kind ${kind}`, position, [...others, ...KINDS.keys()].join(", "));
}

export function resourceInstance(
  value: PositionedValue,
  data: z.output<typeof resourceSchema>,
): Result<InstanceDocument> {
  const { position } = value;
  const definition = { name: data.kind, version: "1" };
  const { providerConfigRef, when } = data;
  return mapOk(resourceRuleOf(value, data), (rule) => ({
    kind: "service",
    name: data.name,
    team: data.team,
    ...readIntents(value, data),
    definition,
    ownDefinition: { ...emptyDefinition(withoutIntents(value)), ...definition, resources: [rule] },
    definitionPosition: position,
    versionPosition: position,
    parameters: {},
    // Plans and `service show` print these.
    parametersJson: {
      ...(rule.spec.kind === "map" ? membersOf(rule.spec) : { spec: data.spec }),
      ...(rule.layout !== undefined && { layout: jsonData(rule.layout) }),
      ...(rule.native !== undefined && { native: jsonData(rule.native) }),
      ...(rule.notation !== undefined && { notation: jsonData(rule.notation) }),
      ...(providerConfigRef !== undefined && { providerConfigRef }),
      ...(data.for !== undefined && { for: data.for }),
      ...(when !== undefined && { when }),
      ...(data.exclusive !== undefined && { exclusive: data.exclusive }),
      ...(rule.allRoutes && { allRoutes: true }),
      ...(rule.wait && { wait: true }),
    },
    parametersSource: undefined,
    targets: readTargets(value, data.targets),
    position,
  }));
}

export function providerConfigDefinition(
  value: PositionedValue,
  { name, family }: z.output<typeof providerConfigSchema>,
): Result<DefinitionDocument> {
  const spec = valueAt(value, ["spec"]) ?? value;
  const checked = FAMILIES.filter((each) => each.name === family).map(({ configSchema }) =>
    readSpec(configSchema, spec),
  );
  return mapOk(allOk(checked), () => ({
    ...emptyDefinition(value),
    name: CONFIG_PREFIX + name,
    version: family,
    providerConfig: { family, spec: membersOf(spec) },
  }));
}

/** By the name that `providerConfigRef` uses. A later document replaces an earlier one. */
export function providerConfigsOf(definitions: readonly DefinitionDocument[]): ReadonlyMap<string, ProviderConfig> {
  return new Map(
    definitions.flatMap(({ name, providerConfig }) =>
      providerConfig ? [[name.slice(CONFIG_PREFIX.length), providerConfig]] : [],
    ),
  );
}

/** One object, so that all resource documents share its validator. */
const NO_PARAMETERS = { type: "object", properties: {} };

export function emptyDefinition(value: PositionedValue): Omit<DefinitionDocument, "name" | "version"> {
  const { position } = value;
  return {
    kind: "definition",
    parameters: NO_PARAMETERS,
    parametersPosition: position,
    rules: [],
    position,
    json: jsonData(value),
  };
}

function membersOf(map: PositionedValue): Record<string, unknown> {
  return Object.fromEntries(map.kind === "map" ? map.entries.map(({ key, value }) => [key, jsonData(value)]) : []);
}
