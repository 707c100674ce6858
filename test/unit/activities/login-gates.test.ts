import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { LoginGates } from "../../../activities/device/login-gates.ts";
import type { LoginAttempt } from "../../../contract/api/credentials/requests.ts";
import type { LoginPermission } from "../../../contract/api/credentials/views.ts";
import type { SshEndpoint } from "../../../providers/capability.ts";

/** Sessions that share a credential. Each call of `through` gives the gate of one session's jump host. */
function sessions(permission: Promise<LoginPermission> = Promise.resolve("granted")) {
  const askLogin = vi.fn((_attempt: LoginAttempt) => permission);
  const owner = { askLogin, reportLogin: () => Promise.resolve() };
  const secrets = { seal: () => ({ sealed: { hmac: "a" } }) };
  const credentials = { username: "admin", proof: { kind: "password", password: "word" } };
  function through(host: string, purpose = "ordinary") {
    const cancel = new AbortController();
    const gates = new LoginGates({ owner, secrets, purpose, device: { name: "r1" } } as never, cancel.signal);
    onTestFinished(() => gates.succeeded());
    const login = { endpoint: { kind: "ssh", jumpHosts: [{ host, credentials }] }, credentials };
    const { jumpHosts } = gates.guard(login as never).endpoint as SshEndpoint;
    return { gate: jumpHosts![0]!.credentials.gate!, gates, cancel };
  }
  return { through, asked: () => askLogin.mock.calls.map(([{ device }]) => device) };
}

test("sessions take permits only for a jump host that has answered", async () => {
  const { through, asked } = sessions();
  const dead = through("dead");
  const healthy = through("healthy");
  const all = [dead, through("dead"), healthy, through("healthy")].map(({ gate }) => gate.approach());
  await nextTurn();
  expect(asked()).toEqual([]);
  await healthy.gate.enter();
  dead.gates.failed(new Error("timed out"));
  await Promise.all(all);
  expect(asked()).toEqual(["healthy", "healthy"]);
});

test("a session that finishes a change waits for no other", async () => {
  const { through } = sessions();
  await through("jump").gate.approach();
  await expect(through("jump", "finishing").gate.approach()).resolves.toBeUndefined();
});

test.each(["approach", "enter"] as const)("cancelling ends the wait to %s", async (step) => {
  const { through } = sessions(new Promise(() => undefined));
  await through("jump").gate.approach();
  const { gate, cancel } = through("jump");
  const wait = gate[step]();
  cancel.abort();
  await expect(wait).rejects.toMatchObject({ code: "Cancelled" });
});
