/** The shipped workflow files, real Git and the CLI, on the mocks of GitHub and GitLab. The tests run in order. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { eventually } from "../support/eventually.ts";
import { type MockForge, startMockForge } from "../support/forge/mock-forge.ts";
import { git } from "../support/forge/mock-git.ts";
import { addPipeline, headPipeline } from "../support/forge/mock-gitlab-pipelines.ts";
import { type PreparedJob, actionsJob, gitlabJob } from "../support/forge/workflow-job.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

let site: Site;
let devices: Awaited<ReturnType<Site["imported"]>>;
let hub: MockForge;
let lab: MockForge;
/** GitLab with `apply: before-merge`. */
let early: MockForge;

beforeAll(async () => {
  const start = (kind, name) => startMockForge(kind, { name, hasGit: true });
  [hub, lab, early] = [await start("github", "hub"), await start("gitlab", "lab"), await start("gitlab", "early")];
  const repositories = [
    hub.settings,
    { ...lab.settings, pollEvery: 0.2 },
    { ...early.settings, apply: "before-merge" },
  ];
  site = await startSite({ config: { repositories } });
  for (const forge of [hub, lab, early]) site.atEnd(() => forge.close());
  devices = await site.imported(["r1", "r2", "r3"]);
});
afterAll(() => site.stop());

const mainOf = (forge: MockForge) => forge.repository.branches.get("main");
const commentOf = async (forge: MockForge, { number }) => (await forge.comments(number)).at(-1)?.body;
const states = ({ jobs }) =>
  Object.keys(jobs)
    .sort()
    .map((name) => `${name.split(/\W/u)[1]} ${jobs[name].status}`)
    .join();

async function run(forge: MockForge, { argv, environment }: Partial<PreparedJob>, code = 0) {
  const outcome = await runInProcess([...argv, "--repository", forge.settings.name], {
    TENURE_HOME: site.folder,
    ...environment,
  });
  expect(outcome.code, outcome.out + outcome.err).toBe(code);
  return outcome;
}

async function open(forge: MockForge, name: string, device: string, port = "eth0") {
  const files = {
    [`network/${name}.yaml`]: mtuService({ name, definition: `${name}-mtu`, mtu: 9000, port, targets: [device] }),
  };
  const head = await forge.push({ by: "alice", branch: name, files });
  const number = await forge.openPullRequest("alice", name);
  return { number, head, trial: forge.repository.trialMerge(number) };
}

function pullEvent({ number, head, trial }, label = "", from = hub.settings.project) {
  const pull = { number, state: "open", labels: [{ name: label }], head: { sha: head, repo: { full_name: from } } };
  return { event_name: "pull_request", sha: trial, event: { pull_request: pull, label: { name: label } } };
}
const pushJob = (before: string) =>
  actionsJob(hub, "github", { event_name: "push", sha: mainOf(hub), event: { before } });

function pipelineOf(forge: MockForge, { number, head, trial }, type = "merged_result") {
  const [sha, suffix] =
    type === "merge_train"
      ? [forge.repository.enqueue(number, "squash").sha, "train"]
      : type === "detached"
        ? [head, "head"]
        : [trial, "merge"];
  const pipeline = addPipeline(forge.repository, { sha, ref: `refs/merge-requests/${number}/${suffix}` });
  const variables = {
    CI_PIPELINE_ID: String(pipeline.id),
    CI_COMMIT_SHA: sha,
    CI_PROJECT_ID: "1",
    CI_MERGE_REQUEST_PROJECT_ID: "1",
    CI_MERGE_REQUEST_IID: String(number),
    CI_MERGE_REQUEST_EVENT_TYPE: type,
    CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: type === "detached" ? "" : head,
  };
  return {
    ...pipeline,
    plan: (more = {}) => gitlabJob(forge, "gitlab", "tenure-plan", { ...variables, ...more }),
    apply: () => gitlabJob(forge, "gitlab-before-merge", "tenure-apply-head", variables),
  };
}

function mainPipeline(forge: MockForge) {
  const pipeline = addPipeline(forge.repository, { sha: mainOf(forge), ref: "main" });
  const variables = { CI_PIPELINE_ID: String(pipeline.id), CI_COMMIT_SHA: pipeline.sha };
  return { ...pipeline, ...gitlabJob(forge, "gitlab", "tenure-apply", variables) };
}

test("case 319: a merge queue gets its statuses, and one push applies each pull request with its own review", async () => {
  const pulls = [await open(hub, "a", "r1"), await open(hub, "b", "r1", "eth1")];
  for (const pull of pulls) {
    await run(hub, actionsJob(hub, "github", pullEvent(pull)));
    const { sha, ref } = hub.repository.enqueue(pull.number, "squash");
    const group = (at: string) =>
      actionsJob(hub, "github", { event_name: "merge_group", sha: at, event: { merge_group: { head_ref: ref } } });
    const queued = group(sha);
    const shown = async () => (await hub.statuses(sha)).map(({ state }) => state);
    if (pull === pulls[0]) {
      expect((await run(hub, group(pull.head), 1)).err).toContain("is not the commit of pull request 1");
      const device = (verb: string) => runInProcess(["device", verb, "r1"], { TENURE_HOME: site.folder });
      await device("pause");
      expect((await run(hub, queued, 1)).out).toContain("paused");
      expect(await shown()).toEqual(["failure", "failure"]);
      await device("resume");
    }
    await hub.review("bob", pull.number, "approve");
    await run(hub, queued);
    expect(await shown()).toEqual(["success", "success"]);
    expect(await commentOf(hub, pull)).toContain(`network at ${pull.head.slice(0, 12)}`);
  }
  const before = mainOf(hub);
  hub.repository.mergeQueue();
  const job = pushJob(before);
  const applied = (number: number) => ({ commit: { pullRequest: { number } }, outcome: { state: "applied" } });
  const { out } = await run(hub, { ...job, argv: [...job.argv, "--json"] });
  expect(JSON.parse(out)).toMatchObject({ ...applied(2), earlier: [applied(1)] });
  expect([mtuOn(devices[0]), mtuOn(devices[0], "eth1")]).toEqual(["9000", "9000"]);
  for (const pull of pulls) expect(await commentOf(hub, pull)).toMatch(/is applied[^]*Approved by bob/u);
  expect((await run(hub, job)).err).not.toContain("Earlier");
});

