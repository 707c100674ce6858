/** What the server makes of open pull requests, on the mock of GitHub. The whole flow runs on Gitea, in `test/peers`. */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openForge } from "../../server/base/forges/open-forge.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { rejects } from "../faults/cell.ts";
import { linesService } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { interfaceXml, mtuOn, mtuPath, mtuService, startSite } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";
import { testFolder } from "../support/graph-bodies.ts";

const file = (name, mtu, targets = ["r1"], more = "") => ({
  [`net/${name}.yaml`]: mtuService({ name, definition: `${name}-mtu`, mtu, targets }) + more,
});

async function lab(apply = "after-merge", devices = {}, options = {}) {
  const forge = await startMockForge("github");
  const policy = join(testFolder(), "policy.yaml");
  writeFileSync(policy, "kind: approval-policy\nname: p\ngroups: {voice: [carol]}\nrules: [{owners: 1}]");
  const site = await startSite({
    ...options,
    config: { approval: { policy }, repositories: [{ ...forge.settings, apply, pollEvery: 0.2 }] },
  });
  site.atEnd(() => forge.close());
  onTestFinished(() => site.stop());
  const [r1, r2] = await site.imported(["r1", "r2"], devices);
  const both = ["operator", "approver"];
  const { call, json } = await addUsers(site, { ci: ["operator"], alice: both, bob: both, carol: [...both, "admin"] });
  const main = { files: {}, commits: [await openForge(forge.settings).branchHead("main")] };
  async function job(verb, id, changed = {}, more = {}, options = {}) {
    const files = Object.entries({ ...main.files, ...changed }).map(([name, text]) => ({ name, text }));
    const started = await call(`/ci/${verb}`, {
      directory: "net",
      checkout: { id, ancestors: main.commits },
      content: { files, options },
      ...more,
    });
    const view = started.job ? await call(`/ci/jobs/${started.job}?wait=25`) : started;
    return view.plan ? { ...view, outcome: await call(`/plans/${view.plan}?after=applying&wait=25`) } : view;
  }
  let branches = 0;
  async function open(by, files, { reviewer = by === "bob" ? "alice" : "bob", writers = [by], options = {} } = {}) {
    const branch = `b${(branches += 1)}`;
    let head;
    const push = async (writer = by, changed = files) =>
      (head = await forge.push({ by: writer, branch, files: (files = changed) }));
    for (const writer of writers) await push(writer);
    const pullRequest = await forge.openPullRequest(by, branch);
    const stored = forge.repository.pulls[pullRequest - 1];
    const pull = {
      push,
      stored,
      /** Rebases the branch. */
      async update() {
        const rebased = `${branch}-rebased`;
        head = await forge.push({ by, branch: rebased, files });
        forge.repository.branches.set(branch, (stored.head = head));
      },
      forceBack() {
        [head] = forge.repository.commits.get(head).parents;
        ({ files } = forge.repository.commits.get(head));
        forge.repository.branches.set(branch, (stored.head = head));
      },
      close: () => forge.closePullRequest(pullRequest),
      review: (who, verdict = "approve") => forge.review(who, pullRequest, verdict),
      plan: () => job("plan", head, files, { pullRequest }, options),
      apply: () => job("apply", head, files, { pullRequest }, options),
      async merge(sent = files, skipped = []) {
        const commit = await forge.merge(by, pullRequest, "squash");
        main.commits.unshift(commit);
        Object.assign(main.files, files);
        const commits = skipped.map((id) => ({ id, authors: [`${by}@example.net`] }));
        return job("apply", commit, sent, { checkout: { id: commit, ancestors: main.commits, commits } }, options);
      },
      shows: (check, state, text = "") =>
        eventually("the status", async () => {
          const status = (await forge.statuses(head)).find(({ context }) => context.includes(check));
          expect(status).toMatchObject({ state, description: expect.stringContaining(text) });
          return true;
        }),
    };
    const preview = await pull.plan();
    if (reviewer) await pull.review(reviewer);
    return { ...pull, preview };
  }
  const byHand = ({ plan, digest }) => json("carol", "plan", "approve", plan, "--digest", digest);
  const label = (device, text) => json("carol", "device", "set", device, "--label", text);
  return {
    forge,
    r1,
    r2,
    open,
    json,
    byHand,
    label,
    repeat: (back = 0, sent = {}) => job("apply", main.commits[back], sent),
  };
}
const ends = (state) => ({ outcome: { state } });

