/** Chooses the devices for the drift checks that the server makes without a watch. */
import { z } from "zod";
import type { DriftWatch } from "../../../../contract/api/devices/watches.ts";
import { durationSetting } from "../../../../runtime/setting-schemas.ts";
import { timersToCheck } from "../../../delivery/transactions/lost-writes.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { importedDevices, watchedDevices } from "./watched-devices.ts";

/** The `drift` section of `config.yaml`. `every` yields milliseconds, or undefined for `off`. */
export const driftSchema = z
  .strictObject({
    every: z
      .preprocess((value = "1h") => (value === "off" ? undefined : value), durationSetting.optional())
      .prefault("1h"),
  })
  .prefault({});

/** In one interval. The devices of a round share a workflow. */
export const ROUNDS = 12;

/**
 * The oldest devices that cannot wait for a later round. A round has at most its share of the fleet, so devices that
 * were read together start early, and those that are overdue after a stop cause no burst.
 */
export function dueDevices(ages: ReadonlyMap<string, number>, everyMs: number): readonly string[] {
  const roundMs = everyMs / ROUNDS;
  const share = Math.ceil(ages.size / ROUNDS);
  const oldest = [...ages].sort(([, a], [, b]) => b - a);
  const roundsLeft = (age: number): number => Math.max(0, Math.round((everyMs - age) / roundMs));
  const urgent = oldest.reduce((most, [, age], at) => Math.max(most, at + 1 - share * roundsLeft(age)), 0);
  return oldest.slice(0, Math.min(share, urgent)).map(([device]) => device);
}

export class PeriodicChecks {
  readonly #context: Pick<ServerContext, "store" | "timing">;
  readonly #everyMs: number;
  /** On the monotonic clock, so that a step of the time of day starts no round. */
  #lastRound = performance.now();
  /** A check that ends before its read records no time, and would be the oldest in every round. */
  readonly #requested = new Map<string, number>();

  constructor(context: Pick<ServerContext, "store" | "timing">, everyMs: number) {
    this.#context = context;
    this.#everyMs = everyMs;
  }

  /**
   * Empty between rounds. Leaves out paused devices, and those that a watch reads at least as often. A device is also
   * due after the end of a rollback timer, because it may have ignored the confirm.
   */
  async due(watches: readonly DriftWatch[]): Promise<readonly string[]> {
    const { store } = this.#context;
    const everyMs = this.#everyMs;
    if (performance.now() - this.#lastRound < everyMs / ROUNDS || !store.graph.isAvailable()) return [];
    this.#lastRound = performance.now();
    const watched = await watchedDevices(
      store,
      watches.filter((watch) => watch.everyMs <= everyMs),
    );
    const managed = (await importedDevices(store)).filter(({ state }) => state === "managed").map(({ id }) => id);
    const { now } = store.clock.history();
    const ages = new Map(managed.filter((id) => !watched.has(id)).map((id) => [id, this.#ageOf(id, now)]));
    const timers = await timersToCheck(this.#context, now - everyMs);
    const afterTimer = managed.filter((id) => this.#ageOf(id, now) > now - (timers.get(id) ?? -Infinity));
    const due = [...new Set([...dueDevices(ages, everyMs), ...afterTimer])];
    for (const device of due) this.#requested.set(device, now);
    return due;
  }

  /** The time since the last attempt. */
  #ageOf(device: string, now: number): number {
    const { comparedAt, failedAt } = this.#context.store.running.reads.all.get(device) ?? {};
    const times = [comparedAt, failedAt].flatMap((time) => (time === undefined ? [] : Date.parse(time)));
    return Math.min(...[...times, this.#requested.get(device) ?? 0].map((time) => Math.abs(now - time)));
  }
}
