/** The input and output of mapping one resource to one device. */
import type { InstancePath } from "../../model/path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { EntryNode } from "../../model/tree.ts";
import type { PlainValue } from "../../model/value.ts";
import type { ResourceError } from "./errors.ts";
import type { Location } from "./location.ts";
import type { Exclusion } from "../../model/exclusive-list.ts";

export interface PresentNode {
  readonly value: string | undefined;
  /** The device reported it as a default in effect. */
  readonly isDefault: boolean;
  /** It was imported or set by a person, and no service owns it. */
  readonly isUnowned: boolean;
  /** The document's `notation` has it. `only`: the device lacks it, and gets it only if the mapping yields it. */
  readonly inNotation?: "only" | "also";
}

/** A device's configuration. During a put, it includes what the submission has yielded so far. */
export interface ConfigView {
  get(at: Location): PresentNode | undefined;
  /** The submission deletes it. The other methods still show it. */
  isDeleted?(at: Location): boolean;
  /** The document's `notation` omits it. */
  isOmitted?(at: Location): boolean;
  /** A service owns it with another value. */
  isOverridden?(at: Location): boolean;
  /** Something exists at or below it. */
  has(at: Location): boolean;
  /**
   * Entries of a user-ordered list come in their order. `only` selects one list.
   * To save time, a view may leave out the list entries that fail `isWanted`.
   */
  children(parent: Location, only?: DataSchemaNode, isWanted?: (entry: EntryNode) => boolean): readonly Location[];
  /**
   * At least the entries that have the key, or would have it with the `assumed` nodes. A view offers this if it serves
   * many mappings, so that they share its indexes.
   */
  candidates?(search: EntrySearch, assumed?: readonly Location[]): readonly Location[];
}

export interface EntrySearch {
  /** The same for all searches with this list and `keysOf`. */
  readonly id: object;
  /** Without keys. */
  readonly list: Location;
  readonly keysOf: (entry: Location, view: ConfigView) => readonly string[];
  readonly key: string;
}

export interface ResourceItem {
  readonly path: InstancePath;
  readonly text: string;
  readonly schema: DataSchemaNode;
  readonly relation: "owns" | "depends";
  readonly value?: PlainValue;
  readonly secretRef?: string;
  /** The whole secret of a CLI line, if it has more than the reference. */
  readonly secretWords?: readonly (string | { readonly secretRef: string })[];
  /** The value of the leaf without the items of the document. */
  readonly rest?: PlainValue;
  /** See `ConfigNode.choose`. */
  readonly chosen?: true;
  readonly absent?: true;
  readonly exclusive?: Exclusion;
  readonly scope?: "subtree";
  readonly insert?: { readonly where: "first" | "before" | "after"; readonly anchor?: string };
  /** The least value that its resource needs. See `withSharedMinimums`. */
  readonly minimum?: PlainValue;
  /** It is written, and the service does not own it afterwards. */
  readonly once?: true;
  /** With `once`: the previous document asked for it too, so only a repair writes it. */
  readonly repeated?: true;
  /** A dependency that keeps a node which the service created. */
  readonly keeps?: true;
  /** Dotted path in the spec; empty for the resource as a whole. */
  readonly field: string;
}

export interface ResourceNote {
  readonly field: string;
  readonly message: string;
  /** With it, a user's put is refused instead of warned. It says how a document asks for the effect, or avoids it. */
  readonly remedy?: string | undefined;
}

/** What a field's value does on one platform, if it does something else on others. */
export interface FieldMeaning {
  readonly field: string;
  readonly value: string;
  readonly platform: string;
  /** Continues "FIELD VALUE ...". Equal effects have equal texts. */
  readonly effect: string;
}

export interface MappingOutput {
  readonly items: ResourceItem[];
  readonly errors: ResourceError[];
  readonly warnings: ResourceNote[];
  /** By path, the nodes that are items of the document's lists, or belong to one; each with its field. */
  readonly listItems: Map<string, string>;
  /** Paths of the entries for which the document states no position. */
  readonly unordered: Set<string>;
  /** Paths of the subtrees to delete in this put. */
  readonly drops: string[];
  /** Paths of nodes, each with that of the node which gets its unowned settings. */
  readonly successors: { readonly from: string; readonly to: string }[];
  readonly meanings: FieldMeaning[];
  /** The fields that will not read back as they are written. */
  readonly deviations: string[];
}

/** VLAN IDs by the name of a bridge. */
export type BridgeIds = ReadonlyMap<string, number>;

export interface Mapping extends MappingOutput {
  readonly schema: Schema;
  readonly desired: ConfigView;
  /** The IDs that documents state. The configuration may show none for these bridges. */
  readonly bridgeIds?: BridgeIds | undefined;
  /** The object existed before the resource. */
  readonly isExisting: boolean;
  readonly exclusive: { readonly at: Location; readonly field: string }[];
}

export function newMapping(
  { schema, desired, bridgeIds }: Pick<Mapping, "schema" | "desired" | "bridgeIds">,
  isExisting: boolean,
): Mapping {
  return {
    schema,
    desired,
    bridgeIds,
    isExisting,
    exclusive: [],
    items: [],
    errors: [],
    warnings: [],
    listItems: new Map(),
    unordered: new Set(),
    drops: [],
    successors: [],
    meanings: [],
    deviations: [],
  };
}
