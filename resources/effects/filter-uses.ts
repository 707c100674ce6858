/** Where a configuration names its filters. It also finds uses that no kind reads, such as an ACL on a terminal line. */
import { appendTo } from "../../model/grouped.ts";
import type { InstancePath } from "../../model/path.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  findNode,
  hasChildren,
  pathText,
  segmentOf,
} from "../../model/tree.ts";
import type { DeviceObject } from "./config-change.ts";

/** A value counts as a filter's name only at most two levels below a node with such a name. */
const REFERRERS = {
  ACL: /acl|access-(?:list|group|class)|filter/u,
  PrefixList: /prefix-(?:list|set)|route-filter/u,
  RoutingPolicy: /^(?!.*(?:prefix-(?:list|set)|route-filter)).*(?:polic|route-?map|import|export)/u,
} as const;

export type FilterKind = keyof typeof REFERRERS;

export function isFilterKind(kind: string): kind is FilterKind {
  return kind in REFERRERS;
}

/** The name on the device, without the IP version that identifies an ACL. */
export function filterName({ name }: DeviceObject): string {
  return name.replace(/ \(IPv6\)$/u, "");
}

/** Without the attachments of an ACL. */
export function definitionOf(kind: FilterKind, { paths }: DeviceObject): readonly InstancePath[] {
  return kind === "ACL" ? paths.slice(0, 1) : paths;
}

/** By `filterName`. Linear in the tree. */
export function filterUses(
  tree: DataTree,
  kind: FilterKind,
  filters: readonly DeviceObject[],
): ReadonlyMap<string, readonly InstancePath[]> {
  const names = new Set(filters.map(filterName));
  const owners = new Map(
    filters.flatMap((each) => definitionOf(kind, each).map((path) => [findNode(tree, path), filterName(each)])),
  );
  const uses = new Map<string, InstancePath[]>();
  const stack: DataNode[] = [];
  const visit = (children: Children, around: string | undefined): void => {
    for (const node of children.values()) {
      const owner = owners.get(node) ?? around;
      stack.push(node);
      for (const name of (node.kind === "entry" ? node.keys : "value" in node ? [node.value] : []).map(pathText))
        if (names.has(name) && name !== owner && (owner === undefined ? isReferrer(kind, stack) : isCall(kind, node)))
          appendTo(uses, name, stack.map(segmentOf));
      if (hasChildren(node)) visit(node.children, owner);
      stack.pop();
    }
  };
  if (names.size > 0) visit(tree.roots, undefined);
  return uses;
}

/** Within another filter, a sequence number, port or term may equal a filter's name. */
function isCall(kind: FilterKind, node: DataNode): boolean {
  return node.kind !== "entry" && isReferrer(kind, [node]);
}

function isReferrer(kind: FilterKind, nodes: readonly DataNode[]): boolean {
  const names = nodes.map(({ schema }) => schema.name).filter((name) => name !== "config");
  return !/^(?:description|seq.*)$/u.test(names.at(-1) ?? "") && REFERRERS[kind].test(names.slice(-3).join("/"));
}
