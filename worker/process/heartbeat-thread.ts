/** The thread of `backup-heartbeats.ts`. It loads Temporal's client only when the main thread first blocks. */
import { setTimeout } from "node:timers/promises";
import { workerData } from "node:worker_threads";
import type { Payload } from "@temporalio/common";
import type { HeartbeatThread, HeartbeatThreadData } from "./backup-heartbeats.ts";
import { serveParent } from "../../runtime/threads/thread-calls.ts";

const { temporal, turns, tickMs, limitMs } = workerData as HeartbeatThreadData;
const BLOCKED_TICKS = 3;
const CALL_TIMEOUT_MS = 5_000;

const tokens = new Map<string, Payload | undefined>();
serveParent({
  track({ token, isRunning, details }) {
    if (isRunning) tokens.set(token, details);
    else tokens.delete(token);
  },
} satisfies HeartbeatThread);

async function heartbeatAll(): Promise<void> {
  const { withClient } = await import("../../runtime/temporal/with-client.ts");
  // A refusal concerns an attempt that has ended or was cancelled; the main thread learns that from its own heartbeats.
  await withClient(
    temporal,
    ({ workflowService, options: { namespace } }) =>
      Promise.allSettled(
        [...tokens].map(([token, details]) =>
          workflowService.recordActivityTaskHeartbeat({
            namespace,
            taskToken: Buffer.from(token, "base64"),
            details: { payloads: details === undefined ? [] : [details] },
          }),
        ),
      ),
    CALL_TIMEOUT_MS,
  );
}

for (let seen = 0, ticks = 0, lastTurn = performance.now(); ; ticks += 1) {
  await setTimeout(tickMs);
  const turn = Atomics.load(turns, 0);
  if (turn !== seen) [seen, ticks, lastTurn] = [turn, 0, performance.now()];
  if (ticks >= BLOCKED_TICKS && tokens.size > 0 && performance.now() - lastTurn < limitMs) await heartbeatAll();
}
