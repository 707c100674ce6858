/** `POST /v1/devices/:device/resolve` and `POST /v1/devices/:device/save`. */
import type { DeviceOutcomeKind } from "../../plan-state.ts";

export interface ResolveDeviceRequest {
  /** Release the device even though its state is unknown. */
  readonly force?: boolean | undefined;
  readonly comment?: string | undefined;
}

export interface ResolveDeviceAnswer {
  /** Device name. */
  readonly device: string;
  /** `recovered`: Tenure carried out the decision. `released`: the quarantine ended on a person's word. */
  readonly result: "not-quarantined" | "recovered" | "released";
  readonly plan?: string | undefined;
  readonly outcome?: DeviceOutcomeKind | undefined;
}

export interface SaveDeviceAnswer {
  /** Device name. */
  readonly device: string;
  /** `running`: the save waits for the device or its lock, and goes on in the background. */
  readonly result: "saved" | "running";
}
