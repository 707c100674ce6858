/** Desired configuration that lies outside the managed scope. It is neither compared nor sent. */
import { type InstancePath, formatInstancePath, listPath } from "../../../model/path.ts";
import { type Children, type DataNode, type DataTree, hasChildren, nodeKey, segmentOf } from "../../../model/tree.ts";
import { UnmanagedIndex, type UnmanagedNode } from "../../../model/unmanaged.ts";
import type { Finding } from "../../finding.ts";
import type { DeviceProfile } from "../device-profile.ts";
import { exclusionsOf } from "./managed-scope.ts";
import { mayContain } from "../../../model/packed-entries.ts";

export class DesiredScope {
  /** The unmanaged nodes of the device, and the desired nodes that the profile excludes. */
  readonly nodes: readonly UnmanagedNode[];
  readonly index: UnmanagedIndex;
  /** Without the deactivated nodes, which are known to have no effect. */
  readonly unread: UnmanagedIndex;

  constructor(profile: DeviceProfile | undefined, unmanaged: readonly UnmanagedNode[], desired: readonly DataTree[]) {
    const excluded = profile === undefined ? [] : [...new Set(desired)].flatMap((tree) => excludedNodes(tree, profile));
    this.nodes = [...new Map([...excluded, ...unmanaged].map((node) => [node.path, node])).values()];
    this.index = new UnmanagedIndex(this.nodes);
    this.unread = new UnmanagedIndex(this.nodes.filter(({ reason }) => reason !== "deactivated"));
  }

  /** One finding for each unmanaged node. A deactivated node that is desired is a difference. */
  findings(desired: DataTree, deleted: ReadonlySet<UnmanagedNode>): readonly Finding[] {
    const wanted = new Set<UnmanagedNode>();
    this.index.prune(desired, (node) => wanted.add(node));
    return this.nodes.map((node): Finding => {
      if (deleted.has(node)) return { kind: "unmanaged", ...node, effect: "deleted" };
      if (!wanted.has(node)) return { kind: "unmanaged", ...node };
      return { kind: "unmanaged", ...node, effect: node.reason === "deactivated" ? "differs" : "unverified" };
    });
  }
}

function excludedNodes(tree: DataTree, profile: DeviceProfile): readonly UnmanagedNode[] {
  const exclusionOf = exclusionsOf(profile);
  const found: UnmanagedNode[] = [];
  const hasExcluded = mayContain((schema) => exclusionOf(schema) !== undefined);
  const trail: DataNode[] = [];
  const visit = (children: Children): void => {
    for (const node of children.values()) {
      trail.push(node);
      const exclusion = exclusionOf(node.schema);
      if (exclusion !== undefined)
        found.push({ path: formatInstancePath(listPath(trail.map(segmentOf))), ...exclusion });
      else if (hasChildren(node) && hasExcluded(node)) visit(node.children);
      trail.pop();
    }
  };
  visit(tree.roots);
  return found;
}

/** Whether a stored node is kept in place of `taken`, the node that came from the device. */
type Keeps = (stored: DataNode, taken: DataNode | undefined, path: InstancePath) => boolean;

/** Configuration taken from a device, with chosen nodes of the stored configuration put back where their parents exist. */
export function withStoredNodes(taken: DataTree, stored: DataTree, keeps: Keeps): DataTree {
  return { schema: taken.schema, roots: restore(taken.roots, stored.roots, [], keeps) };
}

function restore(taken: Children, stored: Children, above: InstancePath, keeps: Keeps): Children {
  const replaced = new Map<string, DataNode>();
  // A restored entry keeps its position behind its predecessor, which matters in a user-ordered list.
  const following = new Map<string | undefined, [string, DataNode][]>();
  let previous: DataNode | undefined;
  for (const [key, node] of stored) {
    const other = taken.get(key);
    const result = restoredNode(node, other, [...above, segmentOf(node)], keeps);
    if (other !== undefined) previous = node;
    if (result === undefined || result === other) continue;
    const anchor = previous?.schema === node.schema ? nodeKey(previous) : undefined;
    if (other !== undefined) replaced.set(key, result);
    else if (following.get(anchor)?.push([key, result]) === undefined) following.set(anchor, [[key, result]]);
  }
  if (replaced.size + following.size === 0) return taken;
  const merged = new Map(following.get(undefined));
  for (const [key, node] of taken) {
    merged.set(key, replaced.get(key) ?? node);
    for (const entry of following.get(key) ?? []) merged.set(...entry);
  }
  return merged;
}

function restoredNode(
  stored: DataNode,
  taken: DataNode | undefined,
  path: InstancePath,
  keeps: Keeps,
): DataNode | undefined {
  if (keeps(stored, taken, path)) return stored;
  const isImplicit = stored.kind === "container" && !stored.schema.presence;
  const parent = taken ?? (isImplicit ? { ...stored, children: new Map<string, DataNode>() } : undefined);
  if (parent === undefined || !hasChildren(parent) || !hasChildren(stored)) return taken;
  const children = restore(parent.children, stored.children, path, keeps);
  return children === parent.children ? taken : { ...parent, children };
}
