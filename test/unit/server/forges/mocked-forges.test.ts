import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Forge } from "../../../../server/base/forges/forge.ts";
import { githubApiUrl } from "../../../../server/base/forges/github.ts";
import { openForge } from "../../../../server/base/forges/open-forge.ts";
import { repositoriesSchema, userOf } from "../../../../server/base/forges/settings.ts";
import { forgeContract } from "../../../support/forge/forge-contract.ts";
import { type MockForge, startMockForge } from "../../../support/forge/mock-forge.ts";

describe.each(["github", "gitlab"] as const)("%s", (kind) => {
  let lab: MockForge;
  beforeAll(async () => {
    lab = await startMockForge(kind);
  });
  afterAll(() => lab.close());
  forgeContract(() => lab);
});

/** Pull request 1 has three commits and bob's approval. */
async function approved(kind: "github" | "gitlab"): Promise<{ lab: MockForge; forge: Forge }> {
  const lab = await startMockForge(kind);
  onTestFinished(() => lab.close());
  for (const a of ["1", "2", "3"]) await lab.push({ by: "alice", branch: "b", files: { a } });
  await lab.review("bob", await lab.openPullRequest("alice", "b"), "approve");
  return { lab, forge: openForge(lab.settings) };
}

test.each([
  ["forge-unreachable", { status: 502, body: "<html>Bad gateway</html>" }],
  ["forge-bad-reply", { body: "<!DOCTYPE html><title>Sign in</title>" }],
  ["forge-bad-reply", { body: [{ id: 1, state: "APPROVED" }] }],
  [
    "forge-rate-limited",
    { status: 403, headers: { "x-ratelimit-remaining": "0", "x-ratelimit-reset": "99999999999" } },
  ],
  ["forge-timeout", undefined],
])("a failing forge gives %s", async (code, reply) => {
  const { lab } = await approved("github");
  lab.alter = () => reply;
  const forge = openForge(lab.settings, reply === undefined ? { timeoutMs: 20 } : {});
  await expect(forge.reviews(1)).rejects.toMatchObject({ status: 502, body: { code } });
});

test.each([
  ["github", "is cut off", (rows: unknown[]) => ({ body: rows.slice(1) })],
  ["github", "repeats a row", (rows: unknown[]) => ({ body: [rows[0], rows[2], rows[2]] })],
  ["gitlab", "is below its total", (rows: unknown[]) => ({ body: rows, headers: { "x-total": "9" } })],
  ["gitlab", "lacks the head", (rows: unknown[]) => ({ body: rows.slice(1) })],
] as const)("a list of commits on %s that %s is an error", async (kind, _what, change) => {
  const { lab, forge } = await approved(kind);
  lab.alter = (path, reply) => (path.endsWith("/commits") ? change(reply.body as unknown[]) : reply);
  await expect(forge.commits(1)).rejects.toMatchObject({ body: { code: "forge-incomplete" } });
});

test("a GitLab approval without a time has no commit, and a comment runs no quick action", async () => {
  const { lab, forge } = await approved("gitlab");
  lab.alter = (path, reply) =>
    path.endsWith("/approvals") ? { body: { approved_by: [{ user: { username: "bob" } }] } } : reply;
  expect(await forge.reviews(1)).toEqual([{ reviewer: "bob", state: "approved", commit: undefined, time: undefined }]);
  await forge.putComment(1, "plan", "/approve\ntext\r/merge");
  expect((await lab.comments(1))[0]?.body).not.toMatch(/^\//mu);
});

test("GitHub's API address follows from its web address", () => {
  expect(["https://github.com", "https://acme.ghe.com", "https://git.example.net"].map(githubApiUrl)).toEqual([
    "https://api.github.com",
    "https://api.acme.ghe.com",
    "https://git.example.net/api/v3",
  ]);
});

const REPOSITORY = { name: "net", kind: "github", project: "acme/net", token: "env:TOKEN" };

test("a repository has defaults, and only listed logins are users", () => {
  const all = repositoriesSchema.parse([{ ...REPOSITORY, users: { "Ann-A": "ann" } }]);
  expect(all).toMatchObject([{ url: "https://github.com", branch: "main" }]);
  const users = all.flatMap((settings) => ["ANN-a", "ann", "constructor"].map((login) => userOf(settings, login)));
  expect(users).toEqual(["ann", undefined, undefined]);
});

test.each([
  { kind: "gitea" },
  { token: undefined },
  { app: { id: 1, privateKey: "env:KEY" } },
  { kind: "gitlab", token: undefined, app: { id: 1, privateKey: "env:KEY" } },
  { project: "acme/group/net" },
  { project: "acme/net.git" },
  { project: "acme/.." },
  { token: "ghp_literal" },
  { url: "https://api.github.com" },
  { url: "https://me:secret@git.example.net" },
  { users: { ann: "ann", ANN: "bob" } },
])("the repository setting %j is refused", (change) => {
  expect(repositoriesSchema.safeParse([{ ...REPOSITORY, ...change }]).success).toBe(false);
});

test.each(["github", "gitlab", "gitea"])(
  "%s gets no token over HTTP beyond loopback, unless that is allowed",
  async (kind) => {
    // The token does not exist, so no request is sent in either case.
    const read = (plaintext?: boolean): Promise<unknown> => {
      const given = { ...REPOSITORY, kind, url: "http://git.invalid", token: "env:TENURE_TEST_UNSET", plaintext };
      return openForge(repositoriesSchema.parse([given])[0]).pullRequest(1);
    };
    await expect(read()).rejects.toThrow("would get the token in clear text");
    await expect(read(true)).rejects.toThrow("token env:TENURE_TEST_UNSET");
  },
);
