/** The CLI with a server of another release (case 381). */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { VERSION_HEADER } from "../../../contract/api/protocol.ts";
import { packageVersion } from "../../../runtime/package-version.ts";
import { runInProcess } from "../../support/run-cli.ts";

async function serve(version: string, replies: Record<string, object> = {}): Promise<Record<string, string>> {
  const server = createServer(({ url = "" }, response) => {
    const body = replies[url.replace(/\?.*/u, "")];
    response.writeHead(body ? 200 : 404, { connection: "close", [VERSION_HEADER]: version });
    response.end(JSON.stringify(body ?? { code: "unknown-route", message: "unknown route" }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return { TENURE_URL: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`, TENURE_TOKEN: "token" };
}

it("names no version if both are the same", async () => {
  expect((await runInProcess(["pool", "list"], await serve(packageVersion()))).err).toBe("error: unknown route\n");
});

it("names both releases, and shows no stack for a reply that lacks a field", async () => {
  const server = await serve("0.29.0", { "/v1/definitions": [{}] });
  const { code, err } = await runInProcess(["definition", "list"], server);
  expect(code).toBe(1);
  expect(err).toMatch(/^error: cannot use the server's reply.*\n.*the server is 0\.29\.0.*same release for both\.\n$/u);
});

it("prints the id of a plan that it created and cannot show", async () => {
  const plan = { plan: "p-abcdefgh", digest: "d", proposal: "p" };
  const server = await serve("0.29.0", {
    "/v1/plans": { submission: "s" },
    "/v1/submissions/s": { kind: "planned", plan },
  });
  const argv = ["plan", "create", "--device", "r1"];
  expect((await runInProcess(argv, server)).err).toMatch(/Plan p-abcdefgh was created.*\n.*Use the same release/u);
  expect(JSON.parse((await runInProcess([...argv, "--json"], server)).err)).toMatchObject({
    code: "unknown-route",
    createdPlan: "p-abcdefgh",
    versions: { cli: packageVersion(), server: "0.29.0" },
  });
});
