/** A device's resources before and after a change. A kind is read again only if its first read met a changed node. */
import { getOrCreate } from "../../model/grouped.ts";
import { type InstancePath, segmentKey } from "../../model/path.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import {
  type Children,
  type DataNode,
  type DataTree,
  type EntryNode,
  childrenIn,
  findNode,
  hasChildren,
  isUserOrdered,
  nodeKey,
  pathText,
  segmentOf,
} from "../../model/tree.ts";
import { valuesEqual } from "../../model/value.ts";
import type { z } from "zod";
import type { Found, ModelFamily } from "../family.ts";
import type { CORE_KINDS } from "../kinds.ts";
import type { AddressFamily, RouteFilter } from "../kinds/bgp.ts";
import { ConfigNode } from "../mapping/config-node.ts";
import { type BridgeIds, type ConfigView, newMapping } from "../mapping/mapping.ts";
import { type NodeFinder, nodeFinder, treeView } from "../mapping/tree-view.ts";
import { readResources, subjectKey, subjectOf } from "../read-resources.ts";
import type { StatusSubject } from "../status.ts";
import { changedPorts, portView } from "../mapping/port-view.ts";
import { capabilitiesOf } from "../families.ts";

export type KindName = keyof typeof CORE_KINDS;
export type SpecOf<Kind extends KindName> = z.output<(typeof CORE_KINDS)[Kind]["schema"]>;
export const SIDES = ["before", "after"] as const;
export type Side = (typeof SIDES)[number];

export interface DeviceObject<Spec = unknown> extends StatusSubject {
  /** Undefined if the kind cannot express the object. */
  readonly spec: Spec | undefined;
  /** Its own entry comes first. */
  readonly paths: readonly InstancePath[];
  /** Its own entry, and those of its namesakes. They may belong to either side. */
  readonly entries: readonly ConfigNode[];
  readonly filters?: readonly RouteFilter<AddressFamily>[] | undefined;
  readonly endsImplicitly?: Found["endsImplicitly"] | undefined;
  readonly foreignProtocols?: readonly string[] | undefined;
  /** Of a peer: the AS number that it sees. */
  readonly localAs?: number | undefined;
  readonly vlanPaths?: readonly InstancePath[];
  /** Why it has no spec. */
  readonly reason?: string;
  readonly unreadFields?: Found["unreadFields"];
}

type Objects<Spec> = ReadonlyMap<string, DeviceObject<Spec>>;

/** The objects are keyed by `subjectKey`. */
export interface KindChange<Spec = unknown> extends Readonly<Record<Side, Objects<Spec>>> {
  /** The changed nodes that `read` looked at. */
  readonly differences: readonly InstancePath[];
  /** `read` threw an exception, so both sides are empty. */
  readonly hasFailed: boolean;
}

/** The resources of one configuration. */
export interface DeviceResources {
  readonly family: ModelFamily;
  readonly objects: <Kind extends KindName>(kind: Kind) => Objects<SpecOf<Kind>>;
  /** `read` threw an exception, so there are no objects. */
  readonly hasFailed: (kind: KindName) => boolean;
}

export class ConfigChange {
  readonly #kinds = new Map<KindName, KindChange>();
  readonly #touched = new Map<KindName, KindChange>();
  readonly #find: Readonly<Record<Side, NodeFinder>>;
  #bridgeIds: BridgeIds | undefined;
  readonly family: ModelFamily;
  readonly trees: Readonly<Record<Side, DataTree>>;
  readonly roots: Readonly<Record<Side, ConfigNode>>;

  /** Fastest if the trees share their unchanged subtrees. `bridgeIds` are those that documents state, if they are known. */
  constructor(family: ModelFamily, before: DataTree, after: DataTree, bridgeIds?: BridgeIds) {
    this.#bridgeIds = bridgeIds;
    this.family = family;
    this.trees = { before, after };
    this.#find = { before: nodeFinder(before), after: nodeFinder(after) };
    this.roots = { before: rootOf(before), after: rootOf(after) };
  }

