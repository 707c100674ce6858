/** Measures the heap of another thread, even while that thread computes. */
import { setImmediate } from "node:timers/promises";
import type { HeapInfo } from "node:v8";
import type { Worker } from "node:worker_threads";

interface HeapReply {
  readonly result?: { readonly usedSize: number };
}

const REQUEST = JSON.stringify({ id: 1, method: "Runtime.getHeapUsage" });

/** In bytes, with garbage. 0 or a rejection if the thread is not running. `name` is the unique name of the worker. */
export async function usedHeap(worker: Worker, name: string): Promise<number> {
  const statistics = await (worker as { getHeapStatistics?: () => Promise<HeapInfo> }).getHeapStatistics?.();
  return statistics?.used_heap_size ?? askInspector(name);
}

/** For Node 20. The session stays inside the process, and opens no port. */
async function askInspector(name: string): Promise<number> {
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
        resolve((JSON.parse(params.message) as HeapReply).result?.usedSize ?? 0);
      });
      session.on("NodeWorker.detachedFromWorker", () => {
        resolve(0);
      });
      session.post("NodeWorker.sendMessageToWorker", { sessionId, message: REQUEST }).catch(reject);
    });
  } finally {
    // Not from within one of the session's own callbacks, but before the caller may end the thread.
    await setImmediate();
    session.disconnect();
  }
}
