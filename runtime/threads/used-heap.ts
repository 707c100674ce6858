/** Measures the heap of another thread, even while that thread computes. */
import { setImmediate } from "node:timers/promises";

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

/**
 * In bytes, without garbage. It pauses the thread for a full collection. `name` is the unique name of the worker.
 * The session stays inside the process, and opens no port.
 */
export async function liveHeap(name: string): Promise<number> {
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
      for (const request of [...COLLECT, MEASURE])
        session.post("NodeWorker.sendMessageToWorker", { sessionId, message: JSON.stringify(request) }).catch(reject);
    });
  } finally {
    // Not from within one of the session's own callbacks, but before the caller may end the thread.
    await setImmediate();
    session.disconnect();
  }
}
