import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { discardingOnError } from "../../../activities/device/write/candidate.ts";
import { DeviceAttempt } from "../../../activities/device/write/device-attempt.ts";

beforeEach(() => vi.useFakeTimers({ toFake: ["performance"] }));
afterEach(() => vi.useRealTimers());

const GRANTED = { job: { progress: {} } };
const SUPERSEDED = { refusal: { code: "superseded", message: "a later attempt took over the device" } };

/** The server grants the first request, and answers the others with `later`. */
async function attemptWith({ delayMs, later }) {
  const calls = [];
  const answer = (name) => () => {
    vi.advanceTimersByTime(delayMs);
    return Promise.resolve(calls.push(name) === 1 ? GRANTED : later);
  };
  const owner = { claim: () => ({ ...GRANTED, claim: "c" }), fence: answer("fence"), report: answer("report") };
  const services = { owner, documents: { section: () => ({}), identifier: () => undefined } };
  return { calls, attempt: await DeviceAttempt.claim(services, { transaction: "t", device: "d", token: 1 }) };
}

describe.each([
  ["commit", (attempt) => attempt.fence("commit")],
  ["discard", (attempt) => attempt.requireClaim()],
  ["save", (attempt) => attempt.fencedSave(() => Promise.resolve())],
])("the permission to %s", (_, ask) => {
  test("takes one request if it is answered in time", async () => {
    const { attempt, calls } = await attemptWith({ delayMs: 900, later: SUPERSEDED });
    await ask(attempt);
    expect(calls).toHaveLength(1);
  });

  test("is void if the worker froze and was replaced before it read the answer", async () => {
    const { attempt } = await attemptWith({ delayMs: 30_000, later: SUPERSEDED });
    await expect(ask(attempt)).rejects.toMatchObject({ code: "superseded" });
  });

  test("is given by a server that is always slow, without a second journal entry", async () => {
    const { attempt, calls } = await attemptWith({ delayMs: 2000, later: GRANTED });
    await ask(attempt);
    expect(calls.slice(1)).toEqual(["report"]);
  });
});

test.for([
  [["candidate"], 1],
  [[], 0],
])("a replaced worker with the locks %j discards the candidate %i times", async ([targets, times]) => {
  const { attempt } = await attemptWith({ delayMs: 30_000, later: SUPERSEDED });
  const writer = { locks: { targets }, candidate: { discard: vi.fn() } };
  await expect(discardingOnError({ attempt, writer }, () => attempt.fence("commit"))).rejects.toThrow("took over");
  expect(writer.candidate.discard).toHaveBeenCalledTimes(times);
});

test("a worker that cannot reach the server discards its edit", async () => {
  const attempt = { requireClaim: () => Promise.reject(new Error("no answer")), progress: {} };
  const writer = { candidate: { discard: vi.fn() } };
  await expect(discardingOnError({ attempt, writer }, attempt.requireClaim)).rejects.toThrow("no answer");
  expect(writer.candidate.discard).toHaveBeenCalledOnce();
});