  of<Kind extends KindName>(kind: Kind): KindChange<SpecOf<Kind>> {
    return getOrCreate(this.#kinds, kind, () => this.#readBoth(kind)) as KindChange<SpecOf<Kind>>;
  }

  /** Like `of`, but if only ports have changed, it may leave out the objects of the others. */
  touched<Kind extends KindName>(kind: Kind): KindChange<SpecOf<Kind>> {
    return getOrCreate(this.#touched, kind, () => {
      const ports = capabilitiesOf(this.family).get(kind)?.ports;
      const names =
        ports === undefined ? undefined : changedPorts(this.trees.before.roots, this.trees.after.roots, ports);
      return ports === undefined || names === undefined
        ? this.of(kind)
        : this.#readBoth(kind, (view) => portView(view, ports, names));
    }) as KindChange<SpecOf<Kind>>;
  }

  side(side: Side): DeviceResources {
    return {
      family: this.family,
      objects: (kind) => this.of(kind)[side],
      hasFailed: (kind) => this.of(kind).hasFailed,
    };
  }

  /** Descriptions do not count. */
  changesAt(path: InstancePath): boolean {
    return !isSame(findNode(this.trees.before, path), findNode(this.trees.after, path));
  }

  /** The children of a node that differ, or exist on one side only. */
  changedChildren(path: InstancePath): readonly InstancePath[] {
    const children = SIDES.flatMap((side) => [...childrenIn(findNode(this.trees[side], path))]);
    const paths = Array.from(new Map(children).values(), (node) => [...path, segmentOf(node)]);
    return paths.filter((child) => this.changesAt(child));
  }

  /** The node had descriptions, and nothing else. */
  heldOnlyDescriptions(path: InstancePath): boolean {
    return holdsOnlyDescriptions(findNode(this.trees.before, path));
  }

  #readBoth(kind: KindName, narrow = (view: ConfigView): ConfigView => view): KindChange {
    const differences = new Map<string, InstancePath>();
    const read = (side: Side): Objects<unknown> => this.#read(kind, narrow(this.#watched(side, differences)));
    try {
      const before = read("before");
      const after = differences.size === 0 ? before : read("after");
      return { before, after, differences: [...differences.values()], hasFailed: false };
    } catch {
      return { before: new Map(), after: new Map(), differences: [...differences.values()], hasFailed: true };
    }
  }

  #read(kind: KindName, desired: ConfigView): Objects<unknown> {
    const bridgeIds = (this.#bridgeIds ??= idsOnEitherSide(this.family, this.roots));
    const { schema } = this.trees.before;
    const { found, unread } = readResources(kind, this.family, { schema, desired, bridgeIds });
    const objects = new Map<string, DeviceObject>();
    for (const [key, each] of found) {
      const { spec, nodes, allFilters: filters, session, vlanNodes = [], unreadFields, endsImplicitly } = each;
      objects.set(key, {
        ...subjectOf(kind, spec),
        spec,
        paths: pathsOf(nodes),
        entries: nodes.slice(0, 1),
        filters,
        unreadFields,
        endsImplicitly,
        foreignProtocols: session?.foreignProtocols,
        localAs: session?.localAs,
        vlanPaths: pathsOf(vlanNodes),
      });
    }
    for (const each of unread) {
      const key = subjectKey(kind, each);
      const paths = [...(objects.get(key)?.paths ?? []), ...pathsOf(each.nodes)];
      const entries = [...(objects.get(key)?.entries ?? []), ...each.nodes.slice(0, 1)];
      objects.set(key, { ...each, spec: undefined, paths, entries });
    }
    return objects;
  }

  /** A view that records the nodes for which the other side would give another answer. */
  #watched(side: Side, differences: Map<string, InstancePath>): ConfigView {
    const view = treeView(this.trees[side], this.#find[side]);
    const record = (path: InstancePath): void => void differences.set(path.map(segmentKey).join("/"), path);
    const watch = (path: InstancePath): void => {
      const pair = this.#unshared(path);
      if (pair !== undefined && !pair.every((node) => node !== undefined && hasChildren(node))) record(path);
    };
    return {
      get: (at) => {
        watch(at.path);
        return view.get(at);
      },
      has: (at) => {
        watch(at.path);
        return view.has(at);
      },
      children: (parent, only, isWanted) => {
        const [before, after] =
          parent.path.length === 0
            ? SIDES.map((each) => this.trees[each].roots)
            : (this.#unshared(parent.path)?.map(childrenOf) ?? []);
        for (const node of changedMembers(before, after, only)) record([...parent.path, segmentOf(node)]);
        // The reader must meet an entry that only the other side wants, or it would miss that difference.
        const wantedThere = wantedKeys(side === "before" ? after : before, isWanted);
        return view.children(parent, only, isWanted && ((entry) => isWanted(entry) || wantedThere.has(nodeKey(entry))));
      },
    };
  }

  /** The node on both sides, unless they share it or have equal values there. */
  #unshared(path: InstancePath): readonly (DataNode | undefined)[] | undefined {
    const before = this.#find.before(path);
    const after = this.#find.after(path);
    return before === after || haveEqualValues(before, after) ? undefined : [before, after];
  }
}

