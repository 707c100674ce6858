/** The terms that a pull request states in its description, on the mocks of GitHub and GitLab. */
import { expect, onTestFinished, test } from "vitest";
import { openForge } from "../../server/base/forges/open-forge.ts";
import { eventually } from "../support/eventually.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { interfaceXml, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";

const SATURDAY = "window: { from: 2090-01-07 22:00, until: 2090-01-08 02:00, zone: Europe/Berlin }";
const iso = (time) => new Date(time).toISOString();
const ends = (state) => ({ outcome: { state } });

async function lab(kind, settings = {}, devices = {}) {
  const forge = await startMockForge(kind);
  const site = await startSite({ config: { repositories: [{ ...forge.settings, pollEvery: 0.2, ...settings }] } });
  site.atEnd(() => forge.close());
  onTestFinished(() => site.stop());
  const [r1, r2] = await site.imported(["r1", "r2"], devices);
  const { call, json, run } = await addUsers(site, { ci: ["operator"], alice: ["operator"], bob: ["approver"] });
  const ancestors = [await openForge(forge.settings).branchHead("main")];
  async function open(mtu, terms) {
    const text = mtuService({ name: "core", definition: "core-mtu", mtu, targets: ["r1", "r2"] });
    const branch = `b${forge.repository.pulls.length}`;
    const head = await forge.push({ by: "alice", branch, files: { "net/core.yaml": text, [branch]: "" } });
    const pullRequest = await forge.openPullRequest("alice", branch);
    const state = (yaml) => (forge.repository.pulls[pullRequest - 1].description = `\`\`\`tenure\n${yaml}\n\`\`\``);
    async function job(verb, id, more = {}, options = {}) {
      const content = { files: [{ name: "net/core.yaml", text }], options };
      const started = await call(`/ci/${verb}`, { directory: "net", checkout: { id, ancestors }, content, ...more });
      const view = started.job ? await call(`/ci/jobs/${started.job}?wait=25`) : started;
      return view.plan ? { ...view, outcome: await call(`/plans/${view.plan}?after=applying&wait=25`) } : view;
    }
    if (terms) state(terms);
    let last = head;
    return {
      state,
      plan: (options) => job("plan", head, { pullRequest }, options),
      apply: () => job("apply", head, { pullRequest }),
      review: () => forge.review("bob", pullRequest, "approve"),
      comment: async () => (await forge.comments(pullRequest))[0].body.replaceAll("\\", ""),
      async merge() {
        last = await forge.merge("alice", pullRequest, "merge");
        ancestors.unshift(last);
        return job("apply", last);
      },
      shows: (check, status, description) =>
        eventually("the status", async () => {
          const found = (await forge.statuses(last)).find(({ context }) => context.includes(check));
          expect(found).toMatchObject({ state: status, description: expect.stringContaining(description) });
          return true;
        }),
    };
  }
  const byHand = ({ plan, digest }, ...more) => json("bob", "plan", "approve", plan, "--digest", digest, ...more);
  const reaches = (plan, state) =>
    eventually(state, async () => (await call(`/plans/${plan}`)).state === state || undefined);
  return { r1, r2, open, json, run, byHand, reaches };
}

async function reviewed(pull) {
  expect(await pull.plan()).toMatchObject({ state: "planned" });
  await pull.review();
  return pull;
}

test("the review approves the terms, and the merge holds the plan", async () => {
  const { r1, open } = await lab("gitlab");
  const pull = await reviewed(await open(2000, `${SATURDAY}\nrollout: { canary: r2 }`));
  await pull.shows("review", "success", "Approved by bob");
  expect(await pull.comment()).toMatch(/\(canary\): r2[^]*Maintenance window: from Sat 7 Jan 2090 21:00 UTC until/u);
  expect(await pull.merge()).toMatchObject({ notes: [], ...ends("held") });
  await pull.shows(
    "apply",
    "pending",
    "is scheduled, waiting for the maintenance window from Sat 7 Jan 2090 21:00 UTC",
  );
  expect(mtuOn(r1)).toBeUndefined();
});

test("a refresh with --at moves a merged change, and an approval needs no time of its own", async () => {
  const { r1, open, json } = await lab("gitlab");
  const merged = await (await reviewed(await open(2000, SATURDAY))).merge();
  const { plan, digest } = await json("alice", "plan", "refresh", merged.plan, "--at", "2090-01-14 22:00");
  expect(await json("bob", "approve", plan, "--digest", digest)).toMatchObject({
    change: { status: "scheduled" },
    window: { at: "2090-01-14T22:00:00.000Z", until: "2090-01-15T02:00:00.000Z" },
  });
  expect(mtuOn(r1)).toBeUndefined();
});

test("changed terms void the review; their window binds an approval in Tenure and a later merge", async () => {
  const { r1, open, byHand } = await lab("github");
  const pull = await reviewed(await open(2000, SATURDAY));
  pull.state(SATURDAY.replace("22:00", "20:00"));
  await pull.shows("review", "pending", "The terms in the description changed");
  const merged = await pull.merge();
  expect(merged).toMatchObject({ notes: [expect.stringContaining("bob does not count")], ...ends("waiting") });
  const later = await (await reviewed(await open(2000))).merge();
  expect(later).toMatchObject({ notes: [expect.stringContaining("has its own window")], ...ends("waiting") });
  const unreviewed = await (await open(2100, SATURDAY)).merge();
  expect(await byHand(unreviewed.outcome)).toMatchObject({ state: "held" });
  expect(mtuOn(r1)).toBeUndefined();
});

