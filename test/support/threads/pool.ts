import { asyncLocalStorage } from "@temporalio/activity";
import { pino } from "pino";
import { onTestFinished } from "vitest";
import { DeviceThreads, deviceHeapLimit } from "../../../worker/threads/device-threads.ts";
import { type StarterOptions, ThreadStarter } from "../../../worker/threads/thread-starter.ts";

/** Starts device threads for one test. Returns a function that runs an activity in them. */
export async function startPool(threads: number, owner: object, options?: StarterOptions) {
  const settings = {
    threads,
    heapLimit: deviceHeapLimit(),
    providers: ["netconf"],
    keyRing: { keys: [Buffer.alloc(32)], source: "test" },
  };
  const starter = new ThreadStarter(settings, owner, pino({ enabled: false }), options);
  onTestFinished(() => starter.close());
  const pool = new DeviceThreads(threads, () => starter.start());
  await pool.ready();
  const context = {
    info: { startToCloseTimeoutMs: 60_000 },
    cancelled: new Promise(() => undefined),
    cancellationSignal: new AbortController().signal,
    heartbeat: () => undefined,
  };
  return (activity: string, input: object) => asyncLocalStorage.run(context, pool.activities()[activity], input);
}
