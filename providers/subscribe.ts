/** The capability to report configuration changes as they happen. */
import type { Schema } from "../model/schema.ts";
import type { DeviceConnection } from "./capability.ts";

export type ConfigEvent =
  /** The subscription is active: every later change is reported. */
  | { readonly kind: "subscribed" }
  /** A reason to read the device. The paths are in the protocol's notation; values are left out, as they may be secret. */
  | { readonly kind: "changed"; readonly paths: readonly string[]; readonly user?: string };

export interface WatchConfig {
  /** Runs until the caller leaves the loop. Throws if the subscription ends, since changes would then go unnoticed. */
  readonly watchConfig: (schema: Schema) => AsyncIterable<ConfigEvent>;
}

export function canWatchConfig(connection: DeviceConnection): connection is DeviceConnection & WatchConfig {
  return "watchConfig" in connection;
}
