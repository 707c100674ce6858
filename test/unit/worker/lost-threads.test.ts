import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { Suspects } from "../../../worker/threads/suspects.ts";
import { startPool } from "../../support/threads/pool.ts";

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
  const run = await startPool(1, owner, { program: join(packageRoot, "test/support/threads/faulty-thread"), giveUp });
  const read = (id: string) => run("observeDevice", { device: { id, name: id } });
  const step = async (activity: string) => (await run(activity, { devices: ["good", "bad"] })).map(({ kind }) => kind);
  return { ...owner, giveUp, read, step };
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
