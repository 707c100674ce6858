/** Cases 361 and 371: where Git and the network differ, and who changed what. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { CiJobView } from "../../contract/api/ci/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { openForge } from "../../server/base/forges/open-forge.ts";
import type { Fault } from "../../simulator/faults/faults.ts";
import { DirectoryLab } from "../support/directory-lab.ts";
import { eventually } from "../support/eventually.ts";
import type { MergeStyle } from "../support/forge/forge-lab.ts";
import { type MockForge, startMockForge } from "../support/forge/mock-forge.ts";
import { type Receiver, startReceiver } from "../support/identity/webhook-receiver.ts";
import { type Site, interfaceXml, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { documents, pool } from "../support/pool-documents.ts";

const FULL: Fault = {
  operation: "edit-config",
  occurrence: "every",
  action: { kind: "fail", tag: "operation-failed", message: "out of memory" },
};

let site: Site;
let receiver: Receiver;
let cli: DirectoryLab;
let forges: Record<"late" | "early" | "polled", MockForge>;

beforeAll(async () => {
  forges = {
    late: await startMockForge("github"),
    early: await startMockForge("github"),
    polled: await startMockForge("gitlab"),
  };
  const repositories = [
    { ...forges.late.settings, name: "late", pollEvery: 3600 },
    { ...forges.early.settings, name: "early", pollEvery: 1, apply: "before-merge" },
    { ...forges.polled.settings, name: "polled", pollEvery: 1, directories: ["net"] },
  ];
  receiver = await startReceiver();
  const webhooks = [{ ...receiver.settings, events: ["origin.changed"] }];
  site = await startSite({ exactApprovals: true, actor: "ci", config: { repositories, webhooks } });
  site.atEnd(receiver.stop);
  for (const forge of Object.values(forges)) site.atEnd(() => forge.close());
  cli = new DirectoryLab(site, "plain");
});
afterAll(() => site.stop());

const service = (name: string, mtu: number, ...targets: string[]) =>
  mtuService({ name, definition: name, mtu, targets });
const origin = async (name: string) => (await site.status()).origins?.find((each) => each.origin === name);
const unapplied = async (name: string) =>
  (await origin(name))?.unapplied.map(({ commit, state }) => [commit.id, state]);
const failed = async () => (await site.status()).failedPlans?.map(({ plan }) => plan);
const becomes = (name: string, state: string) =>
  eventually(`${name} ${state}`, async () => (await origin(name))?.state === state || undefined);
const rule = (name: string, device: string, more = {}) => ({
  kind: "compliance",
  name,
  devices: device,
  path: "/interfaces/interface/mtu",
  condition: "value < 9000",
  ...more,
});

async function metrics(): Promise<string> {
  const { address = "", token = "" } = (await readApiAccess(site.folder)) ?? {};
  return (await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } })).text();
}

const ancestors: string[] = [];

function putCommit(directory: string, text: string, more = {}): Promise<StartedSubmission> {
  const commit = { id: String(ancestors.length).padStart(40, "0"), ancestors: [...ancestors] };
  ancestors.push(commit.id);
  const content = { files: [{ name: "a.yaml", directory, text }], directories: [directory] };
  return site.api.post("/services", { mode: "plan", prune: true, repair: false, ...content, commit, ...more });
}

const applyCommit = async (...put: Parameters<typeof putCommit>) =>
  site.apply(await site.planOf(await putCommit(...put)));

/** A reviewed pull request that replaces the only file. */
async function pullRequest(repository: keyof typeof forges, branch: string, text: string, options = {}) {
  const forge = forges[repository];
  const base = await openForge(forge.settings).branchHead("main");
  const head = await forge.push({ by: "alice", branch, files: { "net/a.yaml": text } });
  const number = await forge.openPullRequest("alice", branch);
  async function job(verb: string, id: string, more = {}): Promise<CiJobView> {
    const applied = (await site.api.get<{ commit: string }[]>("/origins")).map(({ commit }) => commit);
    const content = { files: [{ name: "net/a.yaml", text }], options };
    const body = { repository, directory: "net", checkout: { id, ancestors: [base, ...applied] }, content, ...more };
    const started = await site.api.post<CiJobView>(`/ci/${verb}`, body);
    const view = await site.api.get<CiJobView>(`/ci/jobs/${started.job}`, { wait: 25 });
    if (view.plan !== undefined) await site.planWhen(view.plan, ({ state }) => state !== "applying");
    return view;
  }
  const preview = await job("plan", head, { pullRequest: number });
  await forge.review("bob", number, "approve");
  return {
    head,
    number,
    job,
    preview,
    land: async (style?: MergeStyle) => job("apply", await forge.merge("alice", number, style)),
  };
}

