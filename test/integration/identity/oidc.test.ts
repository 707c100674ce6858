import { afterEach, expect, test, vi } from "vitest";
import { openApiWithUsers } from "../../support/identity/api-with-users.ts";
import { authorize, startProvider } from "../../support/identity/oidc-provider.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

async function openLab(settings: object = { clientSecret: "env:TEST_OIDC_SECRET" }) {
  const secret = "only: on+loopback";
  vi.stubEnv("TEST_OIDC_SECRET", secret);
  const { issuer, accounts, register } = await startProvider();
  const api = await openApiWithUsers({
    oidc: { issuer, clientId: "tenure", roles: { approver: ["leads"], operator: ["netops"] }, ...settings },
  });
  expect((await api.send("GET /v1/oidc/login")).body.code).toBe("oidc-unavailable");
  register({
    client_id: "tenure",
    redirect_uris: [`${api.address}/v1/oidc/callback`],
    ...("clientSecret" in settings ? { client_secret: secret } : { token_endpoint_auth_method: "none" }),
  });
  accounts.first = { preferred_username: "engineer1", groups: ["leads", "staff"] };
  const begin = async (subject: string, query = "") => {
    const { cookie, headers } = await api.send(`GET /v1/oidc/login${query}`);
    return { cookie, callback: await authorize(String(headers.location), subject) };
  };
  const finish = ({ cookie, callback }: { cookie: string; callback: string }) =>
    api.send(`GET ${callback}`, { headers: { cookie, "sec-fetch-site": "cross-site" } });
  return {
    api,
    accounts,
    begin,
    finish,
    signIn: async (subject: string, query?: string) => finish(await begin(subject, query)),
    userOf: async ({ cookie }: { cookie: string }) =>
      (await api.send("GET /v1/session", { headers: { cookie } })).body.user,
  };
}

test("roles follow the provider's groups at each sign-in, and an account keeps its first name", async () => {
  const { api, accounts, signIn, userOf } = await openLab();
  const session = await signIn("first");
  expect(session).toMatchObject({ status: 302, headers: { location: "/console/" } });
  expect(await userOf(session)).toEqual({ name: "engineer1", roles: ["viewer", "approver"] });

  accounts.first = { preferred_username: "renamed", groups: "netops" };
  expect((await signIn("first", "?page=/plans")).headers.location).toBe("/console/plans");
  expect(await userOf(session)).toEqual({ name: "engineer1", roles: ["viewer", "operator"] });

  accounts.first = { preferred_username: "engineer1" };
  expect((await signIn("first")).status).toBe(403);
  expect((await userOf(session)).roles).toEqual([]);

  accounts.second = { preferred_username: "Admin1", groups: ["leads"] };
  expect((await signIn("second")).body.code).toBe("name-taken");
  expect((await api.as("viewer", "GET /v1/audit?action=session")).body).toMatchObject([
    { code: "name-taken" },
    { code: "forbidden" },
    { actor: "engineer1", result: "ok" },
    { actor: "engineer1", result: "ok" },
  ]);
});

test("a callback works once, and only in the browser that began the sign-in", async () => {
  const { begin, finish } = await openLab();
  const [own, other] = [await begin("first"), await begin("first")];
  for (const cookie of ["", other.cookie]) expect((await finish({ ...own, cookie })).body.code).toBe("oidc-failed");
  expect((await finish(own)).status).toBe(302);
  expect((await finish(own)).body.code).toBe("oidc-failed");
});

test("a public client with a nested groups claim gets a CLI token that cannot be extended", async () => {
  const { api, accounts, signIn } = await openLab({ groupsClaim: "realm_access.roles" });
  accounts.first = { preferred_username: "engineer1", realm_access: { roles: ["netops"] } };
  api.tokens.engineer = (await signIn("first", "?for=cli")).body.trim().split("\n").at(-1);
  expect((await api.remote("engineer", "whoami")).out).toBe("engineer1: viewer, operator\n");
  expect((await api.as("engineer", "POST /v1/tokens")).body.code).toBe("oidc-user");
  vi.setSystemTime(Date.now() + 13 * 3_600_000);
  expect((await api.as("engineer", "GET /v1/plans")).body.code).toBe("token-expired");
});
