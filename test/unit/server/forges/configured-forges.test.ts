import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { checkSetup } from "../../../../server/integrations/ci/check-setup.ts";
import { publish } from "../../../../server/integrations/ci/publish.ts";
import { openForge } from "../../../../server/base/forges/open-forge.ts";
import { APP_ID, refusal } from "../../../support/forge/mock-access.ts";
import { startMockForge } from "../../../support/forge/mock-forge.ts";
import { addPipeline } from "../../../support/forge/mock-gitlab-pipelines.ts";

async function opened(kind: "github" | "gitlab", branch = "b") {
  const lab = await startMockForge(kind);
  onTestFinished(() => lab.close());
  const head = await lab.push({ by: "alice", branch, files: { a: "1" } });
  const number = await lab.openPullRequest("alice", branch);
  const { settings, repository } = lab;
  const forge = openForge(settings);
  const job = { directory: "net", commit: { id: head, pullRequest: { number } } };
  /** Returns the error, if any. */
  const report = (states: Record<string, string>, more = {}, text = "The plan") => {
    const statuses = Object.entries(states).map(([check, state]) => ({ check, state, description: text }));
    return publish({ forge }, { ...job, ...more }, { statuses, text }).then(
      () => undefined,
      (error) => error.body ?? error,
    );
  };
  const problems = async (more = {}) =>
    (await checkSetup({ forge, settings, ...more })).checks.filter(({ result }) => result !== "ok");
  return { lab, repository, forge, head, report, problems };
}
const remedy = (text: string) => ({ remedy: expect.stringContaining(text) });

test.each([
  ["pending", 403, "forge-unauthorized"],
  ["failure", 502, "forge-unreachable"],
  ["success", 429, "forge-rate-limited"],
])("case 315: a %s that gets HTTP %d is named in the longest comment, until it is set", async (plan, status, code) => {
  const { lab, forge, head, report } = await opened("github");
  lab.alter = (_path, reply) => (reply.body.context === "tenure/plan (net)" ? refusal(status, "`".repeat(300)) : reply);
  const reportError = await report({ plan, review: "success", apply: "pending" }, {}, "x".repeat(forge.commentLimit));
  expect(reportError).toMatchObject({ code });
  expect(await lab.statuses(head)).toHaveLength(3);
  expect((await lab.comments(1))[0].body).toMatch(/could not set the status tenure\/plan \(net\): GitHub[^]*xxx$/u);
  lab.alter = (_path, reply) => reply;
  expect(await report({ plan }, { reportError })).toBeUndefined();
  expect(await lab.comments(1)).toMatchObject([{ body: expect.stringMatching(/-->\n\nThe plan$/u) }]);
});

test("a lasting refusal is retried ever more rarely, and only a new text rewrites the comment", async () => {
  const { lab, repository, report } = await opened("github");
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => vi.useRealTimers());
  repository.access.permissions.statuses = "read";
  const reportError = await report({ apply: "success" });
  const paths: string[] = [];
  lab.alter = (path, reply) => paths.push(path) && reply;
  for (const minutes of [0, 60, 5, 5, 10]) {
    vi.setSystemTime(Date.now() + minutes * 60_000);
    expect(await report({ apply: "success" }, { reportError })).toEqual(reportError);
  }
  expect(paths.flatMap((path) => /statuses|issues\/comments/u.exec(path) ?? [])).toEqual(Array(3).fill("statuses"));
  await report({ apply: "success" }, { reportError }, "Newer");
  expect((await lab.comments(1))[0].body).toMatch(/could not set[^]*Newer$/u);
});

test("a refused comment holds back only the plan's success", async () => {
  const { lab, repository, head, report } = await opened("github");
  repository.access.permissions.pull_requests = "read";
  expect(await report({ plan: "success", apply: "success" })).toMatchObject(remedy("Pull requests: write"));
  expect(await lab.statuses(head)).toMatchObject([{ context: "tenure/apply (net)" }]);
});

test("case 316: a status joins the merge request's pipeline, also if the job names none that fits", async () => {
  const { lab, repository, report } = await opened("gitlab", "fork/b");
  const merged = { sha: repository.trialMerge(1), ref: "refs/merge-requests/1/merge" };
  const inFork = addPipeline(repository, { ...merged, project_id: 2 });
  expect(await report({ plan: "success" }, { pipeline: inFork.id })).toMatchObject(remedy("parent project"));
  const [older, own] = [addPipeline(repository, merged), addPipeline(repository, merged)];
  const child = addPipeline(repository, { ...merged, source: "parent_pipeline" });
  const other = addPipeline(repository, { sha: repository.branches.get("main"), ref: "main" });
  for (const pipeline of [own.id, older.id, child.id, other.id, undefined]) {
    await report({ plan: "pending" }, { pipeline }, `from ${pipeline}`);
    expect(own.jobs).toEqual({ "tenure/plan (net)": { status: "pending", description: `from ${pipeline}` } });
  }
  expect(repository.pipelines).toHaveLength(5);
  const busy = [refusal(409, "Another update to this commit status is in progress")];
  lab.alter = (path, reply) => (path.startsWith("/statuses") ? (busy.pop() ?? reply) : reply);
  expect(await report({ plan: "success" })).toBeUndefined();
});

