import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { BUILD_HEADER } from "../../../contract/api/protocol.ts";
import { workerRoutes } from "../../../contract/api/workers/routes.ts";
import { THIS_BUILD } from "../../../runtime/build-id.ts";
import { createLogger } from "../../../runtime/logging.ts";
import type { RoleContext } from "../../../worker/roles/role-context.ts";
import { type ServerLink, joinServer, localLink, watchServer } from "../../../worker/roles/server-link.ts";
import { PAYLOAD_KEY, openTestApi } from "../../support/api-server.ts";

const context = {
  temporal: {},
  monitor: { checks: new Map() },
  logger: createLogger({ name: "worker", write: () => undefined }),
} as RoleContext;

/** A server that gives these settings in turn and repeats the last. Undefined: it drops the connection. */
async function serverWith(...replies: (object | undefined)[]): Promise<ServerLink> {
  const server = createServer((_request, response) => {
    const reply = replies.length > 1 ? replies.shift() : replies[0];
    if (reply === undefined) response.destroy();
    else
      response.end(
        JSON.stringify({ namespace: "default", scope: "", secretKey: "k", payloadKey: PAYLOAD_KEY, ...reply }),
      );
  }).listen(0, "127.0.0.1");
  onTestFinished(() => {
    server.close().closeAllConnections();
  });
  await once(server, "listening");
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { isRemote: true, access: () => Promise.resolve({ address, token: "t" }) };
}

test("a worker joins a server of its build", async () => {
  const settings = await joinServer(context, localLink((await openTestApi()).folder));
  expect(settings).toMatchObject(THIS_BUILD);
});

test.each([
  [{ version: "0.1.0" }, "0.1.0 (no build id)"],
  [{ version: THIS_BUILD.version }, `${THIS_BUILD.version} (no build id)`],
  [{ ...THIS_BUILD, build: "other" }, `${THIS_BUILD.version} (build other)`],
  [{ ...THIS_BUILD, version: "9.0.0" }, `9.0.0 (build ${THIS_BUILD.build})`],
])("a worker refuses the server %j", async (server, named) => {
  const link = await serverWith(server);
  const message = `the Tenure server has version ${named}, this worker ${THIS_BUILD.version} (build ${THIS_BUILD.build}). Install the same release`;
  await expect(joinServer(context, link)).rejects.toThrow(message);
  await expect(watchServer(link, PAYLOAD_KEY, new AbortController().signal, 1)).rejects.toThrow(message);
});

test("a running worker outlasts a restart of the server, but not an upgrade", async () => {
  const link = await serverWith(THIS_BUILD, undefined, THIS_BUILD, undefined, { ...THIS_BUILD, build: "next" });
  await expect(watchServer(link, PAYLOAD_KEY, new AbortController().signal, 1)).rejects.toThrow("(build next)");
  await expect(watchServer(link, PAYLOAD_KEY, AbortSignal.abort(), 1)).resolves.toBeUndefined();
});

test("a running worker stops when the server has a new payload key", async () => {
  const link = await serverWith(THIS_BUILD, { ...THIS_BUILD, payloadKey: { key: "other", since: 1 } });
  await expect(watchServer(link, PAYLOAD_KEY, new AbortController().signal, 1)).rejects.toThrow("new payload key");
});

test("the server gives a worker of another build, or of none, only its settings", async () => {
  const api = await openTestApi();
  for (const endpoint of Object.keys(workerRoutes)) {
    const [method, path] = endpoint.split(" ") as [string, string];
    for (const build of [{}, { [BUILD_HEADER]: "other" }]) {
      const headers = { authorization: `Bearer ${api.token}`, ...build };
      const response = await fetch(api.address + path, { method, headers });
      const { code } = (await response.json()) as { code?: string };
      expect([response.status, code], endpoint).toEqual(
        path.endsWith("/worker-settings") ? [200, undefined] : [503, "worker-mismatch"],
      );
    }
  }
});
