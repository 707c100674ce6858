import { expect, onTestFinished, test, vi } from "vitest";
import { Liveness, PING_MS } from "../../../runtime/temporal/liveness.ts";
import { TemporalUnavailableError } from "../../../runtime/temporal/temporal-port.ts";

function silentFor(pings: number) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const server = { pings };
  const ping = () =>
    new Promise<void>((resolve, reject) => (server.pings-- > 0 ? void setTimeout(reject, PING_MS) : resolve()));
  return { server, liveness: new Liveness("temporal:7233", ping) };
}

async function outcome(work: Promise<unknown>): Promise<unknown> {
  return (await Promise.all([work.catch((error: unknown) => error), vi.runAllTimersAsync()]))[0];
}

test("one silent ping and a slow read are no outage", async () => {
  const { liveness } = silentFor(1);
  expect(await outcome(liveness.isDown())).toBe(false);
  expect(await outcome(liveness.read(() => new Promise((resolve) => setTimeout(resolve, 20_000, 1))))).toBe(1);
});

test("a write outlasts a short restart", async () => {
  expect(await outcome(silentFor(4).liveness.write(() => Promise.resolve("sent")))).toBe("sent");
});

test("an outage ends reads, sends no write, and is over with the first reply", async () => {
  const { server, liveness } = silentFor(Infinity);
  const write = vi.fn();
  expect(await outcome(liveness.read(() => new Promise(() => undefined)))).toBeInstanceOf(TemporalUnavailableError);
  expect(await outcome(liveness.write(write))).toBeInstanceOf(TemporalUnavailableError);
  expect(write).not.toHaveBeenCalled();
  expect(await outcome(liveness.isDown())).toBe(true);
  server.pings = 0;
  expect(await outcome(liveness.isDown())).toBe(false);
});
