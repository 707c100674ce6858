/** The server serves the CLI of its own release, and any program that is not a CLI. */
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { serverAccess } from "../../client/remote/server-access.ts";
import { packageVersion } from "../../runtime/package-version.ts";
import { type Site, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";

let site: Site;
let address: string;
let token: string;
beforeAll(async () => {
  site = await startSite({ config: { api: { earlierCli: "0.4.0" } } });
  await site.imported(["r1"]);
  const access = await serverAccess({ dataFolder: site.folder, environment: {} });
  [address, token] = [access.addresses[0], access.token];
});
afterAll(() => site.stop());

/** `node:http` adds neither `User-Agent` nor `Accept`. */
async function post(path, body, more = {}) {
  const headers = { "content-type": "application/json", authorization: `Bearer ${token}`, "x-tenure-actor": "script" };
  const { promise, resolve, reject } = Promise.withResolvers();
  request(new URL(path, address), { method: "POST", headers: { ...headers, ...more } }, resolve)
    .on("error", reject)
    .end(JSON.stringify(body));
  const reply = await promise;
  return { status: reply.statusCode, body: await json(reply) };
}

const edit = (value) => ({ mode: "plan", devices: ["r1"], edit: { kind: "set", path: mtuPath("eth0"), value } });

test("a script without a version gets the same plan as the CLI", async () => {
  await site.submit(mtuService({ name: "jumbo", definition: "jumbo", mtu: 9000, targets: ["r1"] }), { mode: "record" });
  const headers = [];
  for (const agent of [{}, { "user-agent": `tenure/${packageVersion()}` }]) {
    const { digest } = await site.planOf((await post("/v1/edits", edit("1400"), agent)).body);
    headers.push(await site.api.get(`/documents/${digest}`));
  }
  expect(headers[0].affected).toMatchObject([{ service: "jumbo", fileEdits: { edits: [{ value: "1400" }] } }]);
  expect(headers[0].affected).toEqual(headers[1].affected);
  expect(headers[0].sections).toEqual(headers[1].sections);
});

test.each(["0.9.0", "0.30.0"])("the CLI of %s is refused, and told where to get the right one", async (release) => {
  const headers = { "user-agent": `tenure/${release}` };
  const plans = await site.api.get("/plan-count");
  expect(await post("/v1/edits", edit("1300"), headers)).toEqual({
    status: 409,
    body: {
      code: "cli-outdated",
      message: expect.stringContaining(`this CLI is Tenure ${release}, and the server needs ${packageVersion()}`),
      remedy: expect.stringContaining(
        `${address}/cli/install.mjs && node install.mjs ~/tenure-cli-${packageVersion()} `,
      ),
    },
  });
  expect(await site.api.get("/plan-count")).toEqual(plans);
  expect((await fetch(`${address}/cli/install.mjs`, { headers })).status).toBe(200);
});
