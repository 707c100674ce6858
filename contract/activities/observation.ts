/** Activities that read devices for imports, drift checks and plans. */
import type { Restore } from "../../plan/cli/left-out/leave-out.ts";
import type { DeviceReference } from "../device-reference.ts";
import type { DevicePlanDirection } from "../plan-state.ts";
import type { PlanOptions } from "../workflows.ts";
import type { DriftOutcome, ImportOutcome } from "../workflows/observation.ts";
import type { StateQuery } from "../workflows/state.ts";
import type { CompiledProposal } from "./plan.ts";
import type { List } from "../list.ts";
import type { AcceptedSection, PlannedSection } from "../planned-devices.ts";

/** A change by Tenure that explains where a device differs from its goal: it matches `matches` there, and not `differs`. */
export interface OwnChange {
  /** The `undoes` of the findings that it explains. */
  readonly undoes: number;
  /** Digests of goals. */
  readonly matches: string;
  readonly differs?: string | undefined;
}

/** What the device side needs to plan one device. */
export interface PlanTarget {
  readonly device: DeviceReference;
  /** Digest of the goal as it stands. */
  readonly goalBefore: string;
  /** Digest of the goal after the proposal; equal to goalBefore for drift plans. */
  readonly goalAfter: string;
  /** Digests of the WishDocument of this device and of the ProposalDocument; undefined for drift plans. */
  readonly wish: string | undefined;
  readonly proposal: string | undefined;
  readonly revision: number;
  /** Digest of the validation policy; absent where none is configured. */
  readonly validationPolicy?: string;
  /** Drift plans: what was wanted when the device was last seen to have all of it, by revision and digest; absent where that is wanted now. */
  readonly earlier?: { readonly since: number; readonly goal: string };
  /** For a change: the revisions that the device has not got, and for a late device those that followed its change. */
  readonly ownChanges?: readonly OwnChange[];
  /** Digest of the current goal, if this is the plan of a late device and later revisions have changed that goal. */
  readonly goalNow?: string;
  /** Digest of the OwnersDocument; for a change, only if it deletes list entries, and with dependants. Absent if it would be empty. */
  readonly owners?: string;
  /** Digest of the ChecksDocument; absent without health checks. */
  readonly checks?: string;
  /** Reference to the credentials that the device accepts after the change. */
  readonly nextCredentials?: string;
  /** In the preview of a step: the digest of the running configuration that the earlier steps will leave. */
  readonly assumed?: string;
  /** Absent if the unmanaged nodes cannot be compared. `accepted` is the digest of their fingerprints, if there are any. */
  readonly unmanaged?: { readonly accepted?: string };
  /** Set if the plan restores a whole configuration. */
  readonly restores?: Restore;
}

export interface ObservationControl {
  planTarget(request: {
    readonly device: string;
    readonly proposal: string | undefined;
    /** Absent for a drift check. */
    readonly options?: PlanOptions;
  }): Promise<PlanTarget>;
  /** Turns an observation into the write set of an import or an accept. */
  importObservation(request: {
    readonly submission: string;
    readonly device: string;
    readonly observation: string;
    readonly actor: string;
    readonly mode: "record" | "preview";
    readonly empty: "refuse" | "allow";
    /** `keep`: only the modules are taken from the device. `overwrite`: drift is taken too. */
    readonly desired?: "keep" | "overwrite" | undefined;
  }): Promise<ImportOutcome>;
  /** Computes the revision body that takes over what the sections of an accepting plan say. */
  compileAccept(request: { readonly plan: string; readonly devices: List<AcceptedSection> }): Promise<CompiledProposal>;
  /** The condition `Imported` of a device whose import failed: until one succeeds, plans for it are stale. */
  recordFailedImport(request: { readonly device: string; readonly message: string }): Promise<void>;
  /** The condition `Reachable` of a device, as the newest read found it; `code` is a FailureType when it failed. */
  recordReach(request: {
    readonly device: string;
    readonly failure: { readonly code: string; readonly message: string } | undefined;
  }): Promise<void>;
  /** The condition `InSync` of a device as a drift check found it, on the revision it was checked against. */
  recordSyncState(request: {
    readonly device: string;
    readonly inSync: "yes" | "no";
    readonly observation?: string;
    readonly scopeReport?: string;
    readonly revision: number;
    /** Nobody asked for this check. */
    readonly isWatch?: boolean;
  }): Promise<void>;
}

export interface ObservationResult {
  readonly observation: string;
  /** Digest of the normalised content alone. */
  readonly content: string;
}

export interface DeviceReads {
  /** A preview is not recorded as a running version. */
  observeDevice(request: { readonly device: DeviceReference; readonly preview?: boolean }): Promise<ObservationResult>;
  planDevice(request: {
    readonly target: PlanTarget;
    readonly direction: DevicePlanDirection;
    readonly options: PlanOptions;
    readonly paths: readonly string[];
    /** From the first write to the decision. Health checks that may take longer are refused. */
    readonly decisionMs?: number;
  }): Promise<PlannedSection>;
  /** Returns the digest of a StateDocument. */
  readDeviceState(request: { readonly device: DeviceReference; readonly query: StateQuery }): Promise<string>;
  checkDriftOf(request: { readonly target: PlanTarget }): Promise<DriftOutcome & { readonly observation?: string }>;
}
