/** The contract between resource kinds and model families. */
import type { z } from "zod";
import type { InstancePath } from "../model/path.ts";
import type { DataSchemaNode } from "../model/schema.ts";
import type { CORE_KINDS } from "./kinds.ts";
import type { ConfigNode } from "./mapping/config-node.ts";
import type { StatusKind, StatusReader, StatusSubject } from "./status.ts";
import type { AddressFamily, PeerDocument, PeerSession, RouteFilter } from "./kinds/bgp.ts";
import type { Kind } from "./kinds/kind.ts";

export interface ReadRequest {
  readonly root: ConfigNode;
  /** The vendor document, valid by the family's `configSchema`. Empty if there is none. */
  readonly providerConfig: unknown;
  /** If given, `read` may leave out the objects with other names. */
  readonly names?: ReadonlySet<string> | undefined;
}

export interface ResourceRequest<Spec> extends ReadRequest {
  /** An undefined field is left alone. The kind's defaults are filled in if the resource creates the object. */
  readonly spec: Spec;
  /** The document's section for this family, valid by the capability's `layoutSchema`. Empty if there is none. */
  readonly layout: unknown;
  /** The spec of the service's last put. Undefined at the first. */
  readonly previous: Spec | undefined;
  /** The object before the put. Its nodes are only for reading. Without `spec` if `read` does not understand it. */
  readonly present: Partial<Found<Spec>> | undefined;
  /**
   * The object without the nodes that the put takes away. Undefined if the service creates it, or did so earlier.
   * An edit that replaces the only address leaves none here, so ask `present` whether the object had a feature.
   */
  readonly existing: Partial<Found<Spec>> | undefined;
  /** The put also corrects what the document did not change. */
  readonly isRepair?: boolean | undefined;
  /** True: the lists that the spec gives replace the present ones. False: they add to them. */
  readonly exclusive: boolean | undefined;
  /** The resource is exclusive, and gives this list. */
  readonly replaces: (field: string) => boolean;
  /** The items that must leave one of the kind's `lists`: each one's value, or its `key` fields joined by a space. */
  readonly dropped: (field: string) => readonly string[];
}

/** An object in a device's configuration. */
export interface Found<Spec = unknown> {
  /** In the notation of the kind's schema, with the values that the device implies. */
  readonly spec: Spec;
  /** The subtrees that make up the object. The first is its own entry. In an ACL, one for each of `attach` follows. */
  readonly nodes: readonly ConfigNode[];
  /** Only for a BGPPeer: one for each active unicast family and direction. */
  readonly filters?: readonly RouteFilter[];
  /** The same with the VPN families. `peerDocuments` adds it. */
  readonly allFilters?: readonly RouteFilter<AddressFamily>[];
  /** Only for an ACL: no entry stands for its `otherwise`, so a platform's implicit entries apply. */
  readonly endsImplicitly?: true;
  /** Only for a BGPPeer. */
  readonly session?: PeerSession;
  /** The fields that `spec` may lack or understate for this object, each with the reason. */
  readonly unreadFields?: Readonly<Record<string, string>> | undefined;
  /** No document can make its unread fields known, so a rule that needs one warns instead of refusing a plan. */
  readonly staysUnread?: true;
  /** The values of unread fields that the object has from its group. Queries see them; a document must not state them. */
  readonly inherited?: Readonly<Record<string, unknown>> | undefined;
  /** The fields that a discovered document leaves out: a new object gets the same values without them, or others with them. */
  readonly redundant?: () => readonly string[];
  /** The `layout` with which a new object gets the parts of this one. A member is undefined if it needs no statement. */
  readonly layout?: () => Readonly<Record<string, unknown>>;
  /** The nodes that the device copies from another object. A discovered document does not carry them under `native`. */
  readonly copiedNodes?: () => readonly ConfigNode[];
  /** Why a document would give an empty device other nodes, such as a line without one of its options. Discovery writes a Native one. */
  readonly unportable?: string | undefined;
  /** Only for an Interface whose mode the kind cannot express: the VLAN settings that it has. */
  readonly vlanNodes?: readonly ConfigNode[];
}

/** An object that the kind cannot express. */
export interface Unread extends StatusSubject {
  readonly reason: string;
  /** The parts of `reason`, if it may have several. */
  readonly obstacles?: readonly string[];
  readonly nodes: readonly ConfigNode[];
  /** Only for a BGPPeer: the sessions that it stands for, which queries see in its place. Empty if they are not known. */
  readonly sessions?: () => readonly UnstatedSession[];
}

/** A session that no BGPPeer document can state, with the settings in effect. */
export interface UnstatedSession extends Found<PeerDocument> {
  readonly subject: StatusSubject;
  /** It has no neighbor entry, so the address in its spec is a placeholder. */
  readonly isDynamic: boolean;
}

export interface Reading<Spec = unknown> {
  /** By `resourceKey`. */
  readonly found: ReadonlyMap<string, Found<Spec>>;
  readonly unread: readonly Unread[];
}

