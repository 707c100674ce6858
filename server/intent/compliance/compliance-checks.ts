/** The check of the last reads of all devices, which the overview, the metrics and the webhook share. */
import { digestOf } from "../../../graph/canonical-json.ts";
import type { Fleet } from "../queries/fleet-at.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type FleetCheck, checkFleet } from "./check-fleet.ts";
import { JudgedCache } from "./judged-cache.ts";
import { readsStamp, recentReads } from "./recent-reads.ts";
import { type StoredRule, storedRules } from "./stored-rules.ts";

interface Inputs {
  readonly revision: number;
  readonly rules: readonly StoredRule[];
  readonly time: number;
}

export class ComplianceChecks {
  readonly context: ServerContext;
  readonly cache: JudgedCache;
  readonly clock: () => number;
  readonly #closing = new AbortController();
  #shared: { readonly key: string; readonly check: Promise<FleetCheck> } | undefined;
  #latest: FleetCheck | undefined;

  constructor(context: ServerContext, clock: () => number = Date.now) {
    this.context = context;
    this.cache = new JudgedCache(context, this.#closing.signal);
    this.clock = clock;
  }

  /** The last result of `current`; undefined if that failed. */
  get latest(): FleetCheck | undefined {
    return this.#latest;
  }

  /** Every rule on every device. The same object until something that it depends on changes. */
  async current(): Promise<FleetCheck> {
    const { store } = this.context;
    const revision = await store.currentRevision();
    const inputs = { revision, rules: await storedRules(this.context, revision), time: this.clock() };
    const key = await this.#keyOf(inputs);
    if (this.#shared?.key !== key) this.#shared = { key, check: this.#after(this.#shared?.check, inputs) };
    const { check } = this.#shared;
    return check.catch((error: unknown) => {
      if (this.#shared?.check === check) this.#shared = undefined;
      throw error;
    });
  }

  /** Ends running checks with an error. */
  close(): void {
    this.#closing.abort();
  }

  /** One check at a time, so that the next finds most devices in the cache. */
  async #after(earlier: Promise<unknown> | undefined, { revision, rules, time }: Inputs): Promise<FleetCheck> {
    await earlier?.catch(() => undefined);
    try {
      const fleet: Fleet =
        rules.length === 0 ? { revision, devices: [], isRunning: true } : await recentReads(this.context);
      return (this.#latest = await checkFleet(this.cache, { fleet, rules, time }));
    } catch (error) {
      this.#latest = undefined;
      throw error;
    }
  }

  async #keyOf({ revision, rules, time }: Inputs): Promise<string> {
    const devices = rules.length === 0 ? [] : await this.context.store.devices();
    const expired = rules.flatMap(({ waivers }) => waivers.filter(({ until }) => until <= time)).length;
    const stamps = await this.cache.stamps(devices, revision);
    const reads = rules.length === 0 ? "" : await readsStamp(this.context.store, devices);
    return digestOf(
      JSON.stringify([revision, expired, reads, devices.map(({ id, name, labels }) => [stamps.get(id), name, labels])]),
    );
  }
}
