/**
 * What an operation may do to the network, so that an approval policy can ask for more eyes where more can break. The classes come from data:
 * the paths through which Tenure itself reaches the device, and what the profile says about its kind of device.
 */
import type { InstancePath } from "../model/path.ts";
import { type DataNode, hasChildren, segmentOf } from "../model/tree.ts";
import {
  type ImpactClass,
  type Operation,
  IMPACT_CLASSES,
  impliedDeletes,
  operationNode,
  pathsOf,
} from "./operation.ts";
import { PathIndex } from "../model/paths/path-index.ts";

export interface ImpactRules {
  /** Address, interface, VRF, ACL or user that Tenure comes in through: instances on this device. */
  readonly managementPaths: readonly InstancePath[];
  /** Schema paths whose change resets sessions (routing adjacencies, logins). */
  readonly sessionReset: ReadonlySet<string>;
  /** Nothing at or below these nodes has a session to reset. */
  readonly newPeers?: readonly InstancePath[] | undefined;
  /** Schema paths whose change touches the whole device (its name, its forwarding mode). */
  readonly wholeDevice: ReadonlySet<string>;
}

/**
 * The operations with their classes. Guarantees the strongest that applies: `management-path` where the operation, or what goes by itself with
 * it, is at, below or above such a path; `whole-device` and `session-reset` where its node, an ancestor or anything it brings or takes is of
 * such a schema path, `whole-device` also where a container at the top of the device goes as a whole; `delete` where anything goes.
 */
export function classifyOperations(operations: readonly Operation[], rules: ImpactRules): readonly Operation[] {
  const management = new PathIndex<"management">();
  for (const path of rules.managementPaths) management.add(path, "management");
  const newPeers = new PathIndex<true>();
  for (const path of rules.newPeers ?? []) newPeers.add(path, true);
  return operations.map((operation) => {
    const isOnTheWay = pathsOf(operation).some((path) => management.overlaps(path));
    return { ...operation, impact: isOnTheWay ? "management-path" : classOf(operation, rules, newPeers) };
  });
}

function classOf(operation: Operation, rules: ImpactRules, newPeers: PathIndex<true>): ImpactClass {
  const implied = impliedDeletes(operation);
  const node = operationNode(operation);
  const touches = (schemaPaths: ReadonlySet<string>): boolean =>
    schemaPaths.size > 0 &&
    (pathTouches(operation.path, schemaPaths) ||
      (node !== undefined && subtreeTouches(node, schemaPaths)) ||
      implied.some((gone) => subtreeTouches(gone.before, schemaPaths)));
  const isTop = operation.op === "delete" && operation.before.kind === "container" && operation.path.length === 1;
  if (isTop || touches(rules.wholeDevice)) return "whole-device";
  const isOnlyNew = (): boolean =>
    operation.op === "create" &&
    implied.length === 0 &&
    resetsOnlyNewPeers(operation.path, operation.after, rules.sessionReset, newPeers);
  if (touches(rules.sessionReset) && !isOnlyNew()) return "session-reset";
  return operation.op === "delete" || implied.length > 0 ? "delete" : "ordinary";
}

/** A new block, such as an address family, may hold both new peers and other settings. */
function resetsOnlyNewPeers(
  path: InstancePath,
  node: DataNode,
  resets: ReadonlySet<string>,
  newPeers: PathIndex<true>,
): boolean {
  if (newPeers.atOrAbove(path).length > 0) return true;
  if (pathTouches(path, resets)) return false;
  if (!hasChildren(node) || !newPeers.overlaps(path)) return !subtreeTouches(node, resets);
  return node.children
    .values()
    .every((child) => resetsOnlyNewPeers([...path, segmentOf(child)], child, resets, newPeers));
}

/** The classes that occur, strongest first, each with how often. */
export function countImpact(
  operations: readonly Pick<Operation, "impact">[],
): readonly { readonly impact: ImpactClass; readonly count: number }[] {
  return IMPACT_CLASSES.map((impact) => ({
    impact,
    count: operations.filter((operation) => operation.impact === impact).length,
  })).filter(({ count }) => count > 0);
}

function pathTouches(path: InstancePath, schemaPaths: ReadonlySet<string>): boolean {
  let schemaPath = "";
  return path.some((segment) => {
    schemaPath += `/${segment.module}:${segment.name}`;
    return schemaPaths.has(schemaPath);
  });
}

function subtreeTouches(node: DataNode, schemaPaths: ReadonlySet<string>): boolean {
  if (schemaPaths.has(node.schema.schemaPath)) return true;
  if (node.kind === "entry" && node.schema.keys.some((key) => schemaPaths.has(key.schemaPath))) return true;
  if (!hasChildren(node)) return false;
  for (const child of node.children.values()) if (subtreeTouches(child, schemaPaths)) return true;
  return false;
}
