/** The capability to write configuration. */
import type { InstancePath } from "../model/path.ts";
import type { Schema } from "../model/schema.ts";
import type { DataTree } from "../model/tree.ts";
import type { SealedValue } from "../model/value.ts";
import type { Operation } from "../plan/operation.ts";
import type { ConfigRead } from "./read.ts";
import type { DeviceConnection } from "./capability.ts";

export interface PrepareRequest {
  readonly schema: Schema;
  readonly operations: readonly Operation[];
  readonly persistId: string;
  readonly confirmSeconds: number;
  /** Is this what the plan was made on? Reasons otherwise. Called under the locks. */
  readonly checkBase: (running: ConfigRead) => readonly string[];
  /** Same content? Used to prove candidate = running. */
  readonly sameContent: (a: DataTree, b: DataTree) => boolean;
  /** Asked right before the first write; throws when nothing may be sent any more. */
  readonly fence: () => Promise<void>;
  /** Clear text of a secret, at the moment of writing only. */
  readonly reveal: (sealed: SealedValue, path: InstancePath) => string;
}
export type Prepared =
  | { readonly kind: "prepared"; readonly readBack: ConfigRead }
  | { readonly kind: "stale"; readonly reasons: readonly string[] };

export interface SettleRequest {
  readonly schema: Schema;
  readonly persistId: string;
  /** Does running show the planned state, the state before it, or something else where the plan touches it? */
  readonly judge: (running: ConfigRead) => "planned" | "earlier" | "other";
  /** Is this candidate nothing but running with the planned change? Only then may it be discarded. */
  readonly isLeftover: (read: { readonly candidate: ConfigRead; readonly running: ConfigRead }) => boolean;
  readonly sameContent: (a: DataTree, b: DataTree) => boolean;
}
export type Confirmed =
  | { readonly kind: "confirmed"; readonly running: ConfigRead }
  | { readonly kind: "reverted"; readonly running: ConfigRead }
  | { readonly kind: "unsettled"; readonly running: ConfigRead };
export type Cancelled =
  | { readonly kind: "clean"; readonly running: ConfigRead }
  | { readonly kind: "unsettled"; readonly running: ConfigRead };

/** Commit class `two-phase`: a provisional commit that another session can confirm or cancel by its id. */
export interface TwoPhaseWrite {
  readonly prepare: (request: PrepareRequest) => Promise<Prepared>;
  readonly confirm: (request: SettleRequest) => Promise<Confirmed>;
  readonly cancel: (request: SettleRequest) => Promise<Cancelled>;
}

export function canWriteInTwoPhases(connection: DeviceConnection): connection is DeviceConnection & TwoPhaseWrite {
  return "prepare" in connection && "confirm" in connection && "cancel" in connection;
}
