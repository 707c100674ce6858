/**
 * Importing or committing a very large device blocks the event loop, and with it the heartbeats of every activity in the
 * process. A thread sends them meanwhile. It dies and freezes with the process, so a lost worker is noticed as before.
 */
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import type { ActivityInterceptorsFactory } from "@temporalio/worker";
import type { Logger } from "pino";
import { modulePath } from "../../runtime/package-root.ts";
import type { TemporalSettings } from "../../runtime/temporal/settings.ts";

export interface HeartbeatThreadData {
  readonly temporal: TemporalSettings;
  /** One shared counter, which the main thread raises at each tick. */
  readonly turns: Int32Array;
  readonly tickMs: number;
  /** A longer block counts as a hang: the heartbeats stop, and other workers take over. */
  readonly limitMs: number;
}

export interface RunningActivity {
  /** The task token in base64. */
  readonly token: string;
  readonly isRunning: boolean;
  /** Those of the previous attempt, which a heartbeat without details would erase. */
  readonly details?: unknown;
}

export interface BackupHeartbeats {
  readonly interceptor: ActivityInterceptorsFactory;
  readonly close: () => Promise<void>;
}

const TICK_MS = 500;
const LIMIT_MS = 120_000;

export function startBackupHeartbeats(temporal: TemporalSettings, logger: Logger): BackupHeartbeats {
  const turns = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const thread = startThread({ temporal, turns, tickMs: TICK_MS, limitMs: LIMIT_MS });
  thread.on("error", (error) => {
    logger.error({ err: error }, "the heartbeat thread failed; very large plans may time out");
  });
  thread.unref();
  const timer = setInterval(() => Atomics.add(turns, 0, 1), TICK_MS).unref();
  const tell = (activity: RunningActivity): void => {
    thread.postMessage(activity);
  };
  return {
    interceptor: ({ info: { base64TaskToken: token, heartbeatTimeoutMs = 0, heartbeatDetails } }) => ({
      inbound: {
        async execute(input, next) {
          if (heartbeatTimeoutMs === 0) return next(input);
          tell({ token, isRunning: true, details: heartbeatDetails });
          try {
            return await next(input);
          } finally {
            // The SDK needs further turns to send the result, and the next block may come first.
            setTimeout(tell, TICK_MS, { token, isRunning: false }).unref();
          }
        },
      },
    }),
    async close() {
      clearInterval(timer);
      await thread.terminate();
    },
  };
}

function startThread(workerData: HeartbeatThreadData): Worker {
  const program = modulePath("worker/process/heartbeat-thread");
  if (program.endsWith(".js")) return new Worker(program, { workerData, execArgv: [] });
  // From a clone the program is TypeScript, and a thread does not inherit the loader.
  const loader = createRequire(import.meta.url).resolve("tsx/esm/api");
  const start = `require(${JSON.stringify(loader)}).tsImport(${JSON.stringify(program)}, ${JSON.stringify(pathToFileURL(program).href)})`;
  return new Worker(start, { workerData, execArgv: [], eval: true });
}
