/** Shares the subscriptions of each site evenly among its device workers. A worker renews its lease with each report. */
import type { SubscriptionReport, WorkerReport } from "../../../../contract/api/workers/requests.ts";

export const LEASE_MS = 20_000;
/** Limits the rate of logins. */
export const MAX_NEW_PER_REPORT = 50;

interface Lease {
  readonly sites: readonly string[];
  readonly expires: number;
  readonly devices: ReadonlyMap<string, SubscriptionReport>;
}

export class SubscriptionLeases {
  readonly #leases = new Map<string, Lease>();

  /** Returns the devices that the worker holds from now on. `wanted` gives the site of each device. */
  renew(
    { worker, sites, subscriptions }: WorkerReport,
    wanted: ReadonlyMap<string, string>,
    now: number,
  ): readonly string[] {
    this.#leases.delete(worker);
    const others = this.#live(now);
    const held = new Map(subscriptions.map((each) => [each.device, each]));
    const isFree = (device: string): boolean => !others.some(({ devices }) => devices.has(device));
    const assigned = sites.flatMap((site) => {
      const all = [...wanted.keys()].filter((device) => wanted.get(device) === site);
      const share = Math.ceil(all.length / (others.filter((other) => other.sites.includes(site)).length + 1));
      const kept = [...held.keys()].filter((device) => wanted.get(device) === site && isFree(device));
      const added = all.filter((device) => !held.has(device) && isFree(device)).slice(0, MAX_NEW_PER_REPORT);
      return [...kept, ...added].slice(0, share);
    });
    const devices = new Map(
      assigned.map((device) => [device, held.get(device) ?? { device, state: "connecting" as const }]),
    );
    this.#leases.set(worker, { sites, expires: now + LEASE_MS, devices });
    return assigned;
  }

  /** The latest report on each assigned device. */
  reports(now: number): ReadonlyMap<string, SubscriptionReport> {
    return new Map(this.#live(now).flatMap(({ devices }) => [...devices]));
  }

  #live(now: number): readonly Lease[] {
    for (const [worker, { expires }] of this.#leases) if (expires <= now) this.#leases.delete(worker);
    return [...this.#leases.values()];
  }
}
