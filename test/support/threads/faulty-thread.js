// A device thread that asks the test which fault each device causes. A result names the thread that gave it.
import { threadId } from "node:worker_threads";

const { serveParent } = await import(new URL("../../../dist/runtime/threads/thread-calls.js", import.meta.url).href);

const FAULTS = {
  memory: () => Array.from({ length: 2000 }, () => Array.from({ length: 1000 }, () => Array(50).fill(0))),
  hang() {
    void test.hanging();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000);
  },
  crash: () => new Promise(() => process.nextTick(FAULTS.error)),
  error() {
    throw new Error("a defect");
  },
};

const test = serveParent({
  build: () => test.installedBuild(),
  async run(_call, _activity, { device, devices }) {
    for (const id of devices ?? [device.id]) await FAULTS[await test.faultOf(id)]?.();
    return devices?.map(() => ({ kind: "done" })) ?? threadId;
  },
});