/** A bridge that gains its first tag or loses its last one is the same VLAN on both sides. */
function idsOnEitherSide({ bridges }: ModelFamily, roots: ConfigChange["roots"]): BridgeIds {
  const all = SIDES.flatMap((side) => bridges?.(roots[side]) ?? []);
  return new Map(all.flatMap(({ name, vlan }) => (vlan === undefined ? [] : [[name, vlan]])));
}

function rootOf(tree: DataTree): ConfigNode {
  return new ConfigNode(newMapping({ schema: tree.schema, desired: treeView(tree) }, true));
}

function wantedKeys(children?: Children, isWanted?: (entry: EntryNode) => boolean): ReadonlySet<string> {
  if (children === undefined || isWanted === undefined) return new Set();
  return new Set([...children.values()].filter((node) => node.kind === "entry" && isWanted(node)).map(nodeKey));
}

function haveEqualValues(before: DataNode | undefined, after: DataNode | undefined): boolean {
  if (before?.kind === "leaf" && after?.kind === "leaf")
    return before.origin === after.origin && valuesEqual(before.value, after.value);
  return (
    before?.kind === "leaf-list-entry" && after?.kind === "leaf-list-entry" && valuesEqual(before.value, after.value)
  );
}

function pathsOf(nodes: readonly { readonly path: InstancePath }[]): InstancePath[] {
  return nodes.map(({ path }) => path).filter(({ length }) => length > 0);
}

function childrenOf(node: DataNode | undefined): Children | undefined {
  return node !== undefined && hasChildren(node) ? node.children : undefined;
}

/** The children that only one side has, and those that change their place in a user-ordered list. */
function changedMembers(before?: Children, after?: Children, only?: DataSchemaNode): DataNode[] {
  if (before !== undefined && after !== undefined && haveSameKeys(before, after)) return [];
  const members = (children?: Children): [string, DataNode][] =>
    [...(children ?? [])].filter(([, { schema }]) => only === undefined || schema === only);
  const ordered = (own?: Children, other?: Children): [string, DataNode][] =>
    members(own).filter(([key, { schema }]) => isUserOrdered(schema) && other?.has(key) === true);
  const newOrder = ordered(after, before);
  return [
    ...members(before).filter(([key]) => after?.has(key) !== true),
    ...members(after).filter(([key]) => before?.has(key) !== true),
    ...ordered(before, after).filter(([key], index) => newOrder[index]?.[0] !== key),
  ].map(([, node]) => node);
}

/** In the same order. */
function haveSameKeys(before: Children, after: Children): boolean {
  if (before.size !== after.size) return false;
  const others = after.keys();
  for (const key of before.keys()) if (others.next().value !== key) return false;
  return true;
}

function holdsOnlyDescriptions(node: DataNode | undefined): boolean {
  const children = [...(childrenOf(node)?.values() ?? [])];
  return node?.schema.name === "description" || (children.length > 0 && children.every(holdsOnlyDescriptions));
}

function isSame(before: DataNode | undefined, after: DataNode | undefined): boolean {
  const node = before ?? after;
  if (node === undefined || before === after || node.schema.name === "description") return true;
  if (node.kind === "anydata")
    return after?.kind === "anydata" && before !== undefined && node.content === after.content;
  if (!hasChildren(node))
    return (
      before !== undefined && after !== undefined && "value" in after && pathText(node.value) === pathText(after.value)
    );
  const isImplicit = node.kind === "container" && !node.schema.presence;
  if (!isImplicit && (before === undefined || after === undefined)) return false;
  const [old, now] = [childrenOf(before), childrenOf(after)];
  const keys = new Set([...(old?.keys() ?? []), ...(now?.keys() ?? [])]);
  return (
    [...keys].every((key) => isSame(old?.get(key), now?.get(key))) &&
    !changedMembers(old, now).some(({ schema }) => isUserOrdered(schema))
  );
}
