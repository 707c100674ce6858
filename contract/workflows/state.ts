/** Reads of operational state. They take no lock and change nothing. */
import type { MonitoredKind } from "../../plan/documents/health-check.ts";
import type { ResourceStatus } from "../../resources/status.ts";
import type { List } from "../list.ts";

export interface StateQuery {
  /** Run this command of `tenure exec` instead. Each outcome then names an AnswerDocument. */
  readonly command?: string | undefined;
  /** Read the values at this path instead of resource status. */
  readonly path?: string | undefined;
  /** Read the state tables instead. Each outcome then names a TablesDocument. */
  readonly tables?: true | undefined;
  /** With `tables`: the prefixes to look up in a routing table that is too large to list. */
  readonly prefixes?: readonly string[] | undefined;
  /** With `tables`: list no prefixes. */
  readonly countsOnly?: boolean | undefined;
  /** Default: both. */
  readonly kind?: MonitoredKind | undefined;
  /** Report only the resources of this service. */
  readonly service?: string | undefined;
}

export interface ReadStateInput {
  readonly submission: string;
  readonly devices: List<string>;
  readonly query: StateQuery;
}

export type StateOutcome =
  /** `state` is the digest of a StateDocument. */
  | { readonly kind: "read"; readonly device: string; readonly state: string }
  | { readonly kind: "failed"; readonly device: string; readonly code: string; readonly message: string };

export interface ReadStateResult {
  readonly query: StateQuery;
  readonly outcomes: List<StateOutcome>;
}

export interface StateDocument {
  readonly format: "tenure-state/1";
  readonly resources: readonly (ResourceStatus & { readonly kind: MonitoredKind })[];
  /** Kinds for which the device has no state model. */
  readonly unsupported: readonly MonitoredKind[];
  /** The device's name for its default VRF, if the sessions there are reported with it. */
  readonly defaultVrf?: string;
  /** As a condition sees them, except that an integer beyond 2^53 is a string. */
  readonly values: readonly { readonly path: string; readonly value: unknown }[];
  readonly unreadable: readonly string[];
}

/** It names no device, so that equal answers have one digest. */
export interface AnswerDocument {
  readonly format: "tenure-answer/1";
  /** Without secrets. */
  readonly text: string;
  readonly omittedLines?: number | undefined;
  readonly noReply?: true | undefined;
}
