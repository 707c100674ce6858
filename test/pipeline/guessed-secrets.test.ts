/** A secret that the guess misses reaches no viewer before somebody has checked the device. */
import { afterAll, expect, test } from "vitest";
import { routes } from "../../contract/api/routes.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { gainLine, switchSite } from "../support/cli/switch-site.ts";
import { send } from "../support/identity/api-with-users.ts";

const { site, cli, added } = await switchSite();
afterAll(() => site.stop());

const MISSED = "door-code";

test("a viewer reads a device whose secrets are guessed only once an operator has accepted the guess", async () => {
  await added("known", "ntp server 192.0.2.1");
  // Its configuration does not have the name by which Tenure knows it.
  const firewall = await added("gate", `${MISSED} 4711`, "--profile cli-generic");
  await cli.ok("device rename gate fw1");
  gainLine(firewall.device.running, `${MISSED} 4712`);
  await cli.tenure("drift fw1");
  const accepted = await cli.plan("plan create --device fw1 --direction accept");
  await site.apply(accepted);
  gainLine(firewall.device.running, `${MISSED} 4713`);
  await cli.tenure("drift fw1");
  const open = await cli.plan("plan create --device fw1 --direction accept");

  const { address } = (await readApiAccess(site.folder))!;
  const tokens: Record<string, string> = {};
  for (const role of ["viewer", "operator"]) {
    await site.api.post("/users", { name: role, roles: [role] });
    tokens[role] = (await site.api.post("/tokens", { user: role })).token;
  }
  const as = (role: string, endpoint: string) => send(address, endpoint, { token: tokens[role] });

  const { revision } = (await as("viewer", "GET /v1/health")).body;
  const listed = Object.keys(routes)
    .filter((endpoint) => endpoint.startsWith("GET /v1/") && !/openapi|oidc|progress/u.test(endpoint))
    .flatMap((endpoint) => [accepted, open].map(({ plan }) => endpoint.replace(":plan", plan)))
    .map((endpoint) => endpoint.replace(":device", "fw1"))
    .filter((endpoint) => !endpoint.includes(":"));
  const endpoints = new Set([
    ...listed,
    `GET /v1/diff?from=0&to=${revision}`,
    "GET /v1/search?text=door",
    "GET /v1/change-report?since=2000-01-01T00:00:00Z",
  ]);
  const leaking: string[] = [];
  for (const endpoint of endpoints) {
    const text = JSON.stringify((await as("viewer", endpoint)).body);
    if (text.includes(MISSED)) leaking.push(`${endpoint}: ${text.slice(text.indexOf(MISSED) - 150).slice(0, 200)}`);
    for (const digest of text.match(/(?:sha256:)?\b[\da-f]{64}\b/gu) ?? [])
      endpoints.add(`GET /v1/documents/${digest}`);
  }
  expect(leaking).toEqual([]);

  const usable = ["devices", "devices/fw1", "devices/known/config", "diff?from=0&to=1", "compliance?detail=counts"];
  for (const path of usable) expect((await as("viewer", `GET /v1/${path}`)).status, path).toBe(200);

  const ACCEPT = "POST /v1/devices/fw1/accept-guessed-secrets";
  const READ = "GET /v1/devices/fw1/running/config";
  for (const endpoint of [READ, ACCEPT])
    expect(await as("viewer", endpoint)).toMatchObject({
      status: 403,
      body: { message: expect.stringContaining("a viewer cannot read fw1") },
    });
  for (const endpoint of [READ, ACCEPT]) expect((await as("operator", endpoint)).status).toBe(200);
  for (const endpoint of [READ, ACCEPT]) expect((await as("viewer", endpoint)).status).toBe(200);
});
