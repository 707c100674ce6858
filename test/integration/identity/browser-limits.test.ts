/** What the session of a browser may name on the server, also without users. The command line keeps its rights. */
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import type { SubmissionView } from "../../../contract/api/changes/views.ts";
import { readApiAccess } from "../../../runtime/api/api-access.ts";
import { authSchema } from "../../../runtime/api/auth-settings.ts";
import { openTestApi } from "../../support/api-server.ts";
import { openApiWithUsers, send } from "../../support/identity/api-with-users.ts";
import { failureOf, mtuPath, startSite } from "../../support/pipeline-site.ts";

afterEach(() => vi.unstubAllEnvs());

const DEVICE = { name: "r1", address: "127.0.0.1:1", credentials: "env:LAB" };
const AUTH = { credentialRefs: ["env:*", "file:/lab/*", "command:/lab/login"] };

async function session(address: string, body: object) {
  const { cookie } = await send(address, "POST /v1/session", { body });
  return (endpoint: string, sent?: object) => send(address, endpoint, { headers: { cookie }, body: sent });
}

const codeOf = ({ url }: { url: string }) => ({ code: url.split("#code=")[1] });

async function withoutUsers(auth: object = AUTH) {
  const api = await openTestApi({ auth: authSchema.parse(auth) });
  return { api, browse: await session(api.address, codeOf((await api.post("/v1/session/codes")).body)) };
}

async function withUsers() {
  const api = await openApiWithUsers(AUTH);
  return { api, browse: await session(api.address, { token: api.tokens.admin }) };
}

const SERVERS = [
  ["without users", withoutUsers],
  ["with users", withUsers],
] as const;

test.for(SERVERS)("%s, every route refuses a reference that is not allowed", async ([, open]) => {
  const { api, browse } = await open();
  for (const credentials of ["command:/bin/true", "file:/lab/../login", "agent:noc", "env:TENURE_WORKER"]) {
    const jumping = { ...DEVICE, ssh: { jumpHosts: [{ address: "127.0.0.1:2", credentials }] } };
    const requests = [
      ...["devices", "probes", "fingerprints"].map((path) => [path, { ...DEVICE, credentials }]),
      ["devices", jumping],
      ["devices/r1/settings", { credentials }],
      ["inventory", { devices: [{ ...DEVICE, credentials }] }],
      ["edits", { nextCredentials: credentials }],
    ];
    for (const [path, body] of requests) expect.soft((await browse(`POST /v1/${path}`, body)).status, path).toBe(403);
  }
  const byDefault = { ...DEVICE, ssh: { jumpHosts: [{ address: "noc@127.0.0.1:2" }] } };
  expect((await browse("POST /v1/devices", byDefault)).body.remedy).toContain("auth.credentialRefs");
  expect((await browse("POST /v1/backups", { folder: join(api.folder, "copy") })).status).toBe(403);
  const variables = { key: { secretRef: "command:/bin/true" } };
  expect((await browse("POST /v1/devices", { ...DEVICE, variables })).body.remedy).toContain("auth.secretRefs");
  expect(api.temporal.started).toEqual([]);
  expect((await browse("POST /v1/devices", { ...DEVICE, credentials: "file:/lab/login" })).status).toBe(202);
  expect((await api.post("/v1/devices", { ...DEVICE, credentials: "command:/bin/true" })).status).toBe(202);
});

test.for(SERVERS)("%s, a typed password is refused, and is in no reply, log or workflow", async ([, open]) => {
  const { api, browse } = await open();
  const typed = [
    ...["", "env:", "file:", "command:/", "agent:noc:"].map((kind) => ({ credentials: `${kind}Tr0ub4dor` })),
    { address: "admin:Tr0ub4dor@127.0.0.1" },
    { labels: { password: "Tr0ub4dor" } },
  ];
  const replies = [];
  for (const fields of typed) replies.push(await browse("POST /v1/fingerprints", { ...DEVICE, ...fields }));
  expect(replies.map(({ status }) => status)).toEqual([400, 403, 403, 403, 403, 400, 403]);
  const audit = (await api.get("/v1/audit")).text;
  expect(audit).toContain("look like a password");
  expect(JSON.stringify([replies, audit, api.log])).not.toContain("Tr0ub4dor");
  expect(api.temporal.started).toEqual([]);
});

test("the form is offered only allowed references", async () => {
  vi.stubEnv("LAB_USERNAME", "noc");
  vi.stubEnv("OTHER_USERNAME", "noc");
  const { browse } = await withoutUsers({ credentialRefs: ["env:LAB*", "command:/lab/login"] });
  const { body } = await browse("GET /v1/device-options");
  expect(body).toMatchObject({ credentials: ["command:/lab/login", "env:LAB"], credentialPatterns: ["env:LAB*"] });
  expect(body.providers).toContainEqual({ name: "cli", profiles: expect.arrayContaining(["cli-generic"]) });
});

test("a sign-in link cannot use the routes that compile files later", async () => {
  const { api, browse } = await withoutUsers();
  for (const path of ["/v1/procedures", "/v1/pulls", "/v1/ci/plan", "/v1/ci/apply"])
    expect([(await browse(`POST ${path}`, {})).status, (await api.post(path, {})).status]).toEqual([403, 400]);
});

