/**
 * What the graph knows, in the form the pure rules work on: items with who set them, service links, instances and
 * their status - and the write set (revision body) that one accepted change makes of it. `graph/` stores exactly these
 * shapes; nothing here reads or writes anything.
 */
import type { DesiredItem, Item, Setter } from "../model/item.ts";
import { type Value, sameText } from "../model/value.ts";
import { type InstanceDetails, keepsExisting } from "./instance-details.ts";
import type { PoolBasis } from "./pools/pool-types.ts";
import type { ComplianceFindings } from "../plan/documents/compliance-findings.ts";
import type { Exclusion } from "../model/exclusive-list.ts";

/** Immutable id of a device (journal, fingerprints, workflow ids); its name may change. */
export type DeviceId = string;

export type { DesiredItem, Setter };

export type LinkRelation = "owns" | "depends";
export type LinkScope = "node" | "subtree";
export type OnRemove = "delete" | "keep";

/** Stands for the service name where `set`, `delete` or `load` made a change. No service can have this name. */
export const MANUAL_EDIT = "manual edit";

/** The position of an entry in a user-ordered list. `listed`: only the order among the given entries counts. */
export interface Placement {
  readonly where: "first" | "last" | "before" | "after" | "listed";
  /** Segment key of the entry that `before` and `after` refer to, or that a listed entry follows. */
  readonly anchor?: string | undefined;
  /** How many entries of the service share `first` or `last`. */
  readonly count?: number | undefined;
}

/** One `OWNS` or `DEPENDS_ON` edge from a service instance to an item of one device. */
export interface ServiceLink {
  readonly service: string;
  readonly device: DeviceId;
  readonly path: string;
  readonly relation: LinkRelation;
  /** Required value of a leaf, leaf-list entry; undefined where only existence is required. */
  readonly value: Value | undefined;
  /** For a leaf that holds a list in one value: the items of others, which stay when the link ends. */
  readonly rest?: Value | undefined;
  /** Requires that nothing exists at or below the path. */
  readonly absent?: true | undefined;
  /**
   * With `absent`, on a list: the entries in which the service owns or depends on something may exist. On an entry or
   * a container: the nodes that it owns or depends on may exist, at any depth.
   */
  readonly exclusive?: Exclusion | undefined;
  readonly insert?: Placement | undefined;
  readonly scope: LinkScope;
  readonly onRemove: OnRemove;
  /** The item is or contains configuration that `service remove --keep` released, so it stays when this link ends. */
  readonly kept?: true | undefined;
  /** The item existed before any service took it; kept on the link so that a removal plan can say so. */
  readonly existedBefore: ExistedBefore | undefined;
  /** Its object existed before the service, and the node took the place of a setting that the object needs. */
  readonly replaces?: true | undefined;
  /** True for ancestors that the rule had to create: owned, but asserted by no rule of its own. */
  readonly implied: boolean;
  /** If a nested definition yields it: the names of the definitions from the instance's own to that one. */
  readonly chain?: readonly string[] | undefined;
  /** The CLI lines that the device erased when it got this one. */
  readonly erased?: readonly ErasedLine[] | undefined;
}

/** It is kept as text, so it is valid in any dialect. */
export interface ErasedLine {
  /** The lines of its blocks, then its own. */
  readonly text: readonly string[];
  /** The text lacks a secret or a body. */
  readonly isPartial?: true;
  /** It returns only while a service still owns it. */
  readonly wasOwned?: true;
}

/** With the `onRemove` of its instance. A node that `restore` keeps may get another value. */
export function removalOf(link: ServiceLink, details: InstanceDetails | undefined): OnRemove {
  if (keepsExisting(details) && isExisting(link)) return "keep";
  const { onRemove, kept, existedBefore, rest } = link;
  const removal = details?.inputs?.onRemove;
  return kept || rest || removal === "keep" || (removal === "restore" && existedBefore) ? "keep" : onRemove;
}

/** The node is as it was before the service, or stands in for one that its object needs. */
export function isExisting(link: ServiceLink): boolean {
  return link.replaces === true || (link.existedBefore !== undefined && earlierValueOf(link) === undefined);
}

