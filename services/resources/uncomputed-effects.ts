/** Names the changes of a YANG device whose effects are not computed. A plan would otherwise look harmless. */
import { coded } from "../../model/coded-text.ts";
import type { InstancePath } from "../../model/path.ts";
import { type DataNode, childrenIn, segmentOf } from "../../model/tree.ts";
import type { CodedEffect } from "../../plan/documents/plan-document.ts";
import { type Operation, impliedDeletes } from "../../plan/operation.ts";
import { namesText } from "../../plan/text/value-text.ts";
import type { ConfigChange } from "../../resources/effects/config-change.ts";
import type { Effect } from "../../resources/effects/find-effects.ts";
import { type Covers, coveredChanges } from "./covered-changes.ts";

/** Leafs that only describe. */
const REMARK = /^(?:descr|description|contact|location)$/u;
/** Subtrees that carry no traffic, unless they lie in a list entry such as an interface. */
const HOUSEKEEPING = /^(?:banners?|log|logging|s?ntp|snmp|syslog)(?:-items|-server|-service)?$/u;
/** A port often has an entry only while it has a setting. */
const PORT = /^(?:interface|interface-configuration|port)$/u;

/** `change` is undefined for a device without a model family. `effects` are those that were computed. */
export function uncomputedModelEffects(
  change: ConfigChange | undefined,
  effects: readonly Pick<Effect, "paths">[],
  operations: readonly Operation[],
): readonly CodedEffect[] {
  const covers: Covers = change === undefined ? () => false : coveredChanges(change, effects);
  const paths = operations.flatMap((each) => unexplainedPaths(each, covers));
  if (paths.length === 0) return [];
  const subject = change === undefined ? "this platform" : namesText([...new Set(paths.map(nodeName))]);
  const message = `Effects on traffic are not computed for ${subject}`;
  return [{ kind: "unknown", ...coded("not-computed", [], message), operations: [] }];
}

/** The nodes of an operation that are more than a remark or housekeeping. */
export function trafficPaths(operation: Operation): readonly InstancePath[] {
  return unexplainedPaths(operation, () => false);
}

/** Such as `forwarding-options dhcp-relay`. Keys are left out, because one may be a secret. */
function nodeName(path: InstancePath): string {
  const names = path.map(({ name }) => name).filter((name) => name !== "config" && name !== "configuration");
  return names.slice(-2).join(" ") || "configuration";
}

function unexplainedPaths(operation: Operation, covers: Covers): readonly InstancePath[] {
  const { path } = operation;
  if (operation.op === "move") return isHousekeeping(path) || covers(path) ? [] : [path];
  const node = operation.op === "delete" ? operation.before : operation.after;
  const implied = impliedDeletes(operation).flatMap((each) => unexplainedIn(each.path, each.before, covers));
  return [...unexplainedIn(path, node, covers), ...implied];
}

function unexplainedIn(path: InstancePath, node: DataNode, covers: Covers): readonly InstancePath[] {
  if (isHousekeeping(path) || (node.kind === "leaf" && REMARK.test(node.schema.name))) return [];
  if (covers(path, node)) return [];
  const isOnlyHolder = node.kind === "container" ? !node.schema.presence : PORT.test(node.schema.name);
  const children = [...childrenIn(node).values()];
  if (!isOnlyHolder || children.length === 0) return [path];
  return children.flatMap((child) => unexplainedIn([...path, segmentOf(child)], child, covers));
}

function isHousekeeping(path: InstancePath): boolean {
  const decisive = path.find(({ kind, name }) => kind === "entry" || HOUSEKEEPING.test(name));
  return decisive !== undefined && HOUSEKEEPING.test(decisive.name);
}