test("case 365: the statuses follow consent, pauses, drift and revisions, but no unrelated change", async () => {
  const { r1, open, json, byHand, label } = await lab();
  await label("r2", "site=ams");
  await (
    await open("alice", { ...file("phones", 2000, ["r1"], "team: voice"), ...file("other", 2000, ["r2"]) })
  ).merge();
  const pull = await open("alice", file("phones", 3000, ["r1"], "team: voice"));
  await pull.shows("review", "pending", "still needed: 1 of team voice. Can approve: carol");
  expect(await (await open("bob", file("other", 3000, ["site=ams"]))).merge()).toMatchObject(ends("applied"));
  await pull.plan();
  await label("r1", "site=ams");
  await pull.shows("plan", "pending", "service other: targeted but not covered: r1");
  expect(await pull.plan()).toMatchObject({ state: "planned" });
  expect(pull.stored.comments[0].body).not.toContain("another plan");
  await label("r1", "site=fra");
  await pull.shows("plan", "pending", "no longer targeted: r1");
  await pull.plan();
  await byHand(await json("alice", "set", "r1", mtuPath("eth1"), "1700"));
  await pull.review("carol");
  await pull.shows("review", "success");
  await pull.review("bob", "request-changes");
  await pull.shows("review", "pending");
  await pull.review("bob");

  await json("alice", "device", "pause", "r1");
  await pull.shows("plan", "failure", "r1 is paused");
  await json("alice", "device", "resume", "r1");
  for (const [mtu, state] of [
    [1701, "pending"],
    [1700, "success"],
  ]) {
    r1.edit(interfaceXml("eth1", `<mtu>${mtu}</mtu>`));
    await json("alice", "drift", "r1");
    await pull.shows("plan", state);
  }
  const bystander = await open("bob", {}, { reviewer: null });
  expect(await pull.apply()).toMatchObject({ code: "ci-not-merged" });
  expect(await pull.merge()).toMatchObject(ends("applied"));
  await bystander.shows("review", "success", "No changes");
  await byHand(await json("alice", "service", "remove", "other"));
  await bystander.shows("plan", "pending", "service other was changed outside Git");
  await bystander.close();
  await bystander.shows("review", "pending", "was closed");
});

test("cases 363 and 364: later commits supersede a plan, and each commit needs a reviewer of its own", async () => {
  const { r1, open, json, repeat } = await lab();
  const bystander = await open("carol", file("core", 2500, ["r2"]));
  r1.setFaults([rejects("edit-config")]);
  const failed = await (await open("alice", file("core", 2000))).merge();
  r1.setFaults([]);
  await bystander.shows("plan", "pending", "was merged and is not applied");
  // Reviewed, but its job gets no plan.
  const refused = await open("bob", file("core", 3000));
  expect(await refused.merge(file("core", 1))).toMatchObject({ state: "refused" });
  refused.stored.merge.time = "2020-01-01T00:00:00.000Z";
  await repeat(0, file("core", 1));
  expect(await repeat(1)).toMatchObject({ code: "superseded" });
  for (const verb of ["retry", "refresh"])
    expect(await json("alice", "plan", verb, failed.plan)).toMatchObject({ code: "superseded" });

  const earlier = await open("alice", {});
  const unreviewed = await (await open("alice", file("core", 4000), { reviewer: null })).merge();
  expect(unreviewed.outcome).toMatchObject({ state: "waiting", commitAuthors: ["alice"] });
  // Its review does not cover the commit that was merged meanwhile.
  await earlier.merge();
  const shared = await open("carol", file("core", 5000), { writers: ["bob"], reviewer: "alice" });
  await shared.shows("review", "pending", "Can approve: bob");
  await shared.review("bob");
  expect(await shared.merge()).toMatchObject(ends("applied"));
  await eventually(
    "the withdrawal",
    async () => (await json("bob", "plan", "show", unreviewed.plan)).state === "withdrawn" || undefined,
  );
  expect(mtuOn(r1)).toBe("5000");
});

