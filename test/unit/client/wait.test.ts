import { expect, test, vi } from "vitest";
import { CliError } from "../../../client/cli-error.ts";
import { createSession } from "../../../client/cli/session.ts";
import { waitForRun } from "../../../client/cli/wait.ts";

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

test("a token that a remote server refuses is not tried again", async () => {
  const call = vi.fn().mockRejectedValue(new CliError({ code: "unauthorized", message: "no valid token" }));
  const session = sessionWith(call, { TENURE_URL: "http://127.0.0.1:1" });
  await expect(waitForRun(session, "import", "import/i-1", "importing")).rejects.toThrow("no valid token");
  expect(call).toHaveBeenCalledOnce();
});
