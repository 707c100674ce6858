import { once } from "node:events";
import { createServer } from "node:http";
import { expect, onTestFinished, test, vi } from "vitest";
import { CliError } from "../../../client/cli-error.ts";
import { createSession } from "../../../client/cli/session.ts";
import { waitForRun } from "../../../client/cli/wait.ts";
import { httpRequest } from "../../../client/remote/http-request.ts";
import { unreachable } from "../../../client/remote/server-access.ts";
import { ServerGroup } from "../../../runtime/api/server-group.ts";

function sessionWith(call, environment = {}) {
  const written = [];
  return { ...createSession({ environment, err: (text) => written.push(text) }, "text"), api: { call }, written };
}

test("a long run shows how many devices are done", async () => {
  const views = [
    { kind: "running", retrying: [], progress: { done: 40, total: 2000 } },
    { kind: "completed", result: {} },
  ];
  const session = sessionWith(() => Promise.resolve(views.shift()));
  await waitForRun(session, "import", "import/i-1", "importing");
  expect(session.written).toEqual(["importing\n", "importing: 40 of 2000 devices done\n"]);
});

test("a discovery of one device shows only its step", async () => {
  const views = [
    { kind: "running", retrying: [], progress: { done: 0, total: 1, step: "leaf1: verifying 1500 objects" } },
    { kind: "completed", result: {} },
  ];
  const session = sessionWith(() => Promise.resolve(views.shift()));
  await waitForRun(session, "discovery", "discovery/f-1", "discovering");
  expect(session.written).toEqual(["discovering\n", "discovering: leaf1: verifying 1500 objects\n"]);
});

test("a request that times out says so, and does not advise starting the server", async () => {
  const silent = createServer(() => undefined).listen(0, "127.0.0.1");
  onTestFinished(() => void silent.close());
  await once(silent, "listening");
  const address = `http://127.0.0.1:${silent.address().port}`;
  const error = await new ServerGroup([address], () => Promise.resolve("1"))
    .send({
      timeoutMs: 20,
      isRepeatable: true,
      isDeclined: () => false,
      send: (to, signal) => httpRequest(new URL(to), { signal }, undefined),
    })
    .catch((reason: unknown) => reason);
  for (const environment of [{}, { TENURE_URL: address }])
    expect(unreachable({ dataFolder: "data", environment }, address, error).body).toEqual({
      code: "not-running",
      message: `the request to the Tenure server at ${address} timed out; the server may still carry it out`,
      remedy: "check with `tenure status` before you repeat the command",
    });
});

test("a token that a remote server refuses is not tried again", async () => {
  const call = vi.fn().mockRejectedValue(new CliError({ code: "unauthorized", message: "no valid token" }));
  const session = sessionWith(call, { TENURE_URL: "http://127.0.0.1:1" });
  await expect(waitForRun(session, "import", "import/i-1", "importing")).rejects.toThrow("no valid token");
  expect(call).toHaveBeenCalledOnce();
});
