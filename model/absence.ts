/** Explains why a schema lacks a node or module that the module set defines. */
import type { Absence, ParentSchemaNode, Schema, SetAsideModule } from "./schema.ts";

export type { Absence, SetAsideModule };

export const FEATURE_REMEDY = "select the features of the device with --features or --capabilities";

/** Opens the reason of such an absence. An unmanaged node keeps only that text. */
export const REMOVED_BY_FEATURE = "removed by if-feature";

/** XML names a node by namespace, JSON by module. With neither, the node is in the module of its parent. */
export interface NodeName {
  readonly name: string;
  readonly module?: string | undefined;
  readonly namespace?: string | undefined;
}

export function setAsideModules(schema: Schema): readonly SetAsideModule[] {
  return schema.setAside ?? [];
}

/** For a child that `parent` does not have. Undefined if no module of the set is known to define it. */
export function whyAbsent(schema: Schema, parent: ParentSchemaNode | undefined, node: NodeName): Absence | undefined {
  const { name, namespace } = node;
  const module = node.module ?? (namespace === undefined ? parent?.module : schema.namespaces.get(namespace));
  const removed = schema.absent?.get(parent?.schemaPath ?? "")?.get(`${module ?? ""}:${name}`);
  if (removed !== undefined) return removed;
  const unusable = setAsideModules(schema).find((each) =>
    module === undefined ? namespace !== undefined && each.namespace === namespace : each.name === module,
  );
  return unusable && { kind: "set-aside", reason: `module ${unusable.name} is set aside: ${unusable.reason}` };
}

/** For a name without a module, as vendors' own forms have it: the node may be one that another module adds. */
export function whyAbsentByName(
  schema: Schema,
  parent: ParentSchemaNode | undefined,
  name: string,
): Absence | undefined {
  const removed = schema.absent?.get(parent?.schemaPath ?? "") ?? [];
  return whyAbsent(schema, parent, { name }) ?? [...removed].find(([id]) => id.endsWith(`:${name}`))?.[1];
}
