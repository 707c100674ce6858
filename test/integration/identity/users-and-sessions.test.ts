import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { secretKeepers } from "../../../server/intent/services/service-secrets.ts";
import { remoteOrigins } from "../../../client/remote/server-access.ts";
import { openTestApi } from "../../support/api-server.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { openApiWithUsers, send } from "../../support/identity/api-with-users.ts";
import { runInProcess } from "../../support/run-cli.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

const skipMinutes = (minutes: number) => vi.setSystemTime(Date.now() + minutes * 60_000);

test("a token is stored only as a hash; it and the tokens made with it expire and are revoked together", async () => {
  const api = await openApiWithUsers();
  const parent = JSON.parse((await api.remote("operator", "token", "create", "--expires", "1h", "--json")).out);
  const child = (await api.send("POST /v1/tokens", { token: parent.token })).body;
  const { cookie } = await api.send("POST /v1/session", { body: { token: child.token } });
  expect(child).toMatchObject({ expires: parent.expires, endsWith: parent.id });
  expect((await api.remote("operator", "token", "revoke", parent.token)).code).toBe(1);
  const { access } = api.store.paths;
  for (const name of readdirSync(access)) expect(readFileSync(join(access, name), "utf8")).not.toContain(parent.token);

  skipMinutes(61);
  expect((await api.send("GET /v1/plans", { token: parent.token })).body.code).toBe("token-expired");
  vi.useRealTimers();
  expect((await api.as("viewer", `DELETE /v1/tokens/${parent.id}`)).status).toBe(404);
  expect((await api.as("viewer", "POST /v1/tokens", { user: "admin1" })).status).toBe(403);
  expect((await api.send("GET /v1/plans", { headers: { cookie } })).status).toBe(200);
  expect((await api.remote("operator", "token", "revoke", parent.id)).err).toContain(`Also revoked ${child.id}`);
  for (const options of [{ token: child.token }, { headers: { cookie } }])
    expect((await api.send("GET /v1/plans", options)).body.code).toBe("token-revoked");
  expect((await api.remote("viewer", "audit", "--actor", "operator1", "--limit", "1")).out).toContain(
    `${child.id} is revoked`,
  );
});

test("role changes apply at once, and a removed user's tokens do not come back with the name", async () => {
  const api = await openApiWithUsers();
  await api.remote("admin", "user", "set", "viewer1", "--role", "approver,operator");
  expect((await api.remote("viewer", "whoami")).out).toBe("viewer1: viewer, operator, approver\n");
  expect((await api.as("admin", "POST /v1/users", { name: "Viewer1", roles: ["viewer"] })).body.code).toBe(
    "name-taken",
  );
  expect((await api.as("admin", "POST /v1/users", { name: "(local)", roles: ["viewer"] })).status).toBe(400);
  for (const name of ["viewer1", "operator1", "approver1"]) await api.remote("admin", "user", "remove", name);
  expect((await api.as("admin", "DELETE /v1/users/admin1")).body.code).toBe("last-user");
  expect((await api.remote("admin", "user", "add", "viewer1", "--role", "admin")).code).toBe(0);
  expect((await api.as("viewer", "GET /v1/plans")).body.code).toBe("token-revoked");
});

test("without users, a sign-in link works once and in time; the first user makes its session read-only", async () => {
  const api = await openTestApi();
  const newCode = async () => (await api.cli("console")).out.trim().replace(`${api.address}/console/#code=`, "");
  const signIn = (code: string) => send(api.address, "POST /v1/session", { body: { code } });
  const [code, late] = [await newCode(), await newCode()];
  expect((await send(api.address, "GET /v1/session")).body).toEqual({ mode: "local", methods: ["code"] });
  const { cookie, headers, body } = await signIn(code);
  expect(body.user).toEqual({ name: "tester", roles: ["viewer", "operator", "approver", "admin"] });
  expect(headers["set-cookie"]).toMatch(/HttpOnly; SameSite=Strict/);
  expect((await signIn(code)).body.code).toBe("bad-code");
  skipMinutes(16);
  expect((await signIn(late)).body.code).toBe("bad-code");

  const browse = (endpoint: string) => send(api.address, endpoint, { headers: { cookie } });
  expect((await browse("POST /v1/session/codes")).status).toBe(403);
  await api.cli("user", "add", "admin1", "--role", "admin");
  expect((await browse("GET /v1/session")).body.user).toEqual({ name: "(local)", roles: ["viewer"] });
  await browse("DELETE /v1/session");
  expect((await browse("GET /v1/plans")).status).toBe(401);
});

test("sign-in checks the host and the origin, also behind a TLS proxy", async () => {
  const api = await openApiWithUsers({ publicUrl: "https://tenure.example" });
  const signIn = (headers: Record<string, string>) =>
    api.send("POST /v1/session", { headers, body: { token: api.tokens.viewer } });
  expect((await signIn({ host: "other.example", origin: "http://other.example" })).body.code).toBe("bad-host");
  for (const headers of [{ origin: "null" }, { origin: "http://127.0.0.1:1" }, { "sec-fetch-site": "same-site" }])
    expect((await signIn(headers)).body.code).toBe("cross-site");
  expect((await signIn({ origin: api.address })).status).toBe(200);
  expect((await signIn({ host: "tenure.example", origin: "https://tenure.example" })).headers["set-cookie"]).toContain(
    "Secure",
  );
});

