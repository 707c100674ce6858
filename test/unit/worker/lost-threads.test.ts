import { join } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { HEAP_LIMIT } from "../../../runtime/cache-budget.ts";
import { Thread } from "../../../runtime/threads/thread.ts";
import { Suspects } from "../../../worker/threads/suspects.ts";
import { startPool } from "../../support/threads/pool.ts";

const PROGRAM = join(packageRoot, "test/support/threads/faulty-thread");

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

/** One shared thread, in which the device `bad` causes the fault. */
async function poolWith(fault: string) {
  vi.stubEnv("TENURE_DEVICE_HEAP_MB", "128");
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const owner = {
    faultOf: vi.fn((device) => (device === "bad" ? fault : "none")),
    installedBuild: vi.fn(() => "first"),
    hanging: () => void vi.advanceTimersByTime(130_000),
  };
  const giveUp = vi.fn();
  const run = await startPool(1, owner, { program: PROGRAM, giveUp });
  const read = (id: string) => run("observeDevice", { device: { id, name: id } });
  const step = async (activity: string, devices = ["good", "bad"]) =>
    (await run(activity, { devices })).map(({ kind }) => kind);
  return { ...owner, giveUp, run, read, step };
}

test.each([
  ["memory", "ran out of memory"],
  ["hang", "did not respond for 120 s"],
  ["crash", "crashed (a defect)"],
])("a read that loses its thread fails for good, and the thread is replaced: %s", async (fault, text) => {
  const { read, faultOf } = await poolWith(fault);
  const first = await read("good");
  await expect(read("bad")).rejects.toMatchObject({
    type: "LimitExceeded",
    nonRetryable: true,
    message: expect.stringContaining(`cannot read bad: the thread ${text}`),
  });
  expect(faultOf.mock.calls.flat()).toEqual(["good", "bad", "bad"]);
  expect(await read("good")).toBeGreaterThan(first);
});

test("other reads of a lost thread succeed, and the culprit shares none until it is read again", async () => {
  const { read, faultOf } = await poolWith("crash");
  const results = await Promise.allSettled(["bad", "a", "b", "c"].map(read));
  expect(results.map(({ status }) => status)).toEqual(["rejected", "fulfilled", "fulfilled", "fulfilled"]);
  const shared = await read("a");
  await expect(read("bad")).rejects.toThrow("crashed");
  faultOf.mockReturnValue("none");
  expect(await read("bad")).not.toBe(shared);
  expect(await read("bad")).toBe(shared);
});

test("a lost step is left to its workflow, whose third attempt fails only the culprit", async () => {
  const { step, faultOf } = await poolWith("crash");
  expect(await step("writeDevices")).toEqual(["unreachable", "unreachable"]);
  expect(faultOf).toHaveBeenCalledTimes(2);
  expect(await step("writeDevices")).toEqual(["unreachable", "unreachable"]);
  expect(await step("writeDevices")).toEqual(["done", "failed"]);
  expect(await step("resolveDevices")).toEqual(["done", "unresolved"]);
});

test("confirms of suspects wait for no other, and their repeats isolate the culprit", async () => {
  const { step, faultOf } = await poolWith("crash");
  const devices = ["bad", "a", "b", "c", "d", "e"];
  await step("resolveDevices", devices);
  await step("resolveDevices", devices);
  const held = new Map();
  faultOf.mockImplementation(
    (device) =>
      new Promise((answer) => {
        held.set(device, answer);
        if (held.size < devices.length) return;
        for (const [each, release] of held) if (each !== "d") release(each === "bad" ? "crash" : "none");
      }),
  );
  expect(await step("resolveDevices", devices)).toEqual(["unresolved", "done", "done", "done", "unresolved", "done"]);
  faultOf.mockImplementation((device) => (device === "bad" ? "crash" : "none"));
  expect(await step("resolveDevices", ["bad", "d"])).toEqual(["unresolved", "done"]);
});

test("a first contact that loses its thread fails that device", async () => {
  const { run } = await poolWith("crash");
  await expect(run("contactDevice", { device: { id: "bad", name: "r1" } })).rejects.toThrow(
    "cannot read r1: the thread crashed",
  );
});

test("garbage beyond the heap limit does not end a busy thread", async () => {
  const { read } = await poolWith("garbage");
  const shared = await read("good");
  expect(await read("bad")).toBe(shared);
});

test("V8's own limit is far away only for a thread whose heap is watched", async () => {
  const headroomGiB = async (options) => {
    const thread = new Thread(PROGRAM, options);
    onTestFinished(() => thread.close());
    return Math.round(((await thread.remote.heapLimit()) - HEAP_LIMIT) / 2 ** 30);
  };
  expect(await headroomGiB({ heapBytes: HEAP_LIMIT })).toBe(4);
  expect(await headroomGiB({})).toBe(0);
});

test("a thread of another build gets no work", async () => {
  const { read, faultOf, installedBuild, giveUp } = await poolWith("crash");
  installedBuild.mockReturnValue("second");
  await expect(read("bad")).rejects.toThrow("another build of Tenure was installed");
  expect(faultOf).toHaveBeenCalledOnce();
  expect(giveUp).toHaveBeenCalledOnce();
});

test.each([
  ["for a day", () => vi.advanceTimersByTime(25 * 3_600_000)],
  ["until the culprit is found", (suspects) => suspects.lostAlone("r2", "planDevice")],
])("after two unexplained losses, devices are read alone %s", (_, end) => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const suspects = new Suspects();
  for (const loss of [new Error("first"), new Error("second")]) {
    expect(suspects.mayShare("r1", "read")).toBe(true);
    for (const device of ["r1", "r2"]) suspects.lostShared(device, "read", loss);
    suspects.succeededAlone("r1", "checkDriftOf");
  }
  expect([suspects.mayShare("r1", "read"), suspects.mayShare("r1", "step")]).toEqual([false, true]);
  end(suspects);
  expect(suspects.mayShare("r1", "read")).toBe(true);
});
