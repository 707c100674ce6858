/** Input and result of a discovery. The findings of each device are a stored document. */
import type { List } from "../list.ts";

export interface DiscoverDevicesInput {
  readonly submission: string;
  /** Their ids. */
  readonly devices: List<string>;
  /** Separated by commas. */
  readonly kinds?: string | undefined;
  readonly definition?: string | undefined;
  /** Of the devices that are done, in their order. */
  readonly outcomes: List<DiscoveryOutcome>;
}

export interface DiscoveryOutcome {
  readonly device: string;
  /** The digest of a `tenure-discovery/1` document. */
  readonly findings: string;
}

export interface DiscoveryActivities {
  /** Discovers at least one further device, and returns all outcomes so far. */
  discoverNext(input: DiscoverDevicesInput): Promise<List<DiscoveryOutcome>>;
}