/** The earlier value that `onRemove: restore` gives the node, if that is another one. */
export function earlierValueOf({ value, existedBefore, rest }: ServiceLink): Value | undefined {
  const earlier = rest === undefined ? existedBefore?.value : undefined;
  return earlier !== undefined && value !== undefined && !sameText(earlier, value) ? earlier : undefined;
}

export interface ExistedBefore {
  readonly since: number;
  readonly value: Value | undefined;
}

export interface DesiredDevice {
  readonly device: DeviceId;
  readonly name: string;
  /** Digest of the module set the items are typed against. */
  readonly moduleSet: string;
  /** By item path. */
  readonly items: ReadonlyMap<string, DesiredItem>;
  readonly links: readonly ServiceLink[];
}

/** Why an instance is `inconsistent`. Evidence names the item, what was required and what was found. */
export interface Inconsistency extends Pick<ServiceLink, "absent" | "insert"> {
  readonly reason: "overridden" | "missing" | "contradicted";
  /** The path is a foreign entry of an exclusive list. */
  readonly exclusive?: true | undefined;
  readonly device: DeviceId;
  readonly path: string;
  readonly required: Value | undefined;
  readonly found: Value | undefined;
  /** The service whose update overrode the value, where that is the cause. */
  readonly by: string | undefined;
  /** Set if the node is desired but not on the device, because this `when` condition is false. */
  readonly when?: string | undefined;
  /** Revision in which it happened; 0 in a write set that has no number yet: the revision that carries it. */
  readonly revision: number;
}

export type ServiceStatus =
  { readonly kind: "consistent" } | { readonly kind: "inconsistent"; readonly because: readonly Inconsistency[] };

/** A definition document as stored: canonical JSON text of the document, and where its current form came in. */
export interface DefinitionState extends DefinitionWrite {
  readonly revision: number;
}

export interface ServiceState {
  readonly name: string;
  readonly definition: { readonly name: string; readonly version: string; readonly document: string };
  /** Canonical JSON text of the parameters. */
  readonly parameters: string;
  /** Device ids. */
  readonly targets: readonly DeviceId[];
  readonly details?: InstanceDetails;
  readonly status: ServiceStatus;
  /** Revision of the newest put. */
  readonly revision: number;
  readonly paused: boolean;
}

/** Everything the rules look at for one submission. */
export interface DesiredState {
  readonly revision: number;
  readonly devices: ReadonlyMap<DeviceId, DesiredDevice>;
  readonly services: ReadonlyMap<string, ServiceState>;
  readonly definitions: ReadonlyMap<string, DefinitionState>;
}

/* ---------------------------------------------------------------- write set ---- */

export interface ItemPut {
  readonly item: Item;
  readonly setBy: Setter;
  readonly retained: boolean;
  /** The node only moves here from another dialect, and has had its value since this revision. */
  readonly keptSince?: number | undefined;
}

export interface LinkKey {
  readonly service: string;
  readonly path: string;
  readonly relation: LinkRelation;
}

export interface DeviceWrites {
  readonly device: DeviceId;
  /** Set when an import brings another module set. */
  readonly moduleSet: string | undefined;
  /** Only items that change. Sorted by path. */
  readonly put: readonly ItemPut[];
  /** Paths that vanish (tombstone versions). Sorted. */
  readonly remove: readonly string[];
  readonly putLinks: readonly ServiceLink[];
  readonly removeLinks: readonly LinkKey[];
}

/**
 * What an import or an accepted drift did not find as it was to be: items that vanished, never deployed or disappeared
 * since, and items that contradict what services require. `expected` is what the services require, or what the item was.
 */
export interface Evidence {
  readonly device: DeviceId;
  readonly path: string;
  readonly kind: "not-deployed" | "disappeared" | "contradicted";
  readonly expected: Value | undefined;
  readonly found: Value | undefined;
  /** Digest of the observation that showed it. */
  readonly observation: string;
  /** Every service that requires the item; none: nobody did. */
  readonly services: readonly string[];
}

