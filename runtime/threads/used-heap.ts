/** Measures the heap of another thread, even while that thread computes. */
import { setImmediate } from "node:timers/promises";
import type { HeapInfo } from "node:v8";
import type { Worker } from "node:worker_threads";

interface HeapReply {
  readonly id?: number;
  readonly result?: { readonly usedSize: number };
}

const MEASURE = { id: 1, method: "Runtime.getHeapUsage" };
/** The end of sampling forces a full collection. `HeapProfiler.collectGarbage` would wait until the thread is idle. */
const COLLECT = [
  { id: 2, method: "HeapProfiler.startSampling" },
  { id: 3, method: "HeapProfiler.stopSampling" },
];

/** In bytes, with garbage. 0 or a rejection if the thread is not running. `name` is the unique name of the worker. */
export async function usedHeap(worker: Worker, name: string): Promise<number> {
  const statistics = await (worker as { getHeapStatistics?: () => Promise<HeapInfo> }).getHeapStatistics?.();
  // Node 20 has no such method.
  return statistics?.used_heap_size ?? askInspector(name, [MEASURE]);
}

/** The same without garbage. It pauses the thread for a full collection. */
export function liveHeap(name: string): Promise<number> {
  return askInspector(name, [...COLLECT, MEASURE]);
}

/** The session stays inside the process, and opens no port. */
async function askInspector(name: string, requests: readonly object[]): Promise<number> {
  const { Session } = await import("node:inspector/promises");
  const session = new Session();
  session.connect();
  try {
    const attached: string[] = [];
    session.on("NodeWorker.attachedToWorker", ({ params }) => {
      if (params.workerInfo.title.endsWith(name)) attached.push(params.sessionId);
    });
    await session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
    const [sessionId] = attached;
    if (sessionId === undefined) return 0;
    return await new Promise((resolve, reject) => {
      session.on("NodeWorker.receivedMessageFromWorker", ({ params }) => {
        const { id, result } = JSON.parse(params.message) as HeapReply;
        if (id === MEASURE.id) resolve(result?.usedSize ?? 0);
      });
      session.on("NodeWorker.detachedFromWorker", ({ params }) => {
        if (params.sessionId === sessionId) resolve(0);
      });
      for (const request of requests)
        session.post("NodeWorker.sendMessageToWorker", { sessionId, message: JSON.stringify(request) }).catch(reject);
    });
  } finally {
    // Not from within one of the session's own callbacks, but before the caller may end the thread.
    await setImmediate();
    session.disconnect();
  }
}
