/** Rules that hold for every route. The routes come from the server; the expected callers are stated here. */
import { Validator } from "@seriousme/openapi-schema-validator";
import { type ScopedLab, openScopedLab, scopedService } from "../../support/identity/scoped-lab.ts";
import { expect, onTestFinished, test } from "vitest";
import { createApi } from "../../../api/create-api.ts";
import { BUILD_HEADER } from "../../../contract/api/protocol.ts";
import { THIS_BUILD } from "../../../runtime/build-id.ts";
import { routes as declared } from "../../../contract/api/routes.ts";
import { createLogger } from "../../../runtime/logging.ts";
import { importDevice, putMtuService, putPlan } from "../../support/api-lab.ts";
import { openApiWithUsers } from "../../support/identity/api-with-users.ts";

const CALLERS = ["nobody", "viewer", "operator", "approver", "admin", "local", "worker"];
const READERS = ["viewer", "operator", "approver", "admin", "local"];

/** The first match counts. */
const ALLOWED: readonly [RegExp, readonly string[]][] = [
  [/ \/(console.*|cli\/install.mjs|healthz|readyz|v1\/session|v1\/oidc\/.*)?$/, CALLERS],
  [/ \/v1\/sources\/:source\/webhook$/, CALLERS],
  [/ \/internal\//, ["local", "worker"]],
  [/ \/v1\/(users|policy|webhooks|backups|store|history\/prune|runs\/upkeep)/, ["admin", "local"]],
  [/^(POST|DELETE) \/v1\/(probes|inventory|devices(\/:device(\/name|\/settings)?)?)$/, ["admin", "local"]],
  [/ \/v1\/(inbox|plans\/:plan\/(approve|approval-signal|reject|lift))$/, ["approver", "admin"]],
  [/ \/v1\/plans\/:plan\/(apply|cancel|retry|continue|except)$/, ["operator", "approver", "admin"]],
  [/ \/v1\/(fingerprints|device-options)/, ["admin", "local"]],
  [/\/secret-export$/, ["admin", "local"]],
  [/\/accept-guessed-secrets$/, READERS],
  [/ \/v1\/check$/, ["operator", "admin", "local"]],
  [/ \/v1\/(pulls|devices\/:device\/trace$)/, ["operator", "admin"]],
  [/^GET | \/v1\/(tokens|session\/codes|discoveries)/, READERS],
  [/./, ["operator", "admin"]],
];

async function openRoutes() {
  const api = await openApiWithUsers();
  const logger = createLogger({ name: "api", write: () => undefined });
  const app = createApi({ ...api, logger, workerToken: api.tokens.worker });
  onTestFinished(() => app.close());
  const routes = app.declaredRoutes.map((route) => ({
    ...route,
    name: `${route.method} ${route.url}`,
    with: (value: string) => `${route.method} ${route.url.replace(/:\w+|\*/g, value)}`,
  }));
  expect(routes.length).toBeGreaterThan(80);
  return { api, app, routes };
}

test("every route admits exactly its roles", async () => {
  const { api, routes } = await openRoutes();
  for (const route of routes) {
    const admitted = [];
    for (const caller of CALLERS) {
      const { status, body } = await api.as(caller, route.with("x"));
      expect.soft(status, `${caller}: ${route.name}`).toBeLessThan(500);
      if (status !== 401 && status !== 403) admitted.push(caller);
      else expect(body.code).toBe(caller === "nobody" ? "unauthorized" : "forbidden");
    }
    expect.soft(admitted, route.name).toEqual(ALLOWED.find(([pattern]) => pattern.test(route.name))![1]);
  }
});

test("an agent with an admin's token can call no writing route but its own", async () => {
  const { api, app, routes } = await openRoutes();
  const headers = { authorization: `Bearer ${api.tokens.admin}`, "x-tenure-agent": "helper" };
  const admitted = [];
  for (const route of routes.filter(({ method }) => method !== "GET")) {
    const [method, url] = route.with("x").split(" ");
    if ((await app.inject({ method, url, headers })).statusCode !== 403) admitted.push(route.name);
  }
  expect(admitted.sort()).toEqual(["POST /v1/agent-plans", "POST /v1/discoveries", "POST /v1/state-snapshots"]);
});

type Request = readonly [path: string, body?: object];

const EDIT = { kind: "set", path: "/lab:system/hostname", value: "new" };
const AUDITED_PORT = `kind: compliance
name: audited
devices: "*"
path: /lab:ports/port[name='audited']/mtu
required: true
severity: warning
fix: { definition: mtu, parameters: { port: audited, mtu: 9000 } }
`;
const onDevice =
  (action: string, body?: object) =>
  (site: string): Request => [`/v1/devices/${site}1/${action}`, body];
const onPlan =
  (action: string, body?: object) =>
  (site: string): Request => [`/v1/plans/p-${site}aaaaa/${action}`, body];
const onService =
  (action: string, body?: object) =>
  (site: string): Request => [`/v1/services/${site}/${action}`, body];
const naming =
  (path: string, body?: object) =>
  (site: string): Request => [path, { devices: [`site=${site}`], ...body }];

/** For each route that admits a scoped role: a valid request about the device, plan or service of one site. */
const AT_SITE: Readonly<Record<string, (site: string, lab: ScopedLab) => Request>> = {
  "POST /v1/devices/:device/metadata": onDevice("metadata", { labels: { rack: "7" } }),
  "POST /v1/devices/:device/pause": onDevice("pause"),
  "POST /v1/devices/:device/resume": onDevice("resume"),
  "POST /v1/devices/:device/resolve": onDevice("resolve"),
  "POST /v1/devices/:device/save": onDevice("save"),
  "POST /v1/devices/:device/test": onDevice("test", { path: EDIT.path }),
  "POST /v1/devices/:device/restore": onDevice("restore", { version: 1, mode: "plan" }),
  "POST /v1/devices/:device/ports": onDevice("ports", {
    ports: [{ name: "eth0" }],
    changes: { enabled: false },
    mode: "plan",
  }),
  "POST /v1/imports": naming("/v1/imports", { mode: "preview", empty: "refuse" }),
  "POST /v1/drift-checks": naming("/v1/drift-checks"),
  "POST /v1/state-reads": naming("/v1/state-reads"),
  "POST /v1/state-snapshots": naming("/v1/state-snapshots"),
  "POST /v1/execs": naming("/v1/execs", { command: "show version" }),
  "POST /v1/drift-watches": (site) => naming("/v1/drift-watches", { name: site })(site),
  "DELETE /v1/drift-watches/:name": (site) => [`/v1/drift-watches/${site}`],
  "POST /v1/edits": naming("/v1/edits", { edit: EDIT, mode: "plan" }),
  "POST /v1/agent-plans": (site) => ["/v1/agent-plans", { change: { kind: "remove", service: site } }],
  "POST /v1/compliance/:rule/fix": (site) => [
    "/v1/compliance/audited/fix",
    { selector: `site=${site}`, running: false },
  ],
  "POST /v1/rollbacks": (site, { imported }) => naming("/v1/rollbacks", { to: imported, mode: "plan" })(site),
  "POST /v1/decommissions": naming("/v1/decommissions"),
  "POST /v1/plans": naming("/v1/plans", { direction: "enforce" }),
  "POST /v1/plans/:plan/continue": onPlan("continue"),
  "POST /v1/plans/:plan/refresh": onPlan("refresh"),
  "POST /v1/plans/:plan/revert": onPlan("revert"),
  "POST /v1/plans/:plan/approve": onPlan("approve", { digest: "0".repeat(64) }),
  "POST /v1/plans/:plan/approval-signal": onPlan("approval-signal", { digest: "0".repeat(64) }),
  "POST /v1/plans/:plan/reject": onPlan("reject", { comment: "no" }),
  "POST /v1/plans/:plan/lift": onPlan("lift"),
  "POST /v1/plans/:plan/except": onPlan("except", { reason: "outage" }),
  "POST /v1/plans/:plan/apply": onPlan("apply"),
  "POST /v1/plans/:plan/cancel": onPlan("cancel"),
  "POST /v1/plans/:plan/retry": onPlan("retry"),
  "POST /v1/services": (site) => [
    "/v1/services",
    { files: [{ name: "s.yaml", text: scopedService(site, `${site}1`, 2000) }], mode: "plan" },
  ],
  "POST /v1/services/:service/removal": onService("removal", { mode: "plan" }),
  "POST /v1/services/:service/pause": onService("pause"),
  "POST /v1/services/:service/resume": onService("resume"),
  "POST /v1/service-refreshes": (site) => [
    "/v1/service-refreshes",
    { services: [site], allTargets: true, mode: "plan" },
  ],
  "POST /v1/definitions/:definition/upgrade": (site) => [
    "/v1/definitions/mtu/upgrade",
    { to: "2", services: [site], mode: "plan" },
  ],
  "POST /v1/service-exports": (site) => ["/v1/service-exports", { services: [site] }],
};

/** They admit a scoped role and name no site here. The workflow of a procedure checks its scope: see procedure-approvals.test.ts. */
const SCOPED_ELSEWHERE = ["GET /v1/inbox", "POST /v1/procedures"];

test("a scoped role works on its own site, on no other, and on no route without a scope", async () => {
  const { routes } = await openRoutes();
  const lab = await openScopedLab();
  const { api } = lab;
  await lab.services.record(AUDITED_PORT);
  const scoped = routes.filter(({ scope }) => scope !== undefined).map(({ name }) => name);
  expect(scoped.sort()).toEqual([...Object.keys(AT_SITE), ...SCOPED_ELSEWHERE].sort());
  for (const role of ["operator", "approver"]) {
    const caller = `ams-${role}`;
    for (const route of routes) {
      const what = `${caller}: ${route.name}`;
      const allowed = ALLOWED.find(([pattern]) => pattern.test(route.name))![1];
      const request = AT_SITE[route.name];
      if (request === undefined) {
        const { status } = await api.as(caller, route.with("x"));
        const isAdmitted = allowed.includes(SCOPED_ELSEWHERE.includes(route.name) ? role : "viewer");
        expect.soft(status !== 403 && status !== 401, what).toBe(isAdmitted);
        continue;
      }
      const attempt = (who: string, site: string) => {
        const [path, body] = request(site, lab);
        return lab.attempt(who, `${route.method} ${path}`, body);
      };
      const [inside, outside] = [await attempt(caller, "ams"), await attempt(caller, "fra")];
      if (!allowed.includes(role)) {
        expect.soft([inside.status, outside.status], what).toEqual([403, 403]);
        continue;
      }
      // No workflow runs here, so a decision that passes authorization ends in a conflict.
      // No device was read either, so there is no version to restore and no port to edit. None has a CLI.
      const admitted = /\/(?:restore|ports|execs)$/u.test(route.name) ? [400] : [200, 202, 409];
      expect.soft(admitted, `${what} ${inside.message}`).toContain(inside.status);
      expect.soft(outside.status, what).toBe(403);
      expect.soft(outside.message, what).toMatch(new RegExp(`has ${role} on site=ams, .*(fra1|site=fra)`));
      expect.soft(outside.effects, what).toEqual([]);
      // The result of an earlier request's run can be recorded at any time.
      const entries = (await api.as("viewer", `GET /v1/audit?actor=${caller}`)).body;
      const entry = entries.find(({ run }) => run === undefined);
      expect.soft(entry, what).toMatchObject({ result: "refused", code: "forbidden", detail: outside.message });
    }
  }
});

test("the reports of changes leave out no site for a scoped role", async () => {
  const { api } = await openScopedLab();
  const { changes } = (await api.as("ams-operator", "GET /v1/changes")).body;
  expect(changes.map(({ id }) => id)).toEqual(expect.arrayContaining(["p-amsaaaaa", "p-fraaaaaa"]));
  const { gaps } = (await api.as("ams-operator", "GET /v1/change-report?since=-1h")).body;
  expect(gaps).toMatchObject([{ code: "not-read", message: expect.stringMatching(/ams1.*fra1/u) }]);
});

test("every guarded route refuses a revoked token, and a session cookie sent from another site", async () => {
  const { api, routes } = await openRoutes();
  const { cookie } = await api.send("POST /v1/session", { body: { token: api.tokens.admin } });
  const { id, token } = (await api.as("admin", "POST /v1/tokens")).body;
  await api.as("admin", `DELETE /v1/tokens/${id}`);
  for (const route of routes.filter(({ role }) => role !== "public")) {
    expect(await api.send(route.with("x"), { token })).toMatchObject({ status: 401, body: { code: "token-revoked" } });
    const headers = { cookie, origin: "https://other.example" };
    expect(await api.send(route.with("x"), { headers })).toMatchObject({ status: 403, body: { code: "cross-site" } });
  }
});

test("malformed and oversized requests get a 4xx with a code", async () => {
  const { api, app, routes } = await openRoutes();
  const expectRefused = (what: string, { status, body }: { status: number; body: { code?: string } }) =>
    expect.soft(`${status} ${body.code}`, what).toMatch(/^4\d\d (?!undefined)[A-Za-z-]+$/);
  for (const route of routes.filter(({ url }) => url.includes("/v1/"))) {
    const caller = route.role === "worker" ? "worker" : "admin";
    for (const value of route.url.includes(":") ? ["%ff", "%00", "x".repeat(600)] : [])
      expectRefused(`${route.name} ${value.slice(0, 5)}`, await api.as(caller, route.with(value)));
    if (route.body === undefined) continue;
    for (const body of ['{"a":', "[1]", '{"__proto__":{}}', `${"[".repeat(20_000)}${"]".repeat(20_000)}`])
      expectRefused(`${route.name} ${body.slice(0, 9)}`, await api.as(caller, route.with("x"), body));
    const [method, url] = route.with("x").split(" ");
    const headers = {
      authorization: `Bearer ${api.tokens[caller]}`,
      "content-type": "application/json",
      "content-length": "999999999",
      [BUILD_HEADER]: THIS_BUILD.build,
    };
    const oversized = await app.inject({ method: method as "POST", url, headers, payload: "{}" });
    expect(oversized.headers).toHaveProperty("x-tenure-version");
    expect.soft([oversized.statusCode, oversized.json().code], route.name).toEqual([413, "bad-request"]);
  }
  expectRefused("long header", await api.send("GET /v1/status", { token: "x".repeat(20_000) }));
});

test("no value of a path, query or body field causes a 5xx", async () => {
  const { api } = await openRoutes();
  const device = { id: "d-aaaaaaaa", name: "r1" };
  const moduleSet = await importDevice(api.store, device);
  await putMtuService(api.store, device.id);
  await putPlan(api.store, { id: "p-aaaaaaaa", device, moduleSet, state: "waiting" });
  const known: Record<string, string> = { device: "r1", plan: "p-aaaaaaaa" };
  const { paths, components } = (await api.as("viewer", "GET /v1/openapi.json")).body;
  const attempt = async (endpoint: string, body?: object) =>
    expect
      .soft((await api.as("admin", endpoint, body)).status, `${endpoint} ${JSON.stringify(body)}`)
      .toBeLessThan(500);
  for (const template of Object.keys(paths)) {
    const { get, post } = paths[template];
    const fill = (text: string) => text.replace(/\{(\w+)\}/g, (_, name) => known[name] ?? "x");
    const path = fill(template);
    for (const { name, in: place } of get?.parameters ?? []) {
      for (const value of ["-1", "9007199254740991", "constructor", "%2F%00%5B"])
        await attempt(
          `GET ${place === "path" ? fill(template.replace(`{${name}}`, value)) : `${path}?${name}=${value}`}`,
        );
    }
    for (const name of Object.keys(components.schemas[post?.operationId]?.properties ?? {}))
      for (const value of ["\ud800", "\0"]) await attempt(`POST ${path}`, { [name]: value });
  }
});

test("the OpenAPI document is valid and describes every public route by its schemas", async () => {
  const { api, routes } = await openRoutes();
  const document = (await api.as("viewer", "GET /v1/openapi.json")).body;
  expect(await new Validator().validate(document)).toEqual({ valid: true });
  const ids = Object.values<object>(document.paths).flatMap((path) =>
    Object.values(path).map((each) => each.operationId),
  );
  expect(new Set(ids).size).toBe(routes.filter(({ url }) => url.startsWith("/v1/")).length);
  expect(document.paths["/v1/plans/{plan}/approve"].post.security).toEqual([{ token: ["approver"] }]);
  expect(document.components.schemas.postPlansByPlanApprove).toMatchObject({
    required: ["digest"],
    additionalProperties: false,
  });
  expect(document.paths["/v1/diff"].get.parameters).toContainEqual(
    expect.objectContaining({ name: "from", required: true }),
  );
});

test("every declared route has a handler", async () => {
  const { routes } = await openRoutes();
  expect(routes.map(({ name }) => name).sort()).toEqual(Object.keys(declared).sort());
});

test("a route without a role cannot be added", async () => {
  const { app } = await openRoutes();
  expect(() => app.get("/v1/new", () => "")).toThrow("has no role");
});
