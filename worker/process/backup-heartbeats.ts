/**
 * Importing or committing a very large device blocks the event loop, and with it the heartbeats of every activity in the
 * process. A thread sends them meanwhile. It dies and freezes with the process, so a lost worker is noticed as before.
 */
import type { Payload } from "@temporalio/common";
import type { ActivityInterceptorsFactory } from "@temporalio/worker";
import type { Logger } from "pino";
import type { TemporalSettings } from "../../runtime/temporal/settings.ts";
import { Thread } from "../../runtime/threads/thread.ts";
import { PREVIOUS_HEARTBEAT } from "../temporal/payloads/activity-tasks.ts";

export interface HeartbeatThreadData {
  readonly temporal: TemporalSettings;
  /** One shared counter, which the main thread raises at each tick. */
  readonly turns: Int32Array;
  readonly tickMs: number;
  /** A longer block counts as a hang: the heartbeats stop, and other workers take over. */
  readonly limitMs: number;
}

interface RunningActivity {
  /** The task token in base64. */
  readonly token: string;
  readonly isRunning: boolean;
  /** Those of the previous attempt, encrypted, which a heartbeat without details would erase. */
  readonly details?: Payload | undefined;
}

export interface HeartbeatThread {
  track(activity: RunningActivity): void;
}

export interface BackupHeartbeats {
  readonly interceptor: ActivityInterceptorsFactory;
  readonly close: () => Promise<void>;
}

const TICK_MS = 500;
const LIMIT_MS = 120_000;

export function startBackupHeartbeats(temporal: TemporalSettings, logger: Logger): BackupHeartbeats {
  const turns = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const data: HeartbeatThreadData = { temporal, turns, tickMs: TICK_MS, limitMs: LIMIT_MS };
  const thread = new Thread<HeartbeatThread>("worker/process/heartbeat-thread", { data, isBackground: true });
  void thread.ended.then((reason) => {
    if (reason.kind !== "closed")
      logger.error({ err: reason }, "the heartbeat thread failed; very large plans may time out");
  });
  const timer = setInterval(() => Atomics.add(turns, 0, 1), TICK_MS).unref();
  const tell = (activity: RunningActivity): void => {
    thread.remote.track(activity).catch(() => undefined);
  };
  return {
    interceptor: ({ info: { base64TaskToken: token, heartbeatTimeoutMs = 0 } }) => ({
      inbound: {
        async execute(input, next) {
          if (heartbeatTimeoutMs === 0) return next(input);
          tell({ token, isRunning: true, details: input.headers[PREVIOUS_HEARTBEAT] });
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
      await thread.close();
    },
  };
}
