/** No effect is computed on a YANG device without a model family. A plan says so, or it would look harmless. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { InstancePath } from "../../model/path.ts";
import type { Schema } from "../../model/schema.ts";
import { type DataNode, childrenIn, segmentOf } from "../../model/tree.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { SectionEffect } from "../../plan/documents/plan-document.ts";
import { type Operation, impliedDeletes } from "../../plan/operation.ts";
import { familyFor } from "./device-family.ts";

/** Leafs that only describe. */
const REMARK = /^(?:descr|description|contact|location)$/u;
/** Subtrees that carry no traffic, unless they lie in a list entry such as an interface. */
const HOUSEKEEPING = /^(?:banners?|log|logging|s?ntp|snmp|syslog)(?:-items|-server|-service)?$/u;
/** A port often has an entry only while it has a setting. */
const PORT = /^(?:interface|interface-configuration|port)$/u;

const NOT_COMPUTED: SectionEffect = {
  kind: "unknown",
  message: "Effects on traffic are not computed for this platform",
  operations: [],
};

/** None for a CLI device, whose plan names the lines instead. */
export function uncomputedModelEffects(
  schema: Schema,
  profile: DeviceProfile | undefined,
  operations: readonly Operation[],
): readonly SectionEffect[] {
  if (dialectOf(schema) !== undefined || familyFor(schema, profile) !== undefined) return [];
  return operations.every(isHarmlessOperation) ? [] : [NOT_COMPUTED];
}

function isHarmlessOperation(operation: Operation): boolean {
  if (operation.op === "move") return isHousekeeping(operation.path);
  const node = operation.op === "delete" ? operation.before : operation.after;
  return (
    isHarmless(operation.path, node) && impliedDeletes(operation).every(({ path, before }) => isHarmless(path, before))
  );
}

function isHarmless(path: InstancePath, node: DataNode): boolean {
  if (isHousekeeping(path)) return true;
  if (node.kind === "leaf") return REMARK.test(node.schema.name);
  const isOnlyHolder = node.kind === "container" ? !node.schema.presence : PORT.test(node.schema.name);
  const children = [...childrenIn(node).values()];
  return (
    isOnlyHolder && children.length > 0 && children.every((child) => isHarmless([...path, segmentOf(child)], child))
  );
}

function isHousekeeping(path: InstancePath): boolean {
  const decisive = path.find(({ kind, name }) => kind === "entry" || HOUSEKEEPING.test(name));
  return decisive !== undefined && HOUSEKEEPING.test(decisive.name);
}
