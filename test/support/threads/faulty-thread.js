// A device thread that asks the test which fault each device causes. A result names the thread that gave it.
import { getHeapStatistics } from "node:v8";
import { threadId } from "node:worker_threads";

const { serveParent } = await import(new URL("../../../dist/runtime/threads/thread-calls.js", import.meta.url).href);

const block = (ms = 60_000) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

const FAULTS = {
  memory() {
    const held = Array.from({ length: 16 }, () => Array(2 ** 20).fill(0));
    block();
    return held;
  },
  garbage() {
    // One allocation, so that no measurement finds it in use. The thread stays busy until it is collected.
    Array(2 ** 24);
    for (let turn = 0; turn < 600 && getHeapStatistics().used_heap_size > 2 ** 27; turn++) block(100);
  },
  hang() {
    void test.hanging();
    block();
  },
  crash: () => new Promise(() => process.nextTick(FAULTS.error)),
  error() {
    throw new Error("a defect");
  },
};

const test = serveParent({
  build: () => test.installedBuild(),
  heapLimit: () => getHeapStatistics().heap_size_limit,
  async run(_call, _activity, { device, devices }) {
    for (const id of devices ?? [device.id]) await FAULTS[await test.faultOf(id)]?.();
    return devices?.map(() => ({ kind: "done" })) ?? threadId;
  },
});
