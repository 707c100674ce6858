/** A frozen leader may have been replaced. After a stall, a thread's sessions continue only if the server still leads. */
const STALL_MS = 1000;
const RETRY_MS = 200;

/** In a device thread. After each stall it calls `catchUp`, and blocks until the flag is set. */
export function blockAfterStalls(catchUp: (flag: Int32Array) => unknown): void {
  let lastTick = performance.now();
  setInterval(() => {
    if (performance.now() - lastTick > STALL_MS) {
      const flag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
      catchUp(flag);
      Atomics.wait(flag, 0, 0);
    }
    lastTick = performance.now();
  }, STALL_MS / 2);
}

/** In the main thread. It repeats a failed check: a server that has lost its lease exits, but not at once. */
export async function unblockIfLeading(flag: Int32Array, confirmLead?: () => Promise<void>): Promise<void> {
  try {
    await confirmLead?.();
    Atomics.store(flag, 0, 1);
    Atomics.notify(flag, 0);
  } catch {
    setTimeout(() => void unblockIfLeading(flag, confirmLead), RETRY_MS).unref();
  }
}