/** The own entry of each object, also of those that the kind cannot express. */
export function entriesOf({ found, unread }: Reading): readonly ConfigNode[] {
  return [...found.values(), ...unread].flatMap(({ nodes }) => nodes[0] ?? []);
}

/** A device's desired configuration before and after a put or removal. */
export interface ChangedConfig {
  /** The root of the earlier configuration. */
  readonly before: ConfigNode;
  readonly read: (kind: string, side: "before" | "after") => Reading;
  /** For a list entry or leaf of the earlier configuration. */
  readonly stays: (entry: ConfigNode) => boolean;
}

/** An object whose service is edited or removed. A side is undefined if it lacks the object, or cannot be read. */
export interface ObjectChange<Spec> {
  readonly subject: StatusSubject;
  readonly before: Found<Spec> | undefined;
  readonly after: Found<Spec> | undefined;
  /** A service still owns its entry. */
  readonly isOwned: boolean;
  readonly config: ChangedConfig;
}

/** A Native resource that leaves a device. */
export interface NativeRemoval {
  /** The paths of the deleted nodes that existed before its service. */
  readonly lost: readonly string[];
  /** Does the path belong to this resource, and to no other of its service? */
  readonly covers: (path: string) => boolean;
  readonly config: ChangedConfig;
}

/** An ACL or routing policy that a device has after a change. */
export interface FilterChange {
  /** Its entry, in the later configuration. */
  readonly filter: ConfigNode;
  readonly roots: Readonly<Record<"before" | "after", ConfigNode>>;
}

/** The result of mapping one resource. */
export interface MappedChange {
  readonly root: ConfigNode;
  /** The nodes that it creates. */
  readonly added: readonly ConfigNode[];
  /** The node exists, and neither this resource nor an earlier one of the put deletes it. */
  readonly stays: (node: ConfigNode) => boolean;
}

/** The settings that one object has from another, as a member has those of its port channel. */
export interface SettingsCopy {
  /** Each subtree of the original, with its copy. */
  readonly subtrees: readonly (readonly [original: ConfigNode, copy: ConfigNode])[];
  /** The leaf that ties the two objects. */
  readonly tie: ConfigNode;
  /** The warning for a copy that cannot follow. */
  readonly remains: string;
}

/** How one family implements one kind. Its methods are pure. */
export interface Capability<Spec = unknown> {
  /** Increase it when an unchanged resource would yield other data nodes. That outdates its service. Default: 1. */
  readonly version?: number;
  /**
   * The objects of this kind. It accepts any configuration. Reading what was ensured gives the spec back, and ensuring
   * what was read changes nothing.
   */
  read(request: ReadRequest): readonly (Found<Spec> | Unread)[];
  /**
   * The list of ports, or the container of such lists, without module names. Give it only if `read` uses an entry for no
   * other port than its own (PORT and every PORT.N). A put and its compliance check then read only the changed ports.
   */
  readonly ports?: string;
  /**
   * States through `request.root` every node that the document needs, whether it exists or not. What the service stated
   * before and states no longer is deleted.
   */
  ensure(request: ResourceRequest<Spec>): void;
  /** List entries that removing the resource deletes with all their content, even if they existed before. */
  delete(request: ResourceRequest<Spec>): readonly ConfigNode[];
  /** Why the change must be refused: other configuration would stay without the settings that it has from the object. */
  stranded?(change: ObjectChange<Spec>): string | undefined;
  /** The same if a Native resource takes settings away from objects of this kind. */
  strandedByNative?(removal: NativeRemoval): string | undefined;
  /** The entries that the change leaves without a final action, and the filter itself if it loses its last rule. */
  missingActions?(change: FilterChange): readonly ConfigNode[];
  /**
   * If `entry` is an object of this kind: the entries elsewhere in the tree that belong to it although no document states
   * them. They are deleted when a service deletes the object.
   */
  partsOf?(entry: ConfigNode, root: ConfigNode): readonly ConfigNode[];
  /**
   * The settings that the device copies from the objects for which `isChanged` holds. When a service deletes or changes
   * such a node, its copies follow.
   */
  copies?(root: ConfigNode, isChanged: (entry: ConfigNode) => boolean): readonly SettingsCopy[];
  /** From the paths of an object's `nodes`, the subtrees that `onRemove: delete-object` deletes. Default: all of them. */
  subtreesOf?(nodes: readonly InstancePath[]): readonly InstancePath[];
  /**
   * For each watched list of the kind: marks the field's lists with `ConfigNode.exclusive`. Runs after `ensure`. If neither
   * marks any, they are the lists in which the resource yields entries inside its object.
   */
  exclusive?(request: ResourceRequest<Spec>, field: string): void;
  /** The lists that it replaces if the document does not say `exclusive`. Other families add to them. */
  replaces?(spec: Spec, present: Spec): readonly string[];
  /**
   * Matches the paths of list entries on which `ensure` depends only because it needs any entry that differs from them
   * in the last key alone.
   */
  readonly needsAnyEntry?: RegExp;
  /** The family's section of a document's `layout`. Every field is optional. */
  readonly layoutSchema?: z.ZodType;
  readonly status?: StatusReader;
  /** Only for OSPF. `root` is that of the request that found the process. */
  adjacencies?(process: Found<Spec>, root: ConfigNode): Adjacencies;
  /** Fields that no revision of the model can express, each with the reason. */
  readonly unsupported?: Readonly<Record<string, string>>;
  /** Like `unsupported`, but no device of the family has what the field means, so its absence is known. */
  readonly lacks?: Readonly<Record<string, string>>;
  /**
   * Fields whose nodes may not give their value, because a template elsewhere in the configuration overrides them. A
   * document that omits such a field may state its nodes as native settings.
   */
  readonly overridable?: readonly string[];
  /** Remarks on supported fields, for the documentation. */
  readonly notes?: Readonly<Record<string, string>>;
}