export type ServiceWrite =
  | {
      readonly kind: "put";
      readonly name: string;
      readonly definition: { readonly name: string; readonly version: string; readonly document: string };
      readonly parameters: string;
      readonly targets: readonly DeviceId[];
      readonly details?: InstanceDetails;
      /** The same body removes the instance of that name. */
      readonly renamedFrom?: string;
    }
  | { readonly kind: "remove"; readonly name: string };

export interface DefinitionWrite {
  readonly name: string;
  readonly version: string;
  /** Digest of the canonical document. */
  readonly document: string;
  /** The digests of its present and earlier texts that a browser without users wrote. `auth.secretRefs` applies to them. */
  readonly limitedTexts?: readonly string[];
}

export interface StatusWrite {
  readonly service: string;
  readonly status: ServiceStatus;
}

/**
 * What the body was computed from. It stays valid while every fingerprint, recomputed from the state of the day, is
 * the same (values, owners and dependants on or below touched paths; the instance; its definition; the module set), and
 * what the items stand in is there.
 */
export interface RevisionBasis {
  readonly devices: readonly {
    readonly device: DeviceId;
    readonly moduleSet: string;
    readonly touched: readonly { readonly path: string; readonly fingerprint: string }[];
    /** Entries and presence containers that what the body writes stands in, not touched themselves. Absent: none. */
    readonly stands?: readonly { readonly path: string; readonly retained: boolean }[] | undefined;
    /** What must not point at what the body removes, beside the items that did: `leaf` with this value. Absent: nothing. */
    readonly references?:
      | readonly { readonly leaf: string; readonly value: string; readonly known: readonly string[] }[]
      | undefined;
  }[];
  readonly services: readonly { readonly name: string; readonly revision: number | undefined }[];
  readonly definitions: readonly { readonly name: string; readonly document: string | undefined }[];
  /** Checked against every service. Absent: the body changes no pool and no allocation. */
  readonly pools?: PoolBasis | undefined;
  /** Absent: the body adds no violation of a compliance rule. */
  readonly compliance?: ComplianceBasis | undefined;
}

export interface ComplianceBasis {
  /** The violations that the body adds, as its plan shows them. */
  readonly accepted?: ComplianceFindings;
  /** The number of all of them, by rule. */
  readonly counts: readonly { readonly rule: string; readonly count: number }[];
  /** The body reverts a partial plan or a fix, so an `error` does not refuse it. */
  readonly recovery?: true;
  /** Set with an unknown finding since 0.31.0. Before, an `error` rule only warned of nodes that it could not read. */
  readonly refusesUnread?: true;
}

/** One accepted change, whole: configuration, links, instances, definitions and status together. */
export interface RevisionBody {
  readonly format: "tenure-revision/1";
  readonly devices: readonly DeviceWrites[];
  readonly services: readonly ServiceWrite[];
  readonly definitions: readonly DefinitionWrite[];
  /** Names of the definitions to remove. Absent: none. */
  readonly removedDefinitions?: readonly string[] | undefined;
  /** Ids of the devices that are decommissioned with it. Absent: none. */
  readonly removedDevices?: readonly DeviceId[] | undefined;
  readonly statuses: readonly StatusWrite[];
  readonly evidence: readonly Evidence[];
  readonly basis: RevisionBasis;
}

/** A changed node keeps its place, and new ones come last. */
export function itemsAfter({ items }: Pick<DesiredDevice, "items">, writes: DeviceWrites | undefined): readonly Item[] {
  const removed = new Set(writes?.remove);
  const put = new Map(writes?.put.map(({ item }) => [item.path, item]));
  // Comparing lengths spares most paths the hashing.
  const lengths = new Set([...removed, ...put.keys()].map(({ length }) => length));
  const after: Item[] = [];
  for (const { item } of items.values()) {
    if (!lengths.has(item.path.length)) after.push(item);
    else if (!removed.has(item.path)) {
      after.push(put.get(item.path) ?? item);
      put.delete(item.path);
    }
  }
  return [...after, ...put.values()];
}

/** The value was read from the device, not requested. */
export function isFromDevice({ kind }: Setter): boolean {
  return kind === "import" || kind === "accept" || kind === "adopted";
}