test("refused, aborted and partial commits count without a poll; history names the people", async () => {
  const [, second] = await site.imported(["a1", "a2"]);
  const land = async (branch: string, text: string, options = {}) =>
    (await pullRequest("late", branch, text, options)).land();
  const refused = await land("typo", service("a", 1, "a1"));
  second.setFaults([FULL]);
  const aborted = await land("both", service("a", 2000, "a1", "a2"));
  expect(await origin("late/net")).not.toHaveProperty("applied");
  expect(await unapplied("late/net")).toEqual([
    [refused.commit.id, "refused"],
    [aborted.commit.id, "aborted"],
  ]);
  expect(await failed()).toEqual([aborted.plan]);

  const text = service("a", 2100, "a1", "a2");
  const partial = await land("customer-acme", `${text}---\n${documents(rule("small", "a1"))}`, {
    policy: "per-device",
  });
  const deletion = await pullRequest("late", "no-rule", text);
  expect((await forges.late.comments(deletion.number))[0]?.body).toContain("has lost its file");
  const later = await deletion.land();
  expect(later.digest).toBe(deletion.preview.digest);
  expect(await origin("late/net")).toMatchObject({
    applied: { commit: later.commit },
    unapplied: [{ commit: partial.commit, state: "partial", devices: ["a2"] }],
    unknown: [],
  });
  expect(await failed()).toEqual([partial.plan]);
  expect(await cli.tenure(0, "status")).toMatch(/not applied on a2: \w{12} #3 "customer-acme": partial/u);

  second.setFaults([]);
  await cli.tenure(0, "plan", "retry", partial.plan ?? "");
  expect([(await origin("late/net"))?.state, await failed()]).toEqual(["up-to-date", []]);
  for (const argv of [
    ["plan", "list", "--author", "alice"],
    ["history"],
    ["history", "a1", mtuPath()],
    ["blame", "a1"],
    ["query", "a1", mtuPath()],
  ])
    expect(await cli.tenure(0, ...argv)).toMatch(/^(?=.*customer-acme).*alice via ci, approved by bob/mu);
  expect(await site.plan(partial.plan ?? "")).toMatchObject({
    author: "ci",
    title: expect.stringContaining("service a"),
  });
});

test("a force-push and a commit without a job are found, and a forge that fails is unknown", async () => {
  await site.imported(["p1"]);
  const forge = forges.polled;
  expect(await origin("polled/net")).toMatchObject({ state: "unknown" });
  const { commit } = await (await pullRequest("polled", "first", service("p", 2000, "p1"))).land();
  const bad = await (await pullRequest("polled", "bad", service("p", 1, "p1"))).land();
  expect(await unapplied("polled/net")).toEqual([[bad.commit.id, "refused"]]);
  forge.repository.branches.set("main", commit.id);
  await becomes("polled/net", "up-to-date");
  forge.alter = () => ({ status: 403 });
  await becomes("polled/net", "unknown");
  expect(await metrics()).not.toContain('tenure_origin_unapplied_commits{origin="polled/net"}');
  await forge.push({ by: "alice", branch: "main", files: { "README.md": "Text" } });
  const skipped = await forge.push({ by: "alice", branch: "main", files: { "net/a.yaml": service("p", 2100, "p1") } });
  forge.alter = (_path, reply) => reply;
  const { event } = await eventually("the event", () =>
    receiver.requests.find((each) => each.event.data.unapplied === skipped),
  );
  expect(event.data).toMatchObject({
    origin: "polled/net",
    state: "behind",
    commit: commit.id,
    unapplied: skipped,
  });
  expect(await unapplied("polled/net")).toEqual([[skipped, "no-job"]]);
  expect(await metrics()).toContain('tenure_origin_unapplied_commits{origin="polled/net"} 1');
});

test("a head that is applied before its merge, then squashed or reverted", async () => {
  await site.imported(["e1"]);
  const first = await pullRequest("early", "first", service("e", 2000, "e1"));
  await first.job("apply", first.head, { pullRequest: first.number });
  expect(await origin("early/net")).toMatchObject({
    state: "not-merged",
    applied: { commit: { pullRequest: { number: 1 } } },
  });
  const squash = await forges.early.merge("alice", first.number, "squash");
  await becomes("early/net", "up-to-date");
  await first.job("apply", squash);
  expect(await origin("early/net")).toMatchObject({ state: "up-to-date", applied: { commit: { id: squash } } });

  const second = await pullRequest("early", "second", service("e", 2100, "e1"));
  const { plan = "" } = await second.job("apply", second.head, { pullRequest: second.number });
  await cli.apply("plan", "revert", plan);
  await becomes("early/net", "up-to-date");
});

test("without a forge: a service is listed exactly while it differs from its file", async () => {
  const [device] = await site.imported(["n1", "n2"]);
  async function commit(mtu: number) {
    const plan = await site.planOf(await putCommit("net", service("n", mtu, "n1")));
    if (plan.state !== "waiting") return plan;
    expect(await unapplied("net")).toEqual([[ancestors.at(-1), "waiting"]]);
    return site.apply(plan);
  }
  const put = async (text: string) => site.apply(await site.put(text));
  const changed = async () =>
    (await origin("net"))?.changedServices
      .map(({ difference, cause }) => `${difference} ${String(cause?.kind)}`)
      .join();

  await commit(2000);
  const { plan, revision } = await commit(2100);
  await cli.apply("plan", "revert", plan);
  await commit(2100);
  expect(await changed()).toBe("changed revert");
  await commit(2000);
  expect(await changed()).toBe("");

  const filed = service("n", 2000, "n1");
  for (const text of [
    service("n", 2000, "n1", "n2"),
    filed.replace("params.mtu", "params.mtu + 1"),
    filed.replace("definition: n", 'definition: n\nversion: "1"'),
  ]) {
    await put(text);
    expect(await changed()).toBe("changed put");
  }
  await put(filed);
  expect(await changed()).toBe("");
  device.edit(interfaceXml("eth0", "<mtu>2400</mtu>"));
  await cli.accept("n1", "night change");
  await commit(2000);
  expect(await changed()).toBe("overridden accept");
  await cli.apply("service", "remove", "n");
  expect(await changed()).toBe("removed remove");
  await cli.apply("rollback", "--to", String(revision));
  expect(await changed()).toBe("changed rollback");

  // An earlier release kept no summary of the files.
  await site.worker().shutDown();
  await rm(join(site.folder, "access", "origin-files.jsonl"));
  await site.restart();
  await becomes("net", "changed");
  await cli.tenure(0, "history", "prune", "--before", new Date().toISOString(), "--yes");
  expect(await origin("net")).toMatchObject({ changedServices: [{ name: "n" }], unknown: [] });

  await site.submitted(await putCommit("net", service("n", 2500, "n1"), { mode: "record", repair: true }));
  expect(await unapplied("net")).toEqual([[ancestors.at(-1), "recorded"]]);
  await cli.apply("plan", "create", "--device", "n1");
  expect(await origin("net")).toMatchObject({ state: "up-to-date" });
});

test("a service shows its values, a waiver its approvers, and a plan the files that are gone", async () => {
  await site.imported(["d1"]);
  const waiver = (reason: string) => ({ devices: ["d1"], reason, expires: "2999-01-01" });
  await cli.write("service.yaml", { kind: "service", name: "d", definition: "sized", targets: ["d1"] });
  const shared = [
    pool(9000, 9010),
    { kind: "definition", name: "sized", version: "1", rules: [{ path: mtuPath(), value: '${allocate("ids")}' }] },
  ];
  await cli.write("shared.yaml", ...shared, rule("jumbo", "d1", { waivers: [waiver("old")] }));
  await cli.put();
  expect(await cli.tenure(0, "service", "show", "d")).toContain(
    "\nparameters {}\nallocation 9000 from pool ids\nobject interface eth0 on d1\n",
  );
  await site.apply(await site.put(documents(rule("jumbo", "d1", { waivers: [waiver("old"), waiver("new")] }))));
  expect(await site.api.get("/compliance", { rule: "jumbo" })).toMatchObject({
    rules: [{ rule: { waivers: [{ approvers: ["anna"] }, { approvers: ["ci"] }] } }],
  });

  await cli.delete("shared.yaml");
  expect((await cli.put()).header.withoutFile).toEqual(["compliance.jumbo", "pool.ids", "sized"]);
  const other = new DirectoryLab(site, "other");
  await other.write("shared.yaml", ...shared);
  await other.put();
  expect((await cli.put()).text.match(/\S+ has lost its file/gu)).toEqual(["compliance.jumbo has lost its file"]);
  await cli.apply("definition", "remove", "compliance.jumbo");
  expect((await cli.put()).header.withoutFile).toBeUndefined();
});

test("a rule is listed while it differs from its file, and an origin ends when config.yaml omits it", async () => {
  await site.imported(["r1"]);
  const filed = documents(rule("limit", "r1"));
  await applyCommit("rules", filed);
  await site.apply(await site.put(filed.replace("9000", "9999")));
  expect(await cli.tenure(0, "status")).toMatch(/compliance\.limit differs from its file; revision/u);
  await cli.apply("definition", "remove", "compliance.limit");
  expect(await origin("rules")).toMatchObject({ state: "changed", changedDefinitions: [{ difference: "removed" }] });
  await site.apply(await site.put(filed));
  expect(await origin("rules")).toMatchObject({ state: "up-to-date" });

  await applyCommit("polled/old", service("r", 2000, "r1"));
  expect(await origin("polled/old")).toBeDefined();
  await applyCommit("moved", service("r", 2000, "r1"));
  expect(await origin("polled/old")).toBeUndefined();
});

test("a partial commit with a damaged plan is unknown until its devices have it", async () => {
  const [, second] = await site.imported(["h1", "h2"]);
  second.setFaults([FULL]);
  const { digest } = await applyCommit("half", service("h", 2000, "h1", "h2"), { policy: "per-device" });
  second.setFaults([]);
  await site.worker().shutDown();
  await rm(join(site.folder, "documents", digest.slice(0, 2), digest.slice(2)));
  await site.restart();
  expect(await metrics()).toContain('tenure_origin_state{origin="half",state="unknown"} 1');
  await cli.apply("plan", "create", "--device", "h2");
  expect(await origin("half")).toMatchObject({ state: "up-to-date" });
});