test("a pull request that was applied holds its origin until it is reverted, and a partial one cannot be merged", async () => {
  const { r1, r2, open, json, byHand, repeat } = await lab("before-merge");
  const first = await open("alice", file("core", 2000, ["r1", "r2"]));
  r1.setFaults([rejects("edit-config")]);
  expect(await first.apply()).toMatchObject(ends("aborted"));
  r1.setFaults([]);
  expect(await first.apply()).toMatchObject(ends("applied"));
  await first.push("alice", file("core", 2500, ["r1", "r2"]));
  await first.plan();
  await first.review("bob");
  await first.apply();
  await byHand(await json("alice", "service", "remove", "core"));
  await first.shows("apply", "failure", "service core was changed outside Git");
  first.forceBack();
  await first.plan();
  await first.shows("apply", "pending");
  await first.review("bob");
  await first.apply();
  await first.plan();
  await first.shows("apply", "success");
  await first.merge();

  const reverted = await open("alice", file("core", 3000, ["r1", "r2"]));
  const { plan } = await reverted.apply();
  const next = await open("bob", file("core", 4000, ["r1", "r2"]), { options: { policy: "per-device" } });
  await next.shows("plan", "pending", "is not merged yet");
  await byHand(await json("alice", "plan", "revert", plan));
  await reverted.shows("apply", "failure", "was reverted");

  await next.plan();
  await next.review("alice");
  r2.setFaults([rejects("edit-config")]);
  expect(await next.apply()).toMatchObject(ends("partial"));
  r2.setFaults([]);
  await next.push();
  await next.plan();
  await next.apply();
  await next.shows("apply", "failure", "has not reached r2");

  expect(await repeat()).toMatchObject({ code: "ci-origin-held" });
  await next.close();
  const undo = await repeat();
  expect(undo).toMatchObject({ ...ends("waiting"), notes: [expect.stringContaining("reverts pull request")] });
  await byHand(undo.outcome);
  expect([mtuOn(r1), mtuOn(r2)]).toEqual(["2000", "2000"]);
  expect((await open("bob", file("core", 5000))).preview.state).toBe("planned");
});

test("the audit log has each job once, with the result of its planning", async () => {
  const { open, json } = await lab();
  const { plan } = await (await open("alice", file("core", 2000))).merge();
  await (await open("alice", file("core", 1))).merge();
  const refused = { result: "refused", code: "Refused", detail: expect.stringContaining("mtu") };
  const entries = await json("carol", "audit", "--action", "ci.");
  expect(entries.toSorted((a, b) => a.id - b.id)).toMatchObject([
    { action: "ci.plan", result: "ok" },
    { action: "ci.apply", result: "ok", change: plan, services: "core", devices: "r1" },
    { action: "ci.plan", ...refused },
    { action: "ci.apply", ...refused },
  ]);
});

test("a review does not cover a later commit whose job was skipped", async () => {
  const { open, forge } = await lab();
  const reviewed = await open("alice", file("core", 2000));
  const direct = await forge.push({ by: "alice", branch: "main", files: file("other", 2000, ["r2"]) });
  expect(await reviewed.merge(file("other", 2000, ["r2"]), [direct])).toMatchObject(ends("waiting"));
  const { preview } = await open("bob", file("core", 3000));
  expect(preview.review.description).toMatch(/Can approve: carol$/u);
});