test("case 317: only a change of the directory refuses an old checkout, and a repeated job merges again", async () => {
  const pull = await open(hub, "c", "r2", "eth1");
  const [old, before] = [actionsJob(hub, "github", pullEvent(pull)), mainOf(hub)];
  await hub.push({ by: "bob", branch: "main", files: { "README.md": "Newer" } });
  await run(hub, pushJob(before));
  await run(hub, old);
  await hub.push({ by: "bob", branch: "main", files: { "network/a.yaml": null } });
  expect((await run(hub, old, 1)).err).toContain("is behind main");
  await run(hub, actionsJob(hub, "github", pullEvent(pull)));
});

test("a label applies the head, and a fork's job needs a maintainer who names the commit", async () => {
  const pull = await open(hub, "d", "r2", "eth1");
  const main = await hub.push({ by: "bob", branch: "main", files: { "README.md": "Newest" } });
  const parents = ({ folder }) => git(folder, ["rev-parse", "HEAD^@"]).split("\n");
  expect(parents(actionsJob(hub, "gitea", { ...pullEvent(pull), sha: pull.head }))).toEqual([main, pull.head]);
  for (const kind of ["github", "gitea"]) {
    const file = `${kind}-before-merge`;
    const job = actionsJob(hub, file, pullEvent(pull, "apply"));
    expect(git(job.folder, ["rev-parse", "HEAD"])).toBe(pull.head);
    expect((await run(hub, job, 1)).err).toContain(`pull request ${pull.number} is not merged`);
    expect(actionsJob(hub, file, pullEvent(pull, "bug"))).toBeUndefined();
    for (const each of [kind, file])
      expect(actionsJob(hub, each, pullEvent(pull, "apply", "guest/intent"))).toBeUndefined();
  }
  const started = (head: string) =>
    actionsJob(hub, "forks", {
      event_name: "workflow_dispatch",
      sha: main,
      event: { inputs: { number: pull.number, head, command: "plan" } },
    });
  expect(() => started(main)).toThrow("Command failed");
  await run(hub, started(pull.head));
});

test("cases 315, 316, 318, 319: merged results, a hidden note, an automatic rebase, and a Developer's token", async () => {
  lab.repository.access.role = "developer";
  const pull = await open(lab, "e", "r2");
  const [request] = lab.repository.pulls;
  lab.repository.addComment(request, "carol", "mentioned in issue secret#1").isHidden = true;
  const pipeline = pipelineOf(lab, pull);
  await lab.push({ by: "carol", branch: "main", files: { "network/README.md": "Newer" } });
  expect(() => pipeline.plan({ CI_PROJECT_ID: "2" })).toThrow(/\nThis pipeline runs in a fork/u);
  await run(lab, pipeline.plan());
  expect(states(pipeline)).toBe("plan success,review pending");
  await lab.review("bob", pull.number, "approve");
  await eventually("the review", async () => states(pipeline) === "plan success,review success" || undefined);
  expect(headPipeline(lab.repository, request).id).toBe(pipeline.id);

  await lab.merge("alice", pull.number, "rebase");
  const push = mainPipeline(lab);
  await run(lab, push);
  const warned = /could not set the status tenure\/apply.*403[^]*Allowed to merge[^]*is applied[^]*Approved by bob/u;
  await eventually("the outcome", async () => warned.test(await commentOf(lab, pull)) || undefined);
  expect((await run(lab, { argv: ["ci", "check"] }, 1)).out).toMatch(/failed +set a status on main.*\n.*Maintainer/u);
});

test("before the merge, each new pipeline waits for the manual job, and the merge train finds no change", async () => {
  const pull = await open(early, "f", "r3");
  const first = pipelineOf(early, pull, "detached");
  await run(early, first.plan());
  await early.review("bob", pull.number, "approve");
  devices[2].edit(interfaceXml("eth0", "<mtu>1234</mtu>"));
  await run(early, first.apply(), 5);

  const second = pipelineOf(early, pull);
  await run(early, second.plan());
  expect(states(second)).toContain("apply pending");
  await early.review("bob", pull.number, "approve");
  await run(early, second.apply());
  const green = "apply success,plan success,review success";
  await eventually("the statuses", async () => states(second) === green || undefined);
  const train = pipelineOf(early, pull, "merge_train");
  await run(early, train.plan());
  expect([states(train), mtuOn(devices[2])]).toEqual([green, "9000"]);
  early.repository.mergeQueue();
  expect((await run(early, mainPipeline(early))).out).toContain("No changes");
});
