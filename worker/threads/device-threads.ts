/**
 * Runs the device activities in a pool of threads. A device always goes to the same thread, which
 * caches its trees, unless it may have caused the loss of one. The main thread keeps the heartbeats, the fence and the API going.
 */
import { hash } from "node:crypto";
import { availableParallelism } from "node:os";
import { Context } from "@temporalio/activity";
import { withHeartbeat } from "../../activities/heartbeat.ts";
import type { DeviceActivities } from "../../contract/activities.ts";
import type { Batch, Resolution, StepResult } from "../../contract/activities/transaction.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import { type Group, groupBy } from "../../model/grouped.ts";
import { variable } from "../../runtime/environment.ts";
import { type Call, monotonicMs } from "./activity-thread.ts";
import { SharedLoss, isLoss, lostRead, lostStep } from "./lost-calls.ts";
import { Suspects, type Work } from "./suspects.ts";
import { SoloThreads, type StartThread, ThreadSlot, UrgentThreads } from "./thread-slots.ts";
import { HEAP_LIMIT } from "../../runtime/cache-budget.ts";

type Activity = Call["activity"];
type StepResults = readonly (StepResult | Resolution)[];

interface Isolation extends Record<Work, SoloThreads> {
  /** For confirms and undos. */
  readonly resolve: UrgentThreads;
}

const DEFAULT_MOST_THREADS = 4;
const LEAST_HEAP_MB = 128;
/** These run in the first thread, so that all devices use one cache of downloaded modules. */
const CONTACTS: ReadonlySet<Activity> = new Set(["contactDevice", "probeDevice"]);

export function deviceThreadCount(): number {
  const given = variable("TENURE_DEVICE_THREADS");
  if (given === undefined) return Math.max(1, Math.min(DEFAULT_MOST_THREADS, availableParallelism() - 1));
  if (/^\d+$/u.test(given) && Number(given) <= 64) return Number(given);
  throw new Error("TENURE_DEVICE_THREADS must be a number from 0 to 64");
}

export function deviceHeapLimit(): number {
  const given = variable("TENURE_DEVICE_HEAP_MB");
  if (given === undefined) return HEAP_LIMIT;
  if (/^\d+$/u.test(given) && Number(given) >= LEAST_HEAP_MB) return Math.min(HEAP_LIMIT, Number(given) * 2 ** 20);
  throw new Error(`TENURE_DEVICE_HEAP_MB must be a number of at least ${String(LEAST_HEAP_MB)}`);
}

export class DeviceThreads {
  readonly #shared: readonly ThreadSlot[];
  /** Separate threads: a step waits for no read, and no device waits for one that is known to exhaust its thread. */
  readonly #solo: Readonly<Record<"suspect" | "culprit", Isolation>>;
  readonly #suspects = new Suspects();

