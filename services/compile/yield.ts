/** The typed data nodes that rules, resources and edits compile to. */
import type { DeviceMetadata } from "../../model/device-metadata.ts";
import type { SourcePosition } from "../../model/diagnostic.ts";
import type { Item } from "../../model/item.ts";
import type { InstancePath } from "../../model/path.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { Value } from "../../model/value.ts";
import type { DesiredDevice, LinkRelation, LinkScope, OnRemove, Placement } from "../desired-state.ts";
import type { Allocate } from "../pools/allocate-call.ts";
import type { CompileBudget } from "./compile-budget.ts";
import type { DeviceReads } from "../inputs/input-log.ts";
import type { Chain } from "../nested/chain.ts";
import type { Exclusion } from "../../model/exclusive-list.ts";

/** One item that a rule yields on one device. */
export interface Yield {
  readonly service: string;
  readonly path: InstancePath;
  readonly text: string;
  readonly schema: DataSchemaNode;
  /** Leaf and leaf-list entry: the value (undefined for a depends without one). */
  readonly value: Value | undefined;
  /** Where a secret comes from; `sealYields` fills in the value. */
  readonly secretRef?: string;
  /** The whole secret of a CLI line, of which `secretRef` is the first reference. */
  readonly secretWords?: readonly SecretWord[];
  /** Nothing may exist at or below the path. */
  readonly absent?: true;
  /** A `path` rule for a CLI device says it, so it also means the lines that were once stored at the path. */
  readonly isLinePath?: true;
  /** With `absent`, on a list or a subtree: the service's own entries or nodes may exist. */
  readonly exclusive?: Exclusion;
  /** With `exclusive`: loops or expressions give the entries, so an empty list may be a mistake in their input. */
  readonly isComputed?: true;
  /** The target of a key that no rule states. The service owns it only if it has to create it. */
  readonly implied?: true | undefined;
  /** The least value that its resource needs. See `withSharedMinimums`. */
  readonly minimum?: Value;
  /** A field needs the leaf, but gives no value for it. A native setting may. */
  readonly chosen?: true;
  /** It is written, and the service gets no link to it. */
  readonly once?: true;
  /** With `once`: the previous document asked for it too, so only a repair writes it. */
  readonly repeated?: true;
  /** The leaf gets this value when the service gives it up. */
  readonly rest?: Value;
  /** A dependency that keeps a node which the service created. */
  readonly keeps?: true;
  readonly insert?: Placement | undefined;
  /** Says where to insert the entry if it is new. No link requires that position. */
  readonly listing?: Listing;
  /** The content of an anydata or anyxml node. */
  readonly opaque?: Item;
  readonly relation: LinkRelation;
  readonly scope: LinkScope | undefined;
  readonly onRemove: OnRemove;
  /** Rule and value that say it. */
  readonly writer: SourcePosition;
  /** Present if a nested definition says it. */
  readonly chain?: Chain;
}

export interface CompileTarget {
  readonly device: string;
  readonly metadata?: DeviceMetadata;
  /** Notes what the instance reads of the device. */
  readonly reads?: DeviceReads;
  /** Gives the instance its values from pools. */
  readonly allocate?: Allocate | undefined;
  readonly schema: Schema;
  /** The configuration that lines and resources may refer to. Default: none. */
  readonly desired?: Pick<DesiredDevice, "items" | "links"> | undefined;
  /** With `text`, also whether that value of the leaf is a secret. */
  readonly isSecret: (node: DataSchemaNode, text?: string) => boolean;
  /** Whether a secret may be given as this literal. Default: none may. */
  readonly acceptsLiteral?: ((text: string) => boolean) | undefined;
  /** Whether no rule but the guess decides about the node. Only such a list key can be an accepted literal. */
  readonly isGuessed?: (node: DataSchemaNode) => boolean;
  /** Shared by what is compiled for one submission; without it this device has one of its own. */
  readonly budget?: CompileBudget;
}

/** The entries of one user-ordered list as a document lists them, by segment key. */
export interface Listing {
  readonly keys: readonly string[];
  /** Those that keep their position. */
  readonly fixed: ReadonlySet<string>;
  /** The neighbours in a sequence of the document that `keys` has the other way round. */
  readonly reversed: readonly EntryPair[];
}

export interface EntryPair {
  readonly earlier: string;
  readonly later: string;
}

export type SecretWord = string | { readonly secretRef: string };
