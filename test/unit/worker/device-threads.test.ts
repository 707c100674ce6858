import { MessageChannel } from "node:worker_threads";
import { expect, onTestFinished, test, vi } from "vitest";
import { ServerError } from "../../../runtime/api/server-client.ts";
import { fromPieces, toPieces } from "../../../runtime/in-pieces.ts";
import { unblockIfLeading } from "../../../worker/threads/stall-guard.ts";
import { connect } from "../../../runtime/threads/thread-calls.ts";
import { ACTIVITY_ERRORS } from "../../../worker/threads/activity-errors.ts";
import { startPool } from "../../support/threads/pool.ts";

test("an error of the server keeps its status across threads", async () => {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  connect(port1, { fail: (status) => Promise.reject(new ServerError("no", status)) }, ACTIVITY_ERRORS);
  const { remote } = connect(port2, {}, ACTIVITY_ERRORS);
  for (const status of [409, undefined]) {
    const error = await remote.fail(status).catch((thrown) => thrown);
    expect([error instanceof ServerError, error.status]).toEqual([true, status]);
  }
});

test("a batch over two threads answers in its own order, and a refusal stays final", async () => {
  const owner = { claim: ({ device }) => ({ refusal: { code: "decided", message: device } }) };
  const run = await startPool(2, owner);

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
