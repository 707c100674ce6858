import { expect, test, vi } from "vitest";
import { CliError } from "../../../client/cli-error.ts";
import { createSession } from "../../../client/cli/session.ts";
import { waitForRun } from "../../../client/cli/wait.ts";

function sessionWith(get, environment = {}) {
  const written = [];
  return { ...createSession({ environment, err: (text) => written.push(text) }, "text"), api: { get }, written };
}

test("a long run shows how many devices are done", async () => {
  const views = [
    { kind: "running", retrying: [], progress: { done: 40, total: 2000 } },
    { kind: "completed", result: {} },
  ];
  const session = sessionWith(() => Promise.resolve(views.shift()));
  await waitForRun(session, "import/i-1", "importing");
  expect(session.written).toEqual(["importing\n", "importing: 40 of 2000 devices done\n"]);
});

test("a token that a remote server refuses is not tried again", async () => {
  const get = vi.fn().mockRejectedValue(new CliError({ code: "unauthorized", message: "no valid token" }));
  const session = sessionWith(get, { TENURE_URL: "http://127.0.0.1:1" });
  await expect(waitForRun(session, "import/i-1", "importing")).rejects.toThrow("no valid token");
  expect(get).toHaveBeenCalledOnce();
});
