/** A device as an inventory file describes it, whatever the format. */
import type { Labels, Variables } from "../../model/device-metadata.ts";
import { CliError } from "../cli-error.ts";
import { INVENTORY_DEVICES } from "../../model/input-limits.ts";

export const SETTINGS = [
  "address",
  "port",
  "provider",
  "credentials",
  "profile",
  "host_key",
  "worker_site",
  "provider_config",
  "provider_options",
] as const;
export type Setting = (typeof SETTINGS)[number];

/** Columns and variables that become labels without being asked to. */
export const USUAL_LABELS: readonly string[] = ["site", "role", "platform", "vendor", "region", "rack", "tenant"];
export const MAX_HOSTS = INVENTORY_DEVICES;

export interface Host {
  /** `FILE:LINE`. */
  readonly source: string;
  readonly name: string;
  readonly settings: Readonly<Partial<Record<Setting, string | undefined>>>;
  /** The inventory reaches it over the CLI, at this port. The profile is for a new device. */
  readonly cli?: { readonly port: string | undefined; readonly profile?: string | undefined } | undefined;
  readonly labels: Labels;
  readonly variables: Variables;
  /** Never quotes a value, which could be a password in the wrong column. */
  readonly problem?: string | undefined;
  readonly warning?: string | undefined;
}

/** The file cannot be used at all. */
export function invalidInventory(source: string, message: string, remedy?: string): CliError {
  return new CliError({
    code: "invalid-inventory",
    message: `${source}: ${message}`,
    ...(remedy === undefined ? {} : { remedy }),
  });
}