test("a held commit outlasts an invalid and an unrelated merge", async () => {
  const { r1, r2, open, json } = await lab();
  const { outcome: held } = await (await open("alice", file("uplink", 9000), { reviewer: null })).merge();
  await json("carol", "plan", "approve", held.plan, "--digest", held.digest, "--hold");
  const invalid = await open("bob", { "net/other.yaml": "kind: [" });
  expect(await invalid.merge()).toMatchObject({ state: "refused" });

  const pull = await open("bob", file("other", 2000, ["r2"]));
  await pull.shows("plan", "success");
  expect(await pull.merge()).toMatchObject({ notes: [], outcome: { state: "applied", operations: 1 } });
  expect(mtuOn(r1)).toBeUndefined();

  expect(await json("carol", "plan", "apply", held.plan)).toMatchObject({ state: "applied" });
  expect([mtuOn(r1), mtuOn(r2)]).toEqual(["9000", "2000"]);

  // A commit that replaces the held change still ends its plan.
  const { outcome: unwanted } = await (await open("alice", file("uplink", 4000), { reviewer: null })).merge();
  await json("carol", "plan", "approve", unwanted.plan, "--digest", unwanted.digest, "--hold");
  expect(await (await open("bob", file("uplink", 9000))).merge()).toMatchObject(ends("applied"));
  await eventually(
    "the withdrawal",
    async () => (await json("bob", "plan", "show", unwanted.plan)).state === "withdrawn" || undefined,
  );
});

test("before the merge, a new commit does not send what was approved for a window", async () => {
  const { r1, open, json } = await lab("before-merge");
  const pull = await open("alice", file("uplink", 9000));
  r1.setFaults([rejects("edit-config")]);
  const { plan } = await pull.apply();
  r1.setFaults([]);
  const held = await json("alice", "plan", "refresh", plan);
  await json("carol", "plan", "approve", held.plan, "--digest", held.digest, "--at", "+96h", "--until", "+98h");
  const other = await open("bob", file("uplink", 4000, ["r2"]));
  await other.shows(
    "plan",
    "pending",
    `plan ${held.plan} of pull request 1 is scheduled for the maintenance window from`,
  );
  await pull.push("alice", { ...file("uplink", 9000), ...file("other", 2000, ["r2"]) });
  await pull.plan();
  await pull.review("bob");
  await pull.shows("plan", "failure", held.plan);
  expect(await pull.apply()).toMatchObject(ends("waiting"));
  expect(mtuOn(r1)).toBeUndefined();
  await json("carol", "plan", "lift", held.plan);
  expect(await pull.apply()).toMatchObject(ends("applied"));
});

test.each(["after-merge", "before-merge"])("unrelated pull requests keep and list a newer put: %s", async (mode) => {
  const { r1, open, json, byHand } = await lab(mode);
  async function land(files) {
    const pull = await open("alice", files);
    const comment = pull.stored.comments[0].body;
    if (mode === "before-merge") await pull.apply();
    expect(await pull.merge()).toMatchObject(ends("applied"));
    return comment;
  }
  await land(file("port", 2000));
  const clone = testFolder();
  writeFileSync(join(clone, "port.yaml"), file("port", 3000)["net/port.yaml"]);
  await byHand(
    await json(
      "bob",
      "service",
      "put",
      mode === "after-merge" ? clone : join(clone, "port.yaml"),
      "--allow-diverged",
      "--comment",
      "Ticket 12",
    ),
  );
  for (const mtu of [4000, 5000])
    expect(await land(file("other", mtu, ["r2"]))).toMatch(/Not corrected[^]*by bob.*Ticket 12[^]*mtu.* 3000/u);
  expect(mtuOn(r1)).toBe("3000");
});

