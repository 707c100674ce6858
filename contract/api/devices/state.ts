/** The result of a run that `POST /v1/state-reads` started. */
import type { MonitoredKind } from "../../../plan/documents/health-check.ts";
import type { ResourceStatus } from "../../../resources/status.ts";
import type { StateDocument } from "../../workflows/state.ts";

export interface StateReport {
  readonly devices: readonly DeviceStateView[];
}

export interface DeviceStateView extends Pick<StateDocument, "unsupported" | "values" | "unreadable"> {
  readonly device: string;
  readonly name: string;
  readonly resources: readonly ResourceStatusView[];
  /** The device could not be read. */
  readonly error?: { readonly code: string; readonly message: string };
}

/** `state` is `missing` for a declared resource that the device does not report. */
export interface ResourceStatusView extends ResourceStatus {
  readonly kind: MonitoredKind;
  /** The services that declare it, and what they ask for. */
  readonly services: readonly string[];
  readonly expected?: "up" | "down";
}
