import { expect, test } from "vitest";
import { ServerGroup, UnansweredError } from "../../../runtime/api/server-group.ts";

/** A number is a leader's epoch. A `deposed` server says that it leads, and declines. */
type State = number | "standby" | "deposed" | "down" | "frozen" | "resets";

function groupOf(states: Record<string, State>) {
  const received: string[] = [];
  function connect(address: string, signal: AbortSignal): Promise<State> {
    const state = states[address]!;
    if (state === "down") return Promise.reject(Object.assign(new Error("refused"), { code: "ECONNREFUSED" }));
    if (state !== "frozen") return Promise.resolve(state);
    return new Promise((_, reject) => {
      signal.addEventListener("abort", () => {
        reject(signal.reason as Error);
      });
    });
  }
  const probe = async (address: string, signal: AbortSignal): Promise<string> => {
    const state = await connect(address, signal);
    return state === "standby" ? "none" : typeof state === "number" ? String(state) : "1";
  };
  const group = new ServerGroup(Object.keys(states), probe, { searchMs: 60_000, probeEveryMs: 2 });
  const send = (isRepeatable: boolean): Promise<string> =>
    group.send({
      isRepeatable,
      timeoutMs: 60_000,
      async send(address, signal) {
        if (states[address] !== "down") received.push(address);
        const state = await connect(address, signal);
        if (state === "resets") throw Object.assign(new Error("reset"), { code: "ECONNRESET" });
        return typeof state === "number" ? address : "declined";
      },
      isDeclined: (reply) => reply === "declined",
    });
  return { send, received };
}

test.each<State>(["standby", "down", "frozen"])("a request goes only to the leader, past a %s server", async (a) => {
  const { send, received } = groupOf({ a, b: 2 });
  expect(await send(false)).toBe("b");
  expect(received).toEqual(["b"]);
});

test.each<State>(["deposed", "standby", "down"])("any request moves on from a leader that is now %s", async (a) => {
  const states: Record<string, State> = { a: 1, b: "standby" };
  const { send } = groupOf(states);
  expect(await send(false)).toBe("a");
  Object.assign(states, { a, b: 2 });
  expect(await send(false)).toBe("b");
});

test.each<State>(["frozen", "resets"])("only a repeatable request is sent again after the leader %s", async (a) => {
  for (const isRepeatable of [true, false]) {
    const states: Record<string, State> = { a: 1, b: "standby" };
    const { send, received } = groupOf(states);
    await send(true);
    Object.assign(states, { a, b: 2 });
    if (isRepeatable) expect(await send(true)).toBe("b");
    else await expect(send(false)).rejects.toThrow(UnansweredError);
    expect(received).toEqual(isRepeatable ? ["a", "a", "b"] : ["a", "a"]);
  }
});

test("a request waits for the takeover from a frozen leader", async () => {
  const states: Record<string, State> = { a: "frozen", b: "standby" };
  const { send, received } = groupOf(states);
  const reply = send(false);
  states["b"] = 2;
  expect(await reply).toBe("b");
  expect(received).toEqual(["b"]);
});

test("without a leader the answer is a standby's, or else the failure to connect", async () => {
  expect(await groupOf({ a: "down", b: "standby" }).send(false)).toBe("declined");
  await expect(groupOf({ a: "down", b: "down" }).send(false)).rejects.toThrow("refused");
});
