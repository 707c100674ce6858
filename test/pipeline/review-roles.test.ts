import { expect, onTestFinished, test, vi } from "vitest";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { openForge } from "../../server/base/forges/open-forge.ts";
import { expiredRoles } from "../../server/base/identity/oidc-user.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { send } from "../support/identity/api-with-users.ts";
import { authorize, startProvider } from "../support/identity/oidc-provider.ts";
import { startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

test("roles of unknown age have expired, and those of a local user never do", () => {
  expect(expiredRoles({ name: "bob", roles: [], account: "a" }, 1000, 0)).toContain("not recorded");
  expect(expiredRoles({ name: "bob", roles: [] }, 1000, 5000)).toBeUndefined();
});

test("case 313: a review counts only after a recent sign-in", async () => {
  const { issuer, accounts, register } = await startProvider();
  const forge = await startMockForge("gitlab");
  const auth = { oidc: { issuer, clientId: "tenure", roles: { approver: ["leads"] }, rolesLifetime: "1h" } };
  const site = await startSite({
    config: { auth, repositories: [{ ...forge.settings, name: "net", directories: ["net"] }] },
  });
  site.atEnd(() => forge.close());
  onTestFinished(() => site.stop());
  const { address } = (await readApiAccess(site.folder))!;
  register({ client_id: "tenure", redirect_uris: [`${address}/v1/oidc/callback`], token_endpoint_auth_method: "none" });
  accounts.bob = { preferred_username: "bob", groups: ["leads"] };
  const signIn = async () => {
    const { cookie, headers } = await send(address, "GET /v1/oidc/login");
    await send(address, `GET ${await authorize(String(headers.location), "bob")}`, { headers: { cookie } });
  };
  const earlier = new Date(Date.now() - 2 * 3_600_000);
  vi.useFakeTimers({ toFake: ["Date"], now: earlier });
  await signIn().finally(() => vi.useRealTimers());
  expect((await runInProcess(["user", "list"], { TENURE_HOME: site.folder })).out).toContain(earlier.toISOString());

  await site.api.post("/users", { name: "ci", roles: ["operator"] });
  const { token } = await site.api.post<{ token: string }>("/tokens", { user: "ci" });
  const ancestors = [await openForge(forge.settings).branchHead("main")];
  const text = 'kind: definition\nname: d\nversion: "1"\nrules: [{ path: /m:a, value: 1 }]';
  const job = async (verb: string, id: string, more = {}) => {
    const content = { files: [{ name: "net/a.yaml", text }], options: {} };
    const body = { repository: "net", directory: "net", checkout: { id, ancestors }, content, ...more };
    const started = await send(address, `POST /v1/ci/${verb}`, { token, body });
    return (await send(address, `GET /v1/ci/jobs/${started.body.job}?wait=25`, { token })).body;
  };
  const head = await forge.push({ by: "alice", branch: "change", files: {} });
  const pullRequest = await forge.openPullRequest("alice", "change", "main");
  await job("plan", head, { pullRequest });
  await forge.review("bob", pullRequest, "approve");
  const merged = await forge.merge("alice", pullRequest);

  const expired = await job("apply", merged);
  expect(expired.notes).toEqual([expect.stringMatching(/bob does not count: .* have expired .* Sign in/u)]);
  expect((await site.plan(expired.plan)).state).toBe("waiting");
  await signIn();
  expect((await site.waitForPlan((await job("apply", merged)).plan)).state).toBe("applied");
});
