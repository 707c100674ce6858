/** The Temporal operations that the server uses, as an interface that tests can replace. Only an outage throws. */
import type { RetriedStep } from "../../contract/api/common.ts";
import type { FailureDetails } from "../../contract/failure.ts";
import type { ApprovalSignal, ApproveArgs, MessageAnswer } from "../../contract/messages.ts";
import type { ChangeServiceInput, PlanAndApplyInput } from "../../contract/workflows.ts";
import type { CheckDriftInput, ImportDevicesInput } from "../../contract/workflows/observation.ts";
import type { DiscoverDevicesInput } from "../../contract/workflows/discovery.ts";
import type { PullFilesInput } from "../../contract/workflows/pull.ts";
import type { ReadStateInput } from "../../contract/workflows/state.ts";
import type { AddDeviceInput, AddDevicesInput } from "../../contract/workflows/inventory.ts";
import type { RecoverTransactionInput, SaveDeviceInput } from "../../contract/workflows/transaction.ts";
import type { WatchDriftInput } from "../../contract/workflows/drift-watch.ts";
import type { PreviewProcedureInput } from "../../contract/activities/procedure.ts";
import type { DeliverChangeInput } from "../../contract/activities/change.ts";

interface WorkflowInputs {
  readonly recoverTransaction: RecoverTransactionInput;
  readonly saveDevice: SaveDeviceInput;
  readonly addDevice: AddDeviceInput;
  readonly addDevices: AddDevicesInput;
  readonly probeDevice: AddDeviceInput;
  readonly importDevices: ImportDevicesInput;
  readonly discoverDevices: DiscoverDevicesInput;
  readonly pullFiles: PullFilesInput;
  readonly readState: ReadStateInput;
  readonly checkDrift: CheckDriftInput;
  readonly watchDrift: WatchDriftInput;
  readonly changeService: ChangeServiceInput;
  readonly planAndApply: PlanAndApplyInput;
  readonly previewProcedure: PreviewProcedureInput;
  readonly deliverChange: DeliverChangeInput;
}

/** `once`: this id runs a single time for ever. `after-close`: again, once the earlier run has ended. */
export type StartRequest = {
  readonly [Name in keyof WorkflowInputs]: {
    readonly workflow: Name;
    readonly id: string;
    readonly input: WorkflowInputs[Name];
    readonly reuse: "once" | "after-close";
  };
}[keyof WorkflowInputs];

export type StartAnswer = { readonly kind: "started" } | { readonly kind: "already-started" };

/** A `FailureType`, or Temporal's name for a cancellation, termination or time-out, with the innermost message. */
export interface RunFailure {
  readonly code: string;
  readonly message: string;
  readonly details: FailureDetails;
}
export type RunState =
  | { readonly kind: "running" }
  | { readonly kind: "completed"; readonly result: unknown }
  | { readonly kind: "failed"; readonly failure: RunFailure };

/** The author and title are absent for a workflow that another one or an earlier release started. */
export interface RunOrigin {
  readonly since: string;
  readonly actor?: string | undefined;
  readonly title?: string | undefined;
}

export interface UpdateRequest {
  readonly id: string;
  readonly name: string;
  /** A repeat with the same id gets the first answer, whatever its arguments. */
  readonly updateId: string;
  readonly args: object;
}
export type UpdateAnswer =
  | { readonly kind: "answered"; readonly answer: MessageAnswer }
  /** By the validator: no event was written, and the same update id may be used again. */
  | { readonly kind: "rejected"; readonly code: string; readonly message: string }
  /** There is no such workflow, or it has ended. */
  | { readonly kind: "closed" }
  /** No worker took it in time. It may still be taken; the same update id then gets that answer. */
  | { readonly kind: "unanswered" };

export interface TemporalPort {
  readonly address: string;
  readonly namespace: string;
  /** Address of its web UI, where there is one. */
  readonly ui: string | undefined;
  /** Asks Temporal now. Takes a few seconds at most. */
  isDown(): Promise<boolean>;
  start(request: StartRequest): Promise<StartAnswer>;
  /** Undefined: no workflow of that id. */
  state(id: string): Promise<RunState | undefined>;
  /** In epoch milliseconds. Undefined if the workflow is running or unknown. */
  closedAt(id: string): Promise<number | undefined>;
  /** Does nothing if the workflow is closed or unknown. */
  signal(id: string, name: string): Promise<void>;
  /** Does nothing if the workflow is closed or unknown. */
  terminate(id: string, reason: string): Promise<void>;
  /** The ids of all running workflows. The list may be a few seconds old. */
  running(): Promise<readonly string[]>;
  /** The length of that list, at a small part of its cost. */
  countRunning(): Promise<number>;
  /** The ids of the running workflows that compile, plan or apply a change. Empty if Temporal does not reply at once. */
  planningWorkflows(): Promise<readonly string[]>;
  /** Undefined unless the workflow is running. */
  origin(id: string): Promise<RunOrigin | undefined>;
  /** The id of its newest run. Undefined if there is none, or if Temporal does not reply at once. */
  runId(id: string): Promise<string | undefined>;
  /** Asks the workflow to end. Does nothing if it is closed or unknown. */
  cancel(id: string): Promise<void>;
  update(request: UpdateRequest): Promise<UpdateAnswer>;
  /** The input with which any Temporal client can give this approval to the workflow, once and soon. */
  approvalSignal(id: string, approval: ApproveArgs): ApprovalSignal;
  /** Undefined if no worker replies at once: progress is not worth waiting for. */
  query(request: { readonly id: string; readonly name: string }): Promise<unknown>;
  /** The failing steps of this workflow and of those that it waits for. Empty if Temporal does not report them. */
  retrying(id: string): Promise<readonly RetriedStep[]>;
  /** Whether a worker polled this activity queue in the last five minutes. */
  hasWorkers(queue: string): Promise<boolean>;
  close(): Promise<void>;
}

/** Temporal is unreachable. Nothing is known about the request; it may be repeated. */
export class TemporalUnavailableError extends Error {
  constructor(address: string, cause: unknown) {
    super(`Temporal at ${address} is unreachable`, { cause });
    this.name = "TemporalUnavailableError";
  }
}