test("the comment shows the change of Junos devices as set lines", async () => {
  const initialConfigXml =
    '<configuration xmlns="http://yang.juniper.net/junos-qfx/conf/root"><apply-groups>g</apply-groups></configuration>';
  const { open } = await lab("after-merge", { modules: await readModules(ciSet("junos").paths), initialConfigXml });
  const pull = await open("alice", {
    "net/a.yaml": linesService("noc", "r1, r2", [{ lines: "snmp { contact noc; }" }]),
  });
  expect(pull.stored.comments[0].body).toMatch(
    /r1.*r2: as set and delete lines\n\n```text\nset snmp contact noc\n```/u,
  );
});

test.each(["after-merge", "before-merge"])("a review outlasts an unrelated merge and other drift: %s", async (mode) => {
  const { r1, r2, open } = await lab(mode);
  const land = async (pull) => [mode === "before-merge" && (await pull.apply()), await pull.merge()].find(Boolean);
  const pull = await open("alice", file("a", 2000));
  expect(await land(await open("carol", file("b", 3000, ["r2"])))).toMatchObject(ends("applied"));
  r1.edit(interfaceXml("eth1", "<description>out of band</description>"));
  await pull.update();
  expect((await pull.plan()).digest).toBe(pull.preview.digest);
  await pull.shows("review", "success", "Approved by bob");
  expect(await land(pull)).toMatchObject(ends("applied"));
  expect([mtuOn(r1), mtuOn(r2)]).toEqual(["2000", "3000"]);
});

test.each(["after-merge", "before-merge"])("a device that is down catches up after the merge: %s", async (mode) => {
  const { forge, r1, r2, open, json } = await lab(mode, {}, { skipsPauses: true });
  await r2.setNetwork("unreachable");
  const pull = await open("alice", file("a", 2000, ["r1", "r2"]), { options: { policy: "per-device" } });
  await pull.shows("plan", "success");
  expect(JSON.stringify(forge.repository.pulls)).toMatch(/r2 \(not read; from desired state\).*\+ .*mtu/u);
  if (mode === "before-merge") {
    await pull.apply();
    await pull.shows("apply", "success", "is pending on r2");
  }
  await pull.merge();
  const { owed } = await json("bob", "status");
  expect([owed, mtuOn(r1)]).toMatchObject([[{ device: "r2", state: "waiting" }], "2000"]);
  await r2.setNetwork("reachable");
  await json("bob", "drift", "r2");
  await eventually(
    "the catch-up",
    async () => (await json("bob", "plan", "show", owed[0].plan)).state === "applied" || undefined,
  );
  expect(mtuOn(r2)).toBe("2000");
});

test("a late device does not get the change of a pull request that was closed", async () => {
  const { r2, open, json } = await lab("before-merge", {}, { skipsPauses: true });
  await r2.setNetwork("unreachable");
  const pull = await open("alice", file("a", 2000, ["r1", "r2"]), { options: { policy: "per-device" } });
  await pull.apply();
  await pull.shows("apply", "success", "is pending on r2");
  await pull.close();
  await pull.shows("apply", "failure");
  expect(await json("bob", "status")).not.toHaveProperty("owed");
});

test("the report, the versions and the backup commit of a merged pull request name its author", async () => {
  const { open, json } = await lab();
  const pull = await open("alice", file("phones", 2000));
  expect(await pull.merge()).toMatchObject(ends("applied"));
  const { rows } = await json("bob", "changes", "--since", "-1h");
  expect(rows).toMatchObject([{ devices: ["r1"], title: "b1", author: "alice", approvers: ["bob"] }]);
  expect((await json("bob", "history", "r1")).latest.author).toMatchObject({ user: "ci", requestedBy: "alice" });
  const folder = join(testFolder(), "backups");
  await json("bob", "export", folder, "--running", "--git");
  const commit = execFileSync("git", ["-C", folder, "log", "-1", "--format=%an: %B"], { encoding: "utf8" });
  expect(commit).toMatch(/^alice: b1\n[^]*By alice via ci [^]*Approved by bob\./u);
});