  constructor(threads: number, start: StartThread) {
    this.#shared = Array.from({ length: threads }, () => new ThreadSlot(start));
    this.#solo = {
      suspect: {
        read: new SoloThreads(2, start),
        step: new SoloThreads(2, start),
        resolve: new UrgentThreads(4, start),
      },
      culprit: {
        read: new SoloThreads(1, start),
        step: new SoloThreads(1, start),
        resolve: new UrgentThreads(2, start),
      },
    };
  }

  /** Starts all shared threads now: later, the code on disk may have changed. */
  async ready(): Promise<void> {
    await Promise.all(this.#shared.map((slot) => slot.thread()));
  }

  activities(): DeviceActivities {
    return {
      contactDevice: (input) => this.#read("contactDevice", input.device, input),
      probeDevice: (input) => this.#read("probeDevice", input.device, input),
      observeDevice: (input) => this.#read("observeDevice", input.device, input),
      planDevice: (input) => this.#read("planDevice", input.target.device, input),
      checkDriftOf: (input) => this.#read("checkDriftOf", input.target.device, input),
      readDeviceState: (input) => this.#read("readDeviceState", input.device, input),
      testDevice: (batch) => this.#single("testDevice", batch.devices[0] ?? "", batch),
      saveRunning: (input) => this.#single("saveRunning", input.device.id, input),
      preflightDevices: (batch) => this.#each("preflightDevices", batch),
      writeDevices: (batch) => this.#each("writeDevices", batch),
      verifyDevices: (batch) => this.#each("verifyDevices", batch),
      recordBaselines: (batch) => this.#each("recordBaselines", batch),
      checkHealth: (batch) => this.#each("checkHealth", batch),
      resolveDevices: (batch) => this.#each("resolveDevices", batch),
    };
  }

  /** A read changes nothing, so it is repeated at once if its shared thread is lost. */
  #read<Result>(activity: Activity, { id, name }: DeviceReference, input: unknown): Promise<Result> {
    const call = callOf(activity, input);
    return withHeartbeat(async () => {
      try {
        if (this.#suspects.mayShare(id, "read")) return await this.#runShared([id], "read", call);
      } catch (error) {
        if (!isLoss(error)) throw error;
      }
      try {
        return await this.#runAlone(id, "read", call);
      } catch (error) {
        throw isLoss(error) ? lostRead(name, error) : error;
      }
    }) as Promise<Result>;
  }

  /** A step on one device. The loss of its thread fails the activity, as that of its worker would. */
  #single<Result>(activity: Activity, device: string, input: unknown): Promise<Result> {
    const call = callOf(activity, input);
    return withHeartbeat(() =>
      this.#suspects.mayShare(device, "step")
        ? this.#runShared([device], "step", call)
        : this.#runAlone(device, "step", call),
    ) as Promise<Result>;
  }

  /** The results are in the order of the batch. It ends only when no thread works on it any more. */
  async #each<Result>(activity: Activity, batch: Batch): Promise<readonly Result[]> {
    const results = new Map<string | undefined, unknown>();
    const details = {};
    const alone = new Set(batch.devices.filter((device) => !this.#suspects.mayShare(device, "step")));
    const run = async (devices: Group<string>): Promise<void> => {
      const call = { ...callOf(activity, { ...batch, devices }), details };
      const own = await this.#step(devices, call, alone.has(devices[0]) ? "own" : "shared");
      for (const [at, result] of own.entries()) results.set(devices[at], result);
    };
    const groups = groupBy(batch.devices, (device) =>
      alone.has(device) ? `alone ${device}` : String(this.#indexOf(device)),
    );
    for (const part of await withHeartbeat(() => Promise.allSettled(groups.map(run)), details))
      if (part.status === "rejected") throw part.reason;
    return batch.devices.map((device) => results.get(device) as Result);
  }

  /** A lost step may have written. Only its workflow repeats it. */
  async #step(devices: Group<string>, call: Call, thread: "shared" | "own"): Promise<StepResults> {
    try {
      const running =
        thread === "own" ? this.#runAlone(devices[0], "step", call) : this.#runShared(devices, "step", call);
      return (await running) as StepResults;
    } catch (error) {
      if (!isLoss(error)) throw error;
      return devices.map(() => lostStep(call, error));
    }
  }

  async #runShared(devices: Group<string>, work: Work, call: Call): Promise<unknown> {
    const index = CONTACTS.has(call.activity) ? 0 : this.#indexOf(devices[0]);
    const slot = this.#shared[index];
    if (slot === undefined) throw new RangeError("the pool has no threads");
    try {
      return await slot.run(call);
    } catch (error) {
      if (!isLoss(error)) throw error;
      for (const device of devices) this.#suspects.lostShared(device, work, error);
      throw new SharedLoss(error);
    }
  }

  async #runAlone(device: string, work: Work, call: Call): Promise<unknown> {
    const isolation = this.#suspects.isCulprit(device) ? this.#solo.culprit : this.#solo.suspect;
    const threads = call.activity === "resolveDevices" ? isolation.resolve : isolation[work];
    try {
      const result = await threads.run(call);
      if (isSuccess(result)) this.#suspects.succeededAlone(device, call.activity);
      return result;
    } catch (error) {
      if (isLoss(error) && !(error instanceof SharedLoss)) this.#suspects.lostAlone(device, call.activity);
      throw error;
    }
  }

  #indexOf(device: string): number {
    return hash("sha256", device, "buffer").readUInt32BE() % this.#shared.length;
  }
}

function callOf(activity: Activity, input: unknown): Call {
  return { activity, input, context: Context.current(), startedAt: monotonicMs() };
}

/** A read throws its failure, but a batch returns it. */
function isSuccess(result: unknown): boolean {
  return !Array.isArray(result) || (result as StepResults).every(({ kind }) => kind === "done" || kind === "resolved");
}
