/** The program of an `ActivityThread`. It runs each activity in a copy of its Temporal context. */
import { workerData } from "node:worker_threads";
import { Context, asyncLocalStorage } from "@temporalio/activity";
import { CancelledFailure, type LogLevel, type Logger, noopMetricMeter } from "@temporalio/common";
import { createDeviceActivities } from "../../activities/device/device-activities.ts";
import { secretBoxOf } from "../../runtime/secrets/secrets.ts";
import { releaseCachesWhenFull } from "../process/release-caches.ts";
import { createRegistry } from "../providers.ts";
import { type MainFunctions, type ThreadFunctions, type ThreadSettings, monotonicMs } from "./activity-thread.ts";
import { blockAfterStalls } from "./stall-guard.ts";
import { serveParent } from "../../runtime/threads/thread-calls.ts";
import { THIS_BUILD } from "../../runtime/build-id.ts";
import { ACTIVITY_ERRORS } from "./activity-errors.ts";

const { providers, keyRing } = workerData as ThreadSettings;
const secrets = secretBoxOf(keyRing);
const registry = createRegistry();
registry.enableOnly(providers);
// Not divided among the threads: each needs whole schemas.
releaseCachesWhenFull(0.5);

const cancels = new Map<number, () => void>();

const functions: ThreadFunctions = {
  build: () => THIS_BUILD.build,
  run(call, activity, input, info, startedAt) {
    const abort = new AbortController();
    const cancelled = new Promise<never>((_, reject) => {
      cancels.set(call, () => {
        const failure = new CancelledFailure("CANCELLED");
        abort.abort(failure);
        reject(failure);
      });
    });
    cancelled.catch(() => undefined);
    // The deadline for sending runs while the call waits for this thread.
    const own = { ...info, startToCloseTimeoutMs: info.startToCloseTimeoutMs - (monotonicMs() - startedAt) };
    const heartbeat = (details: object | undefined): void => void main.heartbeat(call, details);
    const context = new Context(
      own,
      cancelled,
      abort.signal,
      heartbeat,
      undefined,
      loggerOf(call),
      noopMetricMeter,
      {},
    );
    const work = activities[activity] as (given: unknown) => Promise<unknown>;
    return asyncLocalStorage.run(context, work, input).finally(() => cancels.delete(call));
  },
  cancel: (call) => cancels.get(call)?.(),
};

const main = serveParent<MainFunctions>(functions, ACTIVITY_ERRORS);
const activities = createDeviceActivities({ registry, secrets, owner: main });

blockAfterStalls(main.catchUp);

function loggerOf(call: number): Logger {
  const log: Logger["log"] = (...entry) => void main.log(call, ...entry);
  const at = (level: LogLevel): Logger["info"] => log.bind(undefined, level);
  return { log, trace: at("TRACE"), debug: at("DEBUG"), info: at("INFO"), warn: at("WARN"), error: at("ERROR") };
}