/** The `delete` of a kind for which the ownership rules suffice. */
export function ownedNodesOnly(): readonly ConfigNode[] {
  return [];
}

export type VendorKind<Spec = unknown> = Kind<Spec> & Capability<Spec>;

/** A bridge that has no VLAN ID of its own in the model. */
export interface Bridge {
  readonly name: string;
  /** As far as its name, its members or `bridgeIds` tell. */
  readonly vlan: number | undefined;
  readonly isUnowned: boolean;
}

type CoreKinds = typeof CORE_KINDS;

export interface ModelFamily {
  readonly name: string;
  /** A new number outdates the resources of every kind. For a changed mapping, increase the `version` of its kind instead. */
  readonly version: number;
  /** A BGP export policy applies to the whole routing table, not only to the BGP table. */
  readonly exportsRoutingTable?: true;
  readonly recognises: (root: DataSchemaNode) => boolean;
  /** Only in a family that shares its module with others. It gets the names of all nodes that it recognises. */
  readonly fits?: (names: ReadonlySet<string>) => boolean;
  readonly kinds: { readonly [K in keyof CoreKinds]?: Capability<z.output<CoreKinds[K]["schema"]>> };
  /** Only in a family whose configuration does not always show which bridge is which VLAN. */
  readonly bridges?: (root: ConfigNode) => readonly Bridge[];
  /** By feature that no kind covers: its subtrees, as paths without keys. Discovery offers them as Native resources. */
  readonly nativeFeatures?: Readonly<Record<string, readonly string[]>>;
  /** The lists whose entries other objects inherit from, as paths without keys. Discovery offers each entry as one Native resource. */
  readonly templates?: readonly string[];
  /** The lists of objects that no kind covers, as paths without keys. Discovery gives each entry a Native resource, however deep it lies. */
  readonly objectLists?: readonly string[];
  /** Names of user-ordered lists whose order has no effect. Discovery may give each entry its own Native resource. */
  readonly unorderedLists?: readonly string[];
  /**
   * The lists elsewhere in the tree whose entries are parts of the interface or VRF that they name, such as the interfaces
   * of IS-IS. Each pattern matches paths without modules and keys. A list that restricts something, such as a match of a
   * filter, must not match.
   */
  readonly partLists?: Readonly<Partial<Record<"Interface" | "VRF", RegExp>>>;
  /**
   * The outermost lists whose entries are filters, with or without a kind: ACLs, policies and the lists that those use. It
   * matches paths without modules and keys. Default: the guess of the generic family.
   */
  readonly filterLists?: RegExp;
  /** The lists and leafs that hold the addresses of interfaces, as paths without modules and keys. A step is a regular expression. */
  readonly addressPaths?: readonly string[];
  /** Refuses what the device would not commit, although its modules allow it. A Native resource is not checked. */
  readonly refuseCommitFailures?: (change: MappedChange) => void;
  /** Matches the paths of supporting nodes without which the device commits no object. A notation cannot omit them. */
  readonly requiredNodes?: RegExp;
  /** Documents name these as `FAMILY/KIND`. */
  readonly vendorKinds?: Readonly<Record<string, VendorKind>>;
  /** The `spec` of a providerConfig document. Every field is optional. */
  readonly configSchema: z.ZodType;
}

export function statusReaderOf(family: ModelFamily, kind: StatusKind): StatusReader | undefined {
  return family.kinds[kind]?.status;
}

/** The values in effect on an OSPF interface. One that is not known is undefined. */
export interface AdjacencySettings {
  readonly areaType?: "normal" | "stub" | "nssa" | undefined;
  /** Seconds. */
  readonly hello?: number | undefined;
  readonly dead?: number | undefined;
  readonly network?: string | undefined;
  /** A key chain may hold keys of any type. */
  readonly authentication?: "none" | "simple" | "md5" | "key chain" | undefined;
  readonly ignoresMtu?: boolean | undefined;
}

/** By interface. */
export type Adjacencies = ReadonlyMap<string, AdjacencySettings>;
