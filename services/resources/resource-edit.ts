/** What a resource changes on one device, from its previous document to the next. */
import type { PositionedValue } from "../../codec/yaml/read-yaml.ts";
import type { Found, ModelFamily, Unread } from "../../resources/family.ts";
import type { Edit } from "../../resources/map-resource.ts";
import type { BridgeIds, FieldMeaning, ResourceNote } from "../../resources/mapping/mapping.ts";
import type { Yield } from "../compile/yield.ts";
import type { ResourceRule } from "../documents/document-types.ts";
import type { PreviousResource, ResourceSummary } from "../instance-details.ts";
import type { Chain } from "../nested/chain.ts";
import type { NativeSettings } from "./native/native-template.ts";
import type { Layouts } from "./resource-layout.ts";
import type { Notation } from "./notation/notation-template.ts";

export interface ExpandedResource {
  readonly service: string;
  readonly renamedFrom?: string | undefined;
  readonly rule: ResourceRule;
  /** The spec with its expressions filled in, for positions. */
  readonly source: PositionedValue;
  readonly spec: unknown;
  readonly native?: NativeSettings;
  readonly layouts?: Layouts;
  readonly notation?: Notation;
  /** Of an exclusive resource: the lists that it gives. */
  readonly replaced: readonly string[] | undefined;
  readonly summary: ResourceSummary;
  readonly chain?: Chain;
}

export interface Predecessor extends PreviousResource {
  readonly service: string;
}

/** A mapped resource, as the ownership rules and the read-back need it. */
export interface ResourceEdit extends Pick<Edit, "dropped" | "previous"> {
  readonly resource: ExpandedResource;
  /** The previous documents of its object. After a split they are those of another service. */
  readonly predecessors: readonly Predecessor[];
  /** For a new object: the one of its kind that the service gives up for it, as when a route gets another prefix. */
  readonly succeeds: ResourceSummary | undefined;
  readonly isRepair: boolean;
  readonly family: ModelFamily;
  readonly providerConfig: unknown;
  /** The same for all edits of a device. */
  readonly bridgeIds: BridgeIds;
  /** The object before the put, or why it cannot be read. */
  readonly before: Pick<Partial<Found & Unread>, "spec" | "session" | "reason">;
  /** The lists in which the device has items that no document of the put lists or drops. */
  readonly unlisted: readonly string[];
  readonly yields: readonly Yield[];
  /** Paths of the subtrees to delete. */
  readonly drops: readonly string[];
  /** Paths of the nodes that rules add to the entries of the submission's filters. */
  readonly additions?: ReadonlySet<string>;
  /** Paths of the supporting nodes that its notation left out. */
  readonly omitted?: readonly string[];
  readonly deviations: readonly string[];
  readonly meanings: readonly FieldMeaning[];
  readonly warnings: readonly ResourceNote[];
}
