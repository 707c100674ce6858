import type { Item } from "../../../model/item.ts";
import type { Value } from "../../../model/value.ts";
import type { Evidence, LinkRelation, ServiceStatus, Setter } from "../../../services/desired-state.ts";
import type { RevisionCause } from "../../activities/transaction.ts";

export interface ConfigurationNode {
  readonly path: string;
  readonly label: string;
  readonly hasChildren: boolean;
  /** Absent for a non-presence container. */
  readonly blame?: BlameLine | undefined;
}

export interface RevisionLine {
  readonly revision: number;
  readonly time: string;
  readonly actor: string;
  readonly cause: RevisionCause;
  /** The title and comment of its plan or record. */
  readonly why?: string | undefined;
  readonly devices: readonly string[];
}

export type HistoryLine =
  | {
      readonly kind: "present" | "deleted";
      readonly from: number;
      readonly until: number | undefined;
      /** Undefined: it was deleted in `from`. */
      readonly item: Item | undefined;
      readonly setBy: Setter | undefined;
      readonly time: string | undefined;
      readonly actor: string | undefined;
      /** Why the revision exists; undefined where its row was pruned. An import names its observation. */
      readonly cause: RevisionCause | undefined;
      readonly why?: string | undefined;
      /** What the observation of that revision had to say of the item. */
      readonly evidence: Pick<Evidence, "kind" | "expected" | "found" | "observation" | "services"> | undefined;
    }
  /** What the item was before that revision may have been dropped. */
  | { readonly kind: "pruned"; readonly until: number };

export interface BlameLine {
  readonly path: string;
  /** Undefined, as are `setBy` and `since`: not there, though services own it or depend on it. */
  readonly item: Item | undefined;
  readonly setBy: Setter | undefined;
  readonly since: number | undefined;
  readonly retained: boolean;
  /** A service requires that the node does not exist. */
  readonly absent?: true;
  readonly owners: readonly string[];
  readonly dependants: readonly { readonly service: string; readonly value: Value | undefined }[];
}

/** What an instance is, beside its links and status. */
export interface InstanceForm {
  readonly definition: { readonly name: string; readonly version: string; readonly document: string };
  readonly parameters: unknown;
  readonly targets: readonly string[];
}

/** From `from` to `to`, in that direction; `from` may be the later one. Devices by name. */
export interface DiffView {
  readonly from: number;
  readonly to: number;
  /** Devices that have (another) configuration model. */
  readonly moduleSets: readonly {
    readonly device: string;
    readonly before: string | undefined;
    readonly after: string | undefined;
  }[];
  readonly items: readonly {
    readonly device: string;
    readonly path: string;
    readonly before: Item | undefined;
    readonly after: Item | undefined;
  }[];
  /** Owners and dependants. */
  readonly links: readonly {
    readonly device: string;
    readonly path: string;
    readonly service: string;
    readonly relation: LinkRelation;
    readonly change: "added" | "removed" | "changed";
    /** The service requires the node to be absent. */
    readonly absent?: true;
    /** What was and is required of the item. */
    readonly before: Value | undefined;
    readonly after: Value | undefined;
  }[];
  readonly services: readonly {
    readonly service: string;
    readonly change: "added" | "removed" | "changed";
    /** What differs, where it is there before and after. */
    readonly differs: readonly ("definition" | "parameters" | "targets")[];
    readonly before: InstanceForm | undefined;
    readonly after: InstanceForm | undefined;
  }[];
  /** Undefined where the instance is not there. Devices by name. */
  readonly statuses: readonly {
    readonly service: string;
    readonly before: ServiceStatus | undefined;
    readonly after: ServiceStatus | undefined;
  }[];
  readonly definitions: readonly {
    readonly definition: string;
    readonly before: { readonly version: string; readonly document: string } | undefined;
    readonly after: { readonly version: string; readonly document: string } | undefined;
  }[];
}