test.each([403, 404])("a status is set although GitLab answers reads of pipelines with %d", async (code) => {
  const { lab, repository, head, report } = await opened("gitlab");
  const { id: pipeline, jobs } = addPipeline(repository, { sha: head, ref: "b" });
  lab.alter = (path, reply) => {
    if (path === "/merge_requests/1") return { body: { state: "opened", sha: head } };
    return /^\/pipelines|statuses$/u.test(path) ? refusal(code, "No") : reply;
  };
  for (const text of ["first", "second"]) expect(await report({ plan: "pending" }, { pipeline }, text)).toBeUndefined();
  expect(jobs).toMatchObject({ "tenure/plan (net)": { status: "pending" } });
});

test("case 318: pages of hidden notes do not end the list", async () => {
  const { lab, repository, forge } = await opened("gitlab");
  for (const text of ["1", "2", "3"]) repository.addComment(repository.pulls[0], "bob", text).isHidden = true;
  for (const text of ["first", "second"]) await forge.putComment(1, "plan", text);
  expect(await lab.comments(1)).toHaveLength(4);
});

test("a merge that drops a change of the directory is listed, and one that keeps it is not", async () => {
  const { lab, repository, forge } = await opened("github");
  const base = await lab.push({ by: "bob", branch: "main", files: { "net/x": "1" } });
  const side = await lab.push({ by: "bob", branch: "side", files: { "net/x": "2" } });
  expect(await forge.commitsSince(side, repository.trialMerge(1), "net")).toEqual([]);
  const commit = await lab.merge("bob", 1);
  repository.commits.get(commit).files["net/x"] = null;
  expect(await forge.commitsSince(base, commit, "net")).toMatchObject([{ commit }]);
});

test.each([
  ["github", {}, []],
  ["github", { permissions: {} }, ["Contents: read"]],
  ["github", { permissions: { contents: "read", pull_requests: "read" } }, ["Commit statuses", "Pull requests"]],
  ["gitlab", {}, []],
  ["gitlab", { role: "reporter" }, ["Developer"]],
  ["gitlab", { scope: "read_api" }, ["scope api", "scope api"]],
] as const)("the check of %s with %j asks for %j", async (kind, access, remedies) => {
  const { repository, problems } = await opened(kind);
  Object.assign(repository.access, access);
  expect(await problems()).toMatchObject(remedies.map(remedy));
});

test.each([
  ["github", "require them"],
  ["gitlab", "Pipelines must succeed"],
] as const)("the check warns if %s merges without the statuses", async (kind, text) => {
  const { repository, problems } = await opened(kind);
  repository.requiredStatuses = [];
  expect(await problems()).toMatchObject([{ result: "warning", ...remedy(text) }]);
});

test.each([
  ["tenure/* (net)", 0],
  ["*", 0],
  ["tenure/p*", 1],
])("the check understands the status pattern %s", async (pattern, warnings) => {
  const { forge, problems } = await opened("github");
  const protection = async () => ({ isProtected: true, required: [pattern] });
  expect(await problems({ forge: { ...forge, protection } })).toHaveLength(warnings);
});

test("a GitHub App keeps its token until it is refused, and finds its own comment", async () => {
  const {
    lab,
    repository: { access },
    problems,
  } = await opened("github");
  const { publicKey: key, privateKey } = generateKeyPairSync("rsa", { modulusLength: 1024 });
  const file = join(lab.folder, "app.pem");
  const forge = openForge({ ...lab.settings, token: undefined, app: { id: APP_ID, privateKey: `file:${file}` } });
  await writeFile(file, "no key", { mode: 0o600 });
  expect(await problems({ forge })).toMatchObject([{ message: expect.stringContaining("not an RSA private key") }]);
  await writeFile(file, privateKey.export({ type: "pkcs1", format: "pem" }));
  expect(await problems({ forge })).toMatchObject([remedy("app.id")]);
  access.app = { key, isInstalled: false };
  expect(await problems({ forge })).toMatchObject([remedy("install the GitHub App")]);
  access.app.isInstalled = true;
  expect(await problems({ forge })).toEqual([]);
  access.installationTokens.clear();
  expect(await problems({ forge })).toEqual([]);
  expect([access.installationTokens.size, (await lab.comments(1)).length]).toEqual([1, 1]);
});
