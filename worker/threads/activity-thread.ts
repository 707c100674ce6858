/** A device thread, as the main thread sees it. */
import type { Context, Info } from "@temporalio/activity";
import type { DeviceActivities } from "../../contract/activities.ts";
import type { ServerClient } from "../../runtime/api/server-client.ts";
import type { KeyRing } from "../../runtime/secrets/secret-keys.ts";
import { Thread, type ThreadEnded } from "../../runtime/threads/thread.ts";
import { ACTIVITY_ERRORS } from "./activity-errors.ts";
import { unblockIfLeading } from "./stall-guard.ts";

export interface ThreadSettings {
  readonly threads: number;
  /** In bytes. */
  readonly heapLimit: number;
  readonly providers: readonly string[];
  /** As the process read it at its start. The files may have changed since. */
  readonly keyRing: KeyRing;
}

export interface ThreadFunctions {
  build(): string;
  run(call: number, activity: keyof DeviceActivities, input: unknown, info: Info, startedAt: number): Promise<unknown>;
  cancel(call: number): void;
}

export interface MainFunctions extends ServerClient {
  /** Sets the flag once the server has checked that it still leads. */
  catchUp(flag: Int32Array): Promise<void>;
  heartbeat(call: number, details: object | undefined): void;
  log(call: number, ...entry: Parameters<Context["log"]["log"]>): void;
}

export interface Owner extends ServerClient {
  /** Rejects unless the server is known to lead. */
  readonly confirmLead?: (() => Promise<void>) | undefined;
}

export interface Call {
  readonly activity: keyof DeviceActivities;
  readonly input: unknown;
  readonly context: Context;
  /** `monotonicMs()` at the start of the attempt. */
  readonly startedAt: number;
  /** Receives the details of the thread's heartbeats. */
  readonly details?: object;
}

/** The confirms of a thread that hangs must still have time in its replacement. */
const HANG_MS = 120_000;
/** Large enough for the garbage of parsing one reply to die young. */
const YOUNG_GENERATION_MB = 96;

export class ActivityThread {
  readonly ended: Promise<ThreadEnded>;
  readonly #thread: Thread<ThreadFunctions>;
  readonly #calls = new Map<number, Call>();
  #lastCall = 0;

  constructor(settings: ThreadSettings, owner: Owner, program: string) {
    const serves: MainFunctions = {
      ...owner,
      catchUp: (flag) => unblockIfLeading(flag, owner.confirmLead),
      heartbeat: (call, details) => void Object.assign(this.#calls.get(call)?.details ?? {}, details),
      log: (call, ...entry) => void this.#calls.get(call)?.context.log.log(...entry),
    };
    this.#thread = new Thread(program, {
      data: settings,
      serves,
      errors: ACTIVITY_ERRORS,
      limits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
      heapBytes: settings.heapLimit,
      hangMs: HANG_MS,
    });
    this.ended = this.#thread.ended;
  }

  async run(call: Call): Promise<unknown> {
    const { activity, input, context, startedAt } = call;
    const { remote } = this.#thread;
    this.#lastCall += 1;
    const id = this.#lastCall;
    this.#calls.set(id, call);
    try {
      const result = remote.run(id, activity, input, context.info, startedAt);
      context.cancelled.catch(() => remote.cancel(id)).catch(() => undefined);
      return await result;
    } finally {
      this.#calls.delete(id);
    }
  }

  /** The id of the build that the thread has loaded. */
  build(): Promise<string> {
    return this.#thread.remote.build();
  }

  close(): Promise<void> {
    return this.#thread.close();
  }
}

/** Equal in all threads. */
export function monotonicMs(): number {
  return Number(process.hrtime.bigint() / 1_000_000n);
}
