import type { Diagnostic, SourcePosition } from "../../model/diagnostic.ts";
import type { Yield } from "../compile/yield.ts";
import type { DeviceId, ServiceLink } from "../desired-state.ts";
import type { InstanceDetails } from "../instance-details.ts";
import type { ResourceEdit } from "../resources/resource-edit.ts";

/** One instance of the submission, compiled on each target. */
export interface PutInstance {
  readonly kind: "put";
  readonly name: string;
  readonly definition: { readonly name: string; readonly version: string; readonly document: string };
  /** Canonical JSON text. */
  readonly parameters: string;
  readonly yields: ReadonlyMap<DeviceId, readonly Yield[]>;
  /** Its resources on each device where it does not wait. */
  readonly edits?: ReadonlyMap<DeviceId, readonly ResourceEdit[]>;
  readonly details?: InstanceDetails;
  /** Found while it was compiled. A proposal has them unless it leaves the instance unchanged. */
  readonly warnings?: readonly Diagnostic[];
  /** Targets on which the instance keeps its present links and changes nothing. */
  readonly waitingOn?: ReadonlySet<DeviceId>;
  /** The unmet preconditions of its resources that lack `wait: true`. */
  readonly unaskedWaits?: readonly Diagnostic[];
  readonly position: SourcePosition;
  /** It takes the links and the status of this instance, which the same submission removes. */
  readonly renamedFrom?: string | undefined;
  /** The part of its previous output that its links do not record. Repeating that is no request. */
  readonly previousOutput?: ReadonlyMap<DeviceId, readonly ServiceLink[]>;
  /** The revision that reverted its last put. */
  readonly reverted?: number | undefined;
}
export interface RemoveInstance {
  readonly kind: "remove";
  readonly name: string;
  /** Its nodes stay, without an owner. */
  readonly keep?: true | undefined;
}
export type Change = PutInstance | RemoveInstance;