test("next credentials need the rights of a device's settings", async () => {
  const api = await openApiWithUsers({ credentialRefs: ["env:*"] });
  const codeOf = async (caller: string, body: object) => (await api.as(caller, "POST /v1/edits", body)).body.code;
  expect(await codeOf("operator", { nextCredentials: "env:NEW" })).toBe("forbidden");
  expect(await codeOf("operator", { options: { nextCredentials: "env:NEW" } })).toBe("forbidden");
  expect(await codeOf("admin", { nextCredentials: "file:/lab/new.json" })).toBe("forbidden");
  expect(await codeOf("admin", { nextCredentials: "env:NEW" })).toBe("bad-request");
});

test("only admins bypass approval, and only allowed references and directories reach the server", async () => {
  const backupDirectory = testFolder();
  const api = await openApiWithUsers({ credentialRefs: ["env:*", "file:/lab/*"], backupDirectory });
  for (const path of ["imports", "services", "edits", "rollbacks"]) {
    expect((await api.as("operator", `POST /v1/${path}`, { mode: "record" })).body.code).toBe("forbidden");
    expect((await api.as("admin", `POST /v1/${path}`, { mode: "record" })).body.code).toBe("bad-request");
  }
  const add = async (caller: string, settings: object) =>
    (
      await api.as(caller, "POST /v1/devices", {
        name: "r1",
        address: "r1.example",
        credentials: "env:LAB",
        ...settings,
      })
    ).status;
  for (const credentials of ["command:/lab/login", "file:/lab/../login", "file:/lab/a/b", "env:TENURE_WORKER"]) {
    expect(await add("admin", { credentials })).toBe(403);
    expect(await add("admin", { ssh: { jumpHosts: [{ address: "jump.example", credentials }] } })).toBe(403);
  }
  expect(api.temporal.started).toEqual([]);
  expect(await add("admin", { credentials: "file:/lab/login" })).toBe(202);
  expect(await add("local", { credentials: "command:/lab/login" })).toBe(202);
  for (const folder of [`${backupDirectory}-other`, `${backupDirectory}/..`])
    expect((await api.as("admin", "POST /v1/backups", { folder })).status).toBe(403);
  expect((await api.remote("admin", "backup", join(backupDirectory, "today"))).code).toBe(0);
});

test("with users, a secretRef is read only if the settings allow it", async () => {
  vi.stubEnv("SNMP_RO", "allowed").stubEnv("OTHER", "private");
  const resolve = (reference: string, hasUsers: boolean) =>
    secretKeepers({ access: { hasUsers: () => hasUsers, secretRefs: ["env:SNMP_*"] } } as never)("r1").resolve(
      reference,
    );
  expect(await resolve("env:SNMP_RO", true)).toEqual({ text: "allowed" });
  expect(await resolve("env:OTHER", true)).toEqual({ problem: expect.stringContaining("auth.secretRefs") });
  expect(await resolve("env:OTHER", false)).toEqual({ text: "private" });
});

test("login saves a token for one server, and a remote command never falls back to the data directory", async () => {
  const api = await openApiWithUsers();
  const environment = { HOME: testFolder(), TENURE_URL: `${api.address}/`, TENURE_HOME: api.folder };
  const run = (line: string, more = {}) => runInProcess(line.split(" "), { ...environment, ...more });
  expect((await run("login", { TENURE_TOKEN: "wrong" })).code).toBe(1);
  expect((await run("login", { TENURE_TOKEN: `${api.tokens.viewer}\r\n` })).code).toBe(0);
  expect((await run("whoami")).out).toBe("viewer1: viewer\n");
  expect((await run("whoami", { TENURE_URL: "" })).out).toBe("(local): viewer, admin\n");
  const saved = join(environment.HOME, ".config/tenure/tokens");
  expect(readdirSync(saved).map((name) => statSync(join(saved, name)).mode & 0o777)).toEqual([0o600]);
  await run("logout");
  expect((await run("status --json")).err).toContain("unauthorized");
  for (const line of ["graph rebuild", "journal verify", "restore x"])
    expect((await run(line)).err).toContain("on the server");
  await api.close();
  expect((await run(`backup ${environment.HOME}/copy`)).err).toContain(`cannot reach ${api.address}`);
});

test.each([
  "tenure.example:8443",
  "http://tenure.example",
  "https://user:password@tenure.example",
  "https://tenure.example/x",
])("TENURE_URL=%s is refused", (url) => expect(() => remoteOrigins({ TENURE_URL: url })).toThrow("TENURE_URL"));

test("on the server, a saved token that no longer works points to logout", async () => {
  const api = await openApiWithUsers();
  const environment = { HOME: testFolder(), TENURE_HOME: api.folder };
  await runInProcess(["login"], { ...environment, TENURE_TOKEN: api.tokens.viewer });
  await api.as("admin", "DELETE /v1/users/viewer1");
  expect((await runInProcess(["user", "list"], environment)).err).toContain("tenure logout");
  await runInProcess(["logout"], environment);
  expect((await runInProcess(["user", "list"], environment)).code).toBe(0);
});
