import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MessageChannel } from "node:worker_threads";
import { asyncLocalStorage } from "@temporalio/activity";
import { expect, onTestFinished, test, vi } from "vitest";
import { ServerError } from "../../../runtime/api/server-client.ts";
import { fromPieces, toPieces } from "../../../runtime/in-pieces.ts";
import { DeviceThreads } from "../../../worker/threads/device-threads.ts";
import { unblockIfLeading } from "../../../worker/threads/stall-guard.ts";
import { connect } from "../../../worker/threads/thread-calls.ts";
import { openSecretBox } from "../../../runtime/secrets/secrets.ts";

test("an error of the server keeps its status across threads", async () => {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  connect(port1, { fail: (status) => Promise.reject(new ServerError("no", status)) });
  const remote = connect(port2, {});
  for (const status of [409, undefined]) {
    const error = await remote.fail(status).catch((thrown) => thrown);
    expect([error instanceof ServerError, error.status]).toEqual([true, status]);
  }
});

test("a batch over two threads answers in its own order, and a refusal stays final", async () => {
  const secretKeys = mkdtempSync(join(tmpdir(), "tenure-threads-"));
  onTestFinished(() => rmSync(secretKeys, { recursive: true }));
  const { keyId } = await openSecretBox(secretKeys);
  const owner = { claim: ({ device }) => ({ refusal: { code: "decided", message: device } }) };
  const pool = new DeviceThreads({ threads: 2, providers: ["netconf"], secretKeys, keyId }, owner);
  onTestFinished(() => pool.close());
  const context = {
    info: { startToCloseTimeoutMs: 60_000 },
    cancelled: new Promise(() => undefined),
    heartbeat: () => undefined,
  };
  const run = (activity, input) => asyncLocalStorage.run(context, pool.activities()[activity], input);

  const devices = [..."abcdefgh"];
  const results = await run("writeDevices", { transaction: "t", token: 1, devices });
  expect(results.map(({ message }) => message)).toEqual(devices);
  await expect(run("observeDevice", { device: { id: "a", name: "r1" } })).rejects.toMatchObject({
    type: "NotImported",
    nonRetryable: true,
  });
});

test("large data arrives whole in pieces", async () => {
  const lines = Array.from({ length: 4500 }, (_, at) => ({ at, notes: [String(at)] }));
  const data = { blocks: [{ lines, brief: undefined }, { lines: lines.slice(0, 2) }], count: 0 };
  const pieces = structuredClone(toPieces(data));
  expect([pieces.parts.length, await fromPieces(pieces)]).toEqual([3, data]);
});

test("a stalled thread stays blocked until the server is known to lead", async () => {
  vi.useFakeTimers();
  onTestFinished(() => vi.useRealTimers());
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const confirmLead = vi.fn().mockRejectedValue(new Error("the database is unavailable"));
  await unblockIfLeading(flag, confirmLead);
  await vi.advanceTimersByTimeAsync(5000);
  expect(flag[0]).toBe(0);
  confirmLead.mockResolvedValue(undefined);
  await vi.advanceTimersByTimeAsync(1000);
  expect([flag[0], vi.getTimerCount()]).toEqual([1, 0]);
});
