import type { DataTree } from "../model/tree.ts";
import type { SessionId } from "./protocols/netconf/netconf-names.ts";

export type DeviceEventKind =
  /** Running was written without a timer: a plain commit, an edit of running, a gNMI Set, a RESTCONF edit. */
  | "commit"
  | "confirmed-commit"
  | "confirm"
  /** Rollbacks of a confirmed commit, by cause. */
  | "cancel"
  | "timeout"
  | "session-end"
  | "save"
  | "reboot"
  | "out-of-band";

/** What happened to running or startup, whatever the client was told. */
export interface DeviceEvent {
  readonly kind: DeviceEventKind;
  /** Milliseconds since 1970; monotonic across the simulators of one process. */
  readonly at: number;
  /** 0 if no NETCONF session caused it. */
  readonly session: SessionId;
  /** Running after the event. */
  readonly running: DataTree;
}