test("a pull request gets no more than the repository and the job allow", async () => {
  const { open } = await lab("github", { terms: ["policy", "rollout", "unmatchedLines"] });
  const pull = await open(2000);
  for (const [terms, message, options] of [
    ["managementPath: allow", "2:1: managementPath: not allowed"],
    ["serviceChecks: skip", "2:1: serviceChecks: not allowed"],
    ["policy: per-device", "2:1: policy: the CI job sets another value", { policy: "all-or-nothing" }],
    ["rollout: { batchSize: 1 }", "2:1: rollout: needs policy: per-device", { policy: "all-or-nothing" }],
    ["policy: all-or-nothing\nrollout: { batchSize: 1 }", "3:1: rollout: needs policy: per-device"],
    ["policy: per-device\nrollout: { canary: 'site=(' }", "3:12: rollout.canary: invalid selector"],
  ]) {
    pull.state(terms);
    expect(await pull.plan(options)).toMatchObject({ state: "refused", error: { code: "ci-terms" } });
    expect(await pull.comment()).toContain(`description:${message}`);
  }
  pull.state("unmatchedLines: allow");
  await pull.plan();
  expect(await pull.comment()).toContain("May write CLI lines without a known undo");
});

test("a rollout implies no policy that the repository forbids to state", async () => {
  const { open } = await lab("github", { terms: ["rollout"] });
  const pull = await open(2000, "rollout: { canary: r2 }");
  expect(await pull.plan()).toMatchObject({ state: "refused", error: { code: "ci-terms" } });
  expect(await pull.plan({ policy: "per-device" })).toMatchObject({ state: "planned" });
});

test("a pull request may ask for a report of state, and for witnesses", async () => {
  const { open } = await lab("github");
  const pull = await open(2000, "reportState: true");
  await pull.plan();
  expect(await pull.comment()).toContain("Report: state before and after");
  pull.state("witness: r2");
  await pull.plan();
  expect(await pull.comment()).toContain("witnessed by r2");
});

test("a merge after the window fails its status, and only another window sends the change", async () => {
  const { r1, open, json, run, byHand } = await lab("github");
  const now = Date.now();
  const pull = await reviewed(await open(2000, `window: { from: ${iso(now)}, until: ${iso(now + 5000)} }`));
  await pull.shows("review", "failure", "Choose another window");
  const { plan, notes } = await pull.merge();
  expect(notes).toEqual([expect.stringContaining("window ended")]);
  await pull.shows("apply", "failure", "window ended");
  expect(await json("bob", "status")).toMatchObject({ origins: [{ state: "behind" }] });
  const refreshed = await json("ci", "plan", "refresh", plan);
  expect(await byHand(refreshed)).toMatchObject({ code: "bad-window" });
  const advice = new RegExp(`window ended at .*: tenure approve ${refreshed.plan} --digest \\w+ --at TIME\n$`, "u");
  for (const user of ["ci", "bob"]) expect((await run(user, ["plan", "show", refreshed.plan])).out).toMatch(advice);
  expect(await json("bob", "approve", refreshed.plan)).toMatchObject({
    code: "bad-window",
    remedy: `tenure approve ${refreshed.plan} --at TIME`,
  });
  expect(mtuOn(r1)).toBeUndefined();
  expect(await byHand(refreshed, "--until", "+1h")).toMatchObject({ state: "applied" });
});

test("before the merge, an open window applies at once, and other terms withdraw a held plan", async () => {
  const { r1, open, reaches } = await lab("gitlab", { apply: "before-merge" });
  const first = await reviewed(await open(2000, SATURDAY));
  const held = await first.apply();
  expect(held).toMatchObject(ends("held"));
  first.state("");
  await reaches(held.plan, "withdrawn");
  expect(await first.apply()).toMatchObject({ code: "ci-not-reviewed" });
  const second = await reviewed(await open(2100, `window: { from: ${iso(Date.now())}, until: 2090-01-08T02:00Z }`));
  expect(await second.apply()).toMatchObject(ends("applied"));
  expect(mtuOn(r1)).toBe("2100");
});

test("a merged change is a success only once it is saved", async () => {
  const { r1, open, run } = await lab("github", {}, { offer: { startup: "offered" } });
  const pull = await reviewed(await open(2000));
  const action = { kind: "fail", tag: "operation-failed", message: "flash is full" };
  r1.setFaults([{ id: "full", operation: "save", occurrence: "every", action }]);
  await pull.merge();
  await pull.shows("apply", "pending", "is pending: r1: not saved");
  r1.setFaults([]);
  expect(await run("alice", ["device", "save", "r1"])).toMatchObject({ code: 0 });
  await pull.shows("apply", "success", "is applied");
});

test("a review approves the save of the drift that its comment showed, and of no other", async () => {
  const { r1, r2, open } = await lab("github", {}, { offer: { startup: "offered" } });
  r1.edit(interfaceXml("eth1", "<description>shown</description>"));
  const pull = await reviewed(await open(2000));
  expect(await pull.comment()).toContain("also saves the out-of-band changes");
  r2.edit(interfaceXml("eth1", "<description>later</description>"));
  await pull.merge();
  await pull.shows("apply", "failure", "r2: not saved");
  expect([r1.state().saved, r2.state().saved]).toEqual([true, false]);
});
