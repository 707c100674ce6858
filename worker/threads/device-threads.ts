/**
 * Runs the activities that read a whole configuration in a pool of threads. A device always goes to the same thread, which
 * caches its trees. The main thread keeps the heartbeats, the fence and the API going meanwhile.
 */
import { hash } from "node:crypto";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { SHARE_ENV, Worker } from "node:worker_threads";
import { Context, type Info } from "@temporalio/activity";
import { withHeartbeat } from "../../activities/heartbeat.ts";
import type { DeviceActivities } from "../../contract/activities.ts";
import type { Batch } from "../../contract/activities/transaction.ts";
import { type Group, groupBy } from "../../model/grouped.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import { variable } from "../../runtime/environment.ts";
import { packageRoot } from "../../runtime/package-root.ts";
import { unblockIfLeading } from "./stall-guard.ts";
import { connect } from "./thread-calls.ts";

export interface ThreadSettings {
  readonly threads: number;
  readonly providers: readonly string[];
  readonly secretKeys: string;
  readonly keyId: string;
}

export interface ThreadFunctions {
  run(call: number, activity: keyof DeviceActivities, input: unknown, info: Info, startedAt: number): Promise<unknown>;
  cancel(call: number): void;
}

export interface MainFunctions extends ServerClient {
  /** Sets the flag once the server has checked that it still leads. */
  catchUp(flag: Int32Array): Promise<void>;
  heartbeat(call: number, details: object | undefined): void;
  log(call: number, ...entry: Parameters<Context["log"]["log"]>): void;
}

interface Owner extends ServerClient {
  /** Rejects unless the server is known to lead. */
  readonly confirmLead?: (() => Promise<void>) | undefined;
}

const DEFAULT_MOST_THREADS = 4;
/** A thread that is busy for longer without a heartbeat hangs. Its confirms must still have time after the restart. */
const HANG_MS = 120_000;
/** Large enough for the garbage of parsing one reply to die young. */
const YOUNG_GENERATION_MB = 96;

export function deviceThreadCount(): number {
  const given = variable("TENURE_DEVICE_THREADS");
  if (given === undefined) return Math.max(1, Math.min(DEFAULT_MOST_THREADS, availableParallelism() - 1));
  if (/^\d+$/u.test(given) && Number(given) <= 64) return Number(given);
  throw new Error("TENURE_DEVICE_THREADS must be a number from 0 to 64");
}

export class DeviceThreads {
  readonly #threads: readonly DeviceThread[];

  /** All start now: later, the keys and the code on disk may have changed. */
  constructor(settings: ThreadSettings, owner: Owner) {
    this.#threads = Array.from({ length: settings.threads }, () => new DeviceThread(settings, owner));
  }

  async ready(): Promise<void> {
    await Promise.all(this.#threads.map((thread) => thread.ready()));
  }

  activities(): Partial<DeviceActivities> {
    return {
      observeDevice: (input) => this.#one("observeDevice", input.device.id, input),
      planDevice: (input) => this.#one("planDevice", input.target.device.id, input),
      checkDriftOf: (input) => this.#one("checkDriftOf", input.target.device.id, input),
      testDevice: (input) => this.#one("testDevice", input.devices[0] ?? "", input),
      preflightDevices: (batch) => this.#each("preflightDevices", batch),
      writeDevices: (batch) => this.#each("writeDevices", batch),
      verifyDevices: (batch) => this.#each("verifyDevices", batch),
      recordBaselines: (batch) => this.#each("recordBaselines", batch),
      checkHealth: (batch) => this.#each("checkHealth", batch),
      resolveDevices: (batch) => this.#each("resolveDevices", batch),
    };
  }

  async close(): Promise<void> {
    await Promise.all(this.#threads.map((thread) => thread.close()));
  }

  #indexOf(device: string): number {
    return hash("sha256", device, "buffer").readUInt32BE() % this.#threads.length;
  }

  #one<Result>(activity: keyof DeviceActivities, device: string, input: unknown, details?: object): Promise<Result> {
    const thread = this.#threads[this.#indexOf(device)];
    if (thread === undefined) throw new RangeError("the pool has no threads");
    return withHeartbeat(() => thread.run(activity, input, details)) as Promise<Result>;
  }

  /** The results are in the order of the batch. It ends only when no thread works on it any more. */
  async #each<Result>(activity: keyof DeviceActivities, batch: Batch): Promise<readonly Result[]> {
    const [results, states] = [new Map<string | undefined, Result>(), {}];
    const run = async (devices: Group<string>): Promise<void> => {
      const own = await this.#one<readonly Result[]>(activity, devices[0], { ...batch, devices }, states);
      for (const [at, result] of own.entries()) results.set(devices[at], result);
    };
    const groups = groupBy(batch.devices, (device) => String(this.#indexOf(device)));
    for (const part of await withHeartbeat(() => Promise.allSettled(groups.map(run)), states))
      if (part.status === "rejected") throw part.reason;
    return batch.devices.map((device) => results.get(device) as Result);
  }
}

/** A thread that fails or hangs ends the process, whose restart recovers its transactions as after any crash. */
class DeviceThread {
  readonly #worker: Worker;
  readonly #remote: ReturnType<typeof connect<ThreadFunctions>>;
  readonly #calls = new Map<number, { readonly context: Context; readonly details: object | undefined }>();
  readonly #watchdog = setTimeout(() => {
    if (this.#calls.size > 0) throw new Error("a device thread has not answered for 2 minutes");
  }, HANG_MS).unref();
  #lastCall = 0;

  constructor(workerData: ThreadSettings, owner: Owner) {
    // A thread cannot run TypeScript, so it always runs the build.
    this.#worker = new Worker(join(packageRoot, "dist", "worker", "threads", "device-thread.js"), {
      workerData,
      env: SHARE_ENV,
      // The optional add-ons of the SSH library do not support threads.
      execArgv: ["--no-addons"],
      resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
    });
    this.#remote = connect<ThreadFunctions>(this.#worker, {
      ...owner,
      catchUp: (flag) => unblockIfLeading(flag, owner.confirmLead),
      heartbeat: (call, details) => {
        this.#watchdog.refresh();
        Object.assign(this.#calls.get(call)?.details ?? {}, details);
      },
      log: (call, ...entry) => void this.#calls.get(call)?.context.log.log(...entry),
    } satisfies MainFunctions);
  }

  async run(activity: keyof DeviceActivities, input: unknown, details: object | undefined): Promise<unknown> {
    const [call, context] = [(this.#lastCall += 1), Context.current()];
    if (this.#calls.size === 0) this.#watchdog.refresh();
    this.#calls.set(call, { context, details });
    try {
      const result = this.#remote.run(call, activity, input, context.info, monotonicMs());
      context.cancelled.catch(() => this.#remote.cancel(call));
      return await result;
    } finally {
      this.#watchdog.refresh();
      this.#calls.delete(call);
    }
  }

  ready(): Promise<void> {
    return this.#remote.cancel(0);
  }

  async close(): Promise<void> {
    clearTimeout(this.#watchdog);
    await this.#worker.terminate();
  }
}

/** Equal in all threads. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n);
}
