/** What a put records of an instance besides its definition, parameters and targets. A stored format: add optional fields only. */
import type { CheckSpec } from "./health/check-spec.ts";
import type { SourcePosition } from "../model/diagnostic.ts";
import type { Spellings } from "./documents/parameter-spellings.ts";

export interface InstanceDetails {
  /** The health checks of its definition, with their expressions evaluated. */
  readonly checks?: readonly { readonly device: string; readonly checks: readonly CheckSpec[] }[];
  /** The directory that the instance was put from. */
  readonly origin?: string;
  readonly resources?: readonly DeviceResources[];
  /** Of its parameters. Only with resources, which may be retried. */
  readonly spellings?: Spellings;
}

/** The resources of an instance on one device. */
export interface DeviceResources {
  /** The device's id. */
  readonly device: string;
  readonly family: string;
  readonly familyVersion: number;
  readonly resources: readonly ResourceSummary[];
  /** While there are any, the instance changes nothing on the device. */
  readonly preconditions?: readonly FailedPrecondition[];
}

export interface ResourceSummary {
  readonly kind: string;
  /** Interface name, peer address, VLAN ID, VRF name or AS number; empty for a kind that a device has once. */
  readonly name: string;
  /** Only outside the default VRF. */
  readonly vrf?: string;
  /** The resource shuts it down, or leaves it shut down. */
  readonly disabled?: true;
}

export interface FailedPrecondition {
  readonly message: string;
  readonly field: string;
  readonly position: SourcePosition;
}