test("a sign-in link neither sends recorded credentials elsewhere, nor runs the program of a secretRef", async () => {
  vi.stubEnv("SNMP_KEY", "long-enough");
  const site = await startSite({ config: { auth: { secretRefs: ["env:SNMP_*"] } } });
  onTestFinished(() => site.stop());
  await site.imported(["r1"]);
  const { address } = (await readApiAccess(site.folder))!;
  const browse = await session(address, codeOf(await site.api.post("/session/codes")));

  const other = await site.start("other");
  const moved = { address: `127.0.0.1:${other.port}`, hostKey: { kind: "accept-new" } };
  expect((await browse("POST /v1/devices/r1/settings", moved)).status).toBe(403);
  expect((await browse("POST /v1/probes", { name: "r1", ...moved })).status).toBe(403);
  const loaded = await browse("POST /v1/inventory", { devices: [{ name: "r1", ...moved }] });
  expect(loaded.body.rows).toMatchObject([{ action: "failed", error: { code: "forbidden" } }]);
  expect(other.rpcs()).toEqual([]);

  const program = join(site.folder, "print-secret");
  writeFileSync(program, '#!/bin/sh\n: > "$0.ran"\necho long-enough\n', { mode: 0o700 });
  const path = "/system/management/shared-secret";
  const service = (secretRef: string) =>
    [
      { kind: "definition", name: "key", version: "1", rules: [{ path, value: { secretRef } }] },
      { kind: "service", name: "key", definition: "key", targets: ["r1"] },
    ].map((document) => ({ name: `${document.kind}.json`, text: JSON.stringify(document) }));
  const put = async (secretRef: string) =>
    site.submitted((await browse("POST /v1/services", { files: service(secretRef), mode: "plan" })).body);
  expect(JSON.stringify(failureOf(await put(`command:${program}`)))).toContain("auth.secretRefs");
  const edit = {
    kind: "set",
    path: "/system/management",
    value: JSON.stringify({ "shared-secret": { secretRef: `command:${program}` } }),
  };
  const edited = await site.submitted((await browse("POST /v1/edits", { devices: ["r1"], edit, mode: "plan" })).body);
  expect(JSON.stringify(failureOf(edited))).toContain("auth.secretRefs");
  expect(existsSync(`${program}.ran`)).toBe(false);
  expect(await put("env:SNMP_KEY")).toMatchObject({ kind: "planned" });

  // A later plan of the link's change computes its reference again.
  const setSource = (source: string) => browse("POST /v1/devices/r1/metadata", { variables: { source } });
  await setSource("env:SNMP_KEY");
  const { plan } = (await put("${vars.source}")).plan;
  await setSource(`command:${program}`);
  const refreshed = await site.submitted(await site.api.post(`/plans/${plan}/refresh`, {}));
  expect(existsSync(`${program}.ran`)).toBe(false);
  expect(JSON.stringify(failureOf(refreshed))).toContain("auth.secretRefs");

  // So does a refresh, with the local token, of the service that the link has stored.
  await setSource("env:SNMP_KEY");
  await site.apply((await put("${vars.source}")).plan);
  await setSource(`command:${program}`);
  const stored = await site.submitted(await site.api.post("/service-refreshes", { services: ["key"], mode: "plan" }));
  expect(existsSync(`${program}.ran`)).toBe(false);
  expect(JSON.stringify(failureOf(stored))).toContain("auth.secretRefs");

  await site.planOf(await site.api.post("/services", { files: service(`command:${program}`), mode: "plan" }));
  expect(existsSync(`${program}.ran`)).toBe(true);
});

test("a template that a sign-in link has stored runs no program, whoever uses it", async () => {
  const site = await startSite();
  onTestFinished(() => site.stop());
  await site.imported(["r1"]);
  const { address } = (await readApiAccess(site.folder))!;
  const browse = await session(address, codeOf(await site.api.post("/session/codes")));
  const program = join(site.folder, "print-secret");
  writeFileSync(program, '#!/bin/sh\n: > "$0.ran"\necho long-enough\n', { mode: 0o700 });
  const yaml = (...documents: object[]) => documents.map((each) => JSON.stringify(each)).join("\n---\n");
  const rules = [{ path: "/system/management/shared-secret", value: { secretRef: `command:${program}` } }];
  const template = { kind: "definition", name: "key", version: "1", rules };
  const harmless = { ...template, version: "2", rules: [{ path: mtuPath(), value: 9000 }] };
  const service = { kind: "service", name: "key", definition: "key", targets: ["r1"] };
  const outer = { kind: "definition", name: "outer", version: "1", definitions: [{ definition: "key" }] };
  const expectRefused = (view: SubmissionView) => expect(JSON.stringify(failureOf(view))).toContain("auth.secretRefs");

  const files = [{ name: "key.yaml", text: yaml(template) }];
  await site.apply(await site.planOf((await browse("POST /v1/services", { files, mode: "plan" })).body));
  expectRefused(await site.submit(yaml(service)));
  expectRefused(await site.submit(yaml(outer, { ...service, definition: "outer" })));
  await site.apply(await site.put(yaml(harmless, service)));
  expectRefused(await site.submitted(await site.api.post("/definitions/key/upgrade", { to: "1", mode: "plan" })));
  expect(existsSync(`${program}.ran`)).toBe(false);

  await site.put(yaml({ ...template, version: "3" }, service));
  expect(existsSync(`${program}.ran`)).toBe(true);
});
