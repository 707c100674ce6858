/** Pull requests that pass a held commit, on the mocks of GitHub and GitLab and a virtual clock. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { applyExitCode, applyLines } from "../../client/cli/ci/apply-result.ts";
import { webhookEvent } from "../../server/integrations/webhooks/webhook-event.ts";
import { rejects } from "../faults/cell.ts";
import { eventually } from "../support/eventually.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { testFolder } from "../support/graph-bodies.ts";
import { SMALL_MODULES } from "../../bench/plan/small-modules.ts";
import { interfaceXml, mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { setClock, shiftClock } from "../support/shifted-clock.ts";

/** The clock of the mocks starts at midnight of this day. */
const at = (hour) => `2030-01-01T${String(hour).padStart(2, "0")}:00Z`;
const windowAt = (hour) => `window: { from: ${at(hour)}, until: ${at(hour + 1)} }`;
const ends = (state) => ({ notes: [], outcome: { state } });
const R1_APPLIED = expect.objectContaining({ name: "r1", kind: "applied" });
const mtu = (name, value, port = "eth0", targets = ["r1"]) => ({
  [`net/${name}.yaml`]: mtuService({ name, definition: `${name}-mtu`, mtu: value, port, targets }),
});
const document = (fields) => ({ [`net/${fields.name}.yaml`]: JSON.stringify(fields) });

async function lab(apply = "after-merge", kind = "github", devices = {}) {
  setClock(at(0));
  const forge = await startMockForge(kind);
  const { repository } = forge;
  const policy = join(testFolder(), "policy.yaml");
  writeFileSync(policy, "kind: approval-policy\nname: p\ngroups: {on-call: [bob]}\nrules: [{approvals: 1}]");
  const repositories = [{ ...forge.settings, apply, pollEvery: 0.2 }];
  const site = await startSite({ skipsPauses: true, config: { approval: { policy }, repositories } });
  site.atEnd(() => forge.close());
  onTestFinished(() => site.stop().finally(() => shiftClock(0)));
  const [r1, r2] = await site.imported(["r1", "r2"], devices);
  const { call, json } = await addUsers(site, { ci: ["operator"], alice: ["operator"], bob: ["approver", "operator"] });

  async function job(verb, id, more = {}) {
    const files = Object.entries(repository.commits.get(id).files).flatMap(([name, text]) =>
      text === null ? [] : { name, text },
    );
    const checkout = {
      id,
      ancestors: repository
        .history(id)
        .slice(1)
        .map(({ sha }) => sha),
    };
    const started = await call(`/ci/${verb}`, { directory: "net", checkout, content: { files, options: {} }, ...more });
    const view = started.job ? await call(`/ci/jobs/${started.job}?wait=25`) : started;
    return view.plan ? { ...view, outcome: await call(`/plans/${view.plan}?after=applying&wait=25`) } : view;
  }
  const shows = (commit, check, state, text = "") =>
    eventually("the status", async () => {
      const status = (await forge.statuses(commit)).find(({ context }) => context.includes(check));
      expect(status).toMatchObject({ state, description: expect.stringContaining(text) });
      return true;
    });
  /** Planned and reviewed. */
  async function open(files, terms) {
    const branch = `b${repository.pulls.length}`;
    await forge.push({ by: "alice", branch, files });
    const pullRequest = await forge.openPullRequest("alice", branch);
    const stored = repository.pulls[pullRequest - 1];
    if (terms) stored.description = `\`\`\`tenure\n${terms}\n\`\`\``;
    const pull = {
      number: pullRequest,
      plan: () => job("plan", repository.trialMerge(pullRequest), { pullRequest, head: stored.head }),
      apply: () => job("apply", stored.head, { pullRequest }),
      merge: async () => job("apply", await forge.merge("alice", pullRequest, "squash")),
      /** As the mode requires. Returns the job that has the change. */
      async submit() {
        if (apply === "after-merge") return pull.merge();
        const applied = await pull.apply();
        if (applied.outcome?.state !== "held") expect(await pull.merge()).toMatchObject(ends("applied"));
        return applied;
      },
      async update() {
        stored.head = await forge.push({ by: "alice", branch: `${branch}-rebased`, files });
        repository.branches.set(branch, stored.head);
        await pull.plan();
      },
      comment: () => stored.comments[0].body.replaceAll("\\", ""),
      shows: (...expected) => shows(stored.head, ...expected),
    };
    expect(await pull.plan()).toMatchObject({ state: "planned" });
    await forge.review("bob", pullRequest, "approve");
    return pull;
  }
  const submit = async (files, terms) => (await open(files, terms)).submit();
  /** The newest plan of a job, once it has the state and is not stale. */
  const planOf = ({ plan }, state) =>
    eventually(`a plan that is ${state}`, async () => {
      const all = await call("/plans?all=true");
      const newest = (id) => {
        const next = all.find(({ follows }) => follows === id);
        return next === undefined ? id : newest(next.plan);
      };
      const last = await call(`/plans/${newest(plan)}`);
      expect([last.state, last.staleBecause]).toEqual([state, undefined]);
      return last;
    });
  async function moveTo(hour) {
    await site.idle();
    setClock(at(hour), 20_000);
    site.fireDueTimers();
  }
  const hasOrigin = (expected) =>
    eventually("the origin's state", async () => {
      expect((await json("bob", "status")).origins).toMatchObject([{ changedServices: [], ...expected }]);
      return true;
    });
  return { site, forge, r1, r2, json, job, open, submit, shows, planOf, moveTo, hasOrigin };
}
const commitOf = ({ commit: { id } }) => ({ commit: { id } });

test("unrelated merges pass held commits, which run in their own windows after a restart", async () => {
  const { site, r1, r2, open, submit, shows, planOf, moveTo, hasOrigin } = await lab();
  await submit({ ...mtu("uplink", 2000), ...mtu("old", 2000, "eth1"), ...mtu("spare", 2000, "eth0", ["r2"]) });
  const early = await open(mtu("old", 3000, "eth1"));
  const sunday = await submit({ ...mtu("uplink", 9000), "net/spare.yaml": null }, windowAt(6));
  expect(sunday).toMatchObject(ends("held"));
  await early.shows("review", "success");
  await early.update();
  expect(early.comment()).toMatch(
    new RegExp(
      `not in this plan: commit \\w+ \\(pull request 3\\), whose plan ${sunday.plan} is scheduled for.*06:00`,
      "u",
    ),
  );
  expect(early.comment()).not.toContain("cancels plan");
  const passed = await early.merge();
  expect(passed).toMatchObject({ notes: [], outcome: { state: "applied", operations: 1 } });
  await planOf(sunday, "held");
  const saturday = await submit(mtu("old", 4000, "eth1"), windowAt(3));
  const last = await submit(mtu("new", 5000, "eth1", ["r2"]));
  expect([saturday, last]).toMatchObject([ends("held"), ends("applied")]);
  expect([mtuOn(r1), mtuOn(r1, "eth1"), mtuOn(r2)]).toEqual(["2000", "3000", "2000"]);
  const unapplied = [sunday, saturday].map((each) => ({ ...commitOf(each), state: "held" }));
  await hasOrigin({ state: "behind", applied: commitOf(last), unapplied });
  await shows(sunday.commit.id, "apply", "pending", "is scheduled");

  await planOf(sunday, "held");
  await site.worker().shutDown();
  await site.restart();
  await moveTo(3);
  await planOf(saturday, "applied");
  await hasOrigin({ applied: commitOf(last), unapplied: unapplied.slice(0, 1) });
  expect([mtuOn(r1), mtuOn(r1, "eth1")]).toEqual(["2000", "4000"]);
  const opened = await open(mtu("new", 6000, "eth1", ["r2"]));
  await moveTo(6);
  await shows(sunday.commit.id, "apply", "success");
  expect([mtuOn(r1), mtuOn(r1, "eth1"), mtuOn(r2), mtuOn(r2, "eth1")]).toEqual(["9000", "4000", undefined, "5000"]);
  await hasOrigin({ state: "up-to-date", applied: commitOf(last) });
  await opened.shows("review", "success");
  expect(await opened.merge()).toMatchObject({ notes: [], outcome: { state: "applied", operations: 1 } });
});

test("the change of a cancelled plan is listed apart, and no earlier review covers it", async () => {
  const { r1, json, open, submit, planOf, moveTo, hasOrigin } = await lab("after-merge", "gitlab");
  const held = await submit(mtu("uplink", 9000), windowAt(3));
  const second = await submit(mtu("second", 2000, "eth0", ["r2"]), windowAt(2));
  await submit(mtu("other", 2000, "eth1", ["r2"]));
  const pull = await open(mtu("third", 3000, "eth1"));
  await json("bob", "plan", "cancel", held.plan);
  await pull.shows("plan", "pending", "is no longer scheduled");
  await planOf(second, "held");
  await moveTo(2);
  await planOf(second, "applied");
  await hasOrigin({ state: "behind", unapplied: [{ ...commitOf(held), state: "cancelled" }] });

  const merged = await pull.merge();
  expect(merged.outcome.state).toBe("waiting");
  expect(merged.notes.join()).toContain("bob does not count");
  // The second commit was planned again, and sent.
  expect(merged.outcome.cautions.join()).not.toContain("supersedes plan");
  expect(pull.comment()).toMatch(/From unapplied commit \w{12} \(pull request 1\)/u);
  const approve = () => json("bob", "plan", "approve", merged.plan, "--digest", merged.outcome.digest);
  expect(await approve()).toMatchObject({ code: "held-change" });
  expect(mtuOn(r1)).toBeUndefined();
  await json("bob", "plan", "lift", held.plan);
  expect(await approve()).toMatchObject({ state: "applied" });
  await hasOrigin({ state: "up-to-date" });
});

test("a removal that found its device down stays out of other pull requests", async () => {
  const { r1, r2, json, open, submit, shows, planOf, moveTo, hasOrigin } = await lab();
  await submit(mtu("peer", 2000, "eth0", ["r2"]));
  const failed = await submit({ "net/peer.yaml": null }, windowAt(3));
  const pull = await open(mtu("dns", 3000));
  await r2.setNetwork("unreachable");
  await moveTo(3);
  const { plan } = await planOf(failed, "aborted");
  await pull.shows("review", "success");
  expect(await pull.merge()).toMatchObject({ notes: [], outcome: { state: "applied", operations: 1 } });
  expect(pull.comment()).toContain(`whose plan ${plan} is aborted`);
  await hasOrigin({ state: "behind", unapplied: [{ ...commitOf(failed), state: "aborted" }] });

  await r2.setNetwork("reachable");
  await moveTo(5);
  const again = await json("alice", "plan", "refresh", plan);
  await json("bob", "plan", "approve", again.plan, "--digest", again.digest, "--at", at(6), "--until", at(7));
  expect([mtuOn(r1), mtuOn(r2)]).toEqual(["3000", "2000"]);
  await moveTo(6);
  await shows(failed.commit.id, "apply", "success");
  expect([mtuOn(r1), mtuOn(r2)]).toEqual(["3000", undefined]);
  await hasOrigin({ state: "up-to-date" });
});

test("a merge with an invalid file does not supersede a commit that found its device down", async () => {
  const { forge, r1, r2, json, job, submit, shows } = await lab();
  async function mergeUnreviewed(branch, files) {
    await forge.push({ by: "alice", branch, files });
    return job("apply", await forge.merge("alice", await forge.openPullRequest("alice", branch), "squash"));
  }
  const missed = await mergeUnreviewed("peer", mtu("peer", 2000, "eth0", ["r2"]));
  await r2.setNetwork("unreachable");
  await json("bob", "plan", "approve", missed.plan, "--digest", missed.outcome.digest);
  await shows(missed.commit.id, "apply", "failure", "is aborted");
  await r2.setNetwork("reachable");
  const typo = await mergeUnreviewed("typo", { "net/typo.yaml": "kind: [" });
  await shows(typo.commit.id, "apply", "failure");
  expect(await submit({ "net/typo.yaml": null, ...mtu("dns", 3000) })).toMatchObject(ends("applied"));
  expect([mtuOn(r1), mtuOn(r2)]).toEqual(["3000", undefined]);
});

test("a pull request that edits a held document is told how to share a window", async () => {
  const { r1, json, open, submit, planOf, moveTo } = await lab();
  const port = (version, ...more) => {
    const rules = [["mtu", 9000], ...more].map(([leaf, value]) => ({
      path: `/interfaces/interface[name='eth0']/${leaf}`,
      value,
    }));
    return {
      ...document({ kind: "definition", name: "settings", version, rules }),
      ...document({ kind: "service", name: "port", definition: "settings", targets: ["r1"] }),
    };
  };
  const held = await submit(port("1"), windowAt(3));
  const edit = await open(port("2", ["description", "uplink"]), windowAt(5));
  await edit.shows("plan", "failure", `plan ${held.plan}`);
  expect(edit.comment()).toMatch(/03:00 UTC until .*same or a later window, and only then run: tenure plan lift/u);
  expect(edit.comment()).not.toContain("another file");

  await json("bob", "plan", "lift", held.plan);
  await edit.plan();
  const both = await edit.merge();
  expect(both).toMatchObject(ends("held"));
  await planOf(held, "withdrawn");
  await moveTo(3);
  expect(mtuOn(r1)).toBeUndefined();
  await moveTo(5);
  await planOf(both, "applied");
  expect(mtuOn(r1)).toBe("9000");
});

test("a pull request that needs the held change waits, and one that reverts it ends it", async () => {
  const { r1, open, submit, planOf, hasOrigin } = await lab();
  const rules = (value) => [{ path: "/interfaces/interface[name='eth0']/mtu", value }];
  const definition = (name, value) => document({ kind: "definition", name, version: "1", rules: rules(value) });
  const service = (name, target, of) => document({ kind: "service", name, definition: of, targets: [target] });
  const before = { ...definition("size", 2000), ...service("uplink", "r1", "size") };
  await submit(before);
  const held = await submit({ ...definition("size", 9000), ...definition("added", 3000) }, windowAt(3));
  await submit(mtu("other", 2000, "eth1", ["r2"]));
  const { plan } = await planOf(held, "held");
  for (const name of ["size", "added"]) {
    const user = await open(service("user", "r2", name));
    await user.shows("plan", "failure", `plan ${plan}`);
    expect(user.comment()).toContain("Plan again once it is applied");
    expect(user.comment()).not.toContain("cancels plan");
  }
  const rival = await open(definition("size", 4000));
  expect(rival.comment()).toContain(`cancels plan ${plan}`);
  expect(rival.comment()).not.toContain("cannot run as approved");
  await rival.shows("plan", "failure", `plan ${plan}`);
  expect(rival.comment()).toContain("Give this change a window too");
  await (await open(definition("size", 4000), windowAt(3))).shows("plan", "success");

  const revert = await open({ ...before, "net/added.yaml": null });
  expect(revert.comment()).toContain(`cancels plan ${plan}`);
  expect(await revert.merge()).toMatchObject(ends("applied"));
  await planOf(held, "withdrawn");
  await hasOrigin({ state: "up-to-date" });
  expect(mtuOn(r1)).toBe("2000");
});

test("a pull request that alters a cancelled commit fails before its merge, until the hold is lifted", async () => {
  const { r1, json, open, submit } = await lab();
  const held = await submit(mtu("uplink", 9000), windowAt(3));
  await json("bob", "plan", "cancel", held.plan);
  const correction = await open(mtu("uplink", 9100));
  await correction.shows("plan", "failure", `plan ${held.plan}`);
  await json("bob", "plan", "lift", held.plan);
  await correction.shows("plan", "success");
  expect(mtuOn(r1)).toBeUndefined();
});

test("a merge group that alters a held commit fails", async () => {
  const { forge, job, open, submit } = await lab();
  const held = await submit(mtu("uplink", 9000), windowAt(3));
  const { number } = await open(mtu("uplink", 9100));
  const { sha, ref } = forge.repository.enqueue(number, "squash");
  await job("plan", sha, { pullRequest: number, mergeGroup: ref, head: forge.repository.pulls[number - 1].head });
  const status = (await forge.statuses(sha)).find(({ context }) => context.includes("plan"));
  expect(status).toMatchObject({ state: "failure", description: expect.stringContaining(`plan ${held.plan}`) });
});

test("a pull request that removes a service waits for the held one that takes over its node", async () => {
  const { r1, submit } = await lab();
  await submit(mtu("old", 2000));
  const held = await submit({ ...mtu("heir", 2000), ...mtu("backup", 9000, "eth1") }, windowAt(3));
  const removal = await submit({ "net/old.yaml": null });
  expect(removal).toMatchObject({ notes: [expect.stringContaining(held.plan)], outcome: { state: "waiting" } });
  expect(mtuOn(r1)).toBe("2000");
});

test("a long window stays usable weeks after it has opened", async () => {
  const { site, r1, open } = await lab("before-merge");
  const pull = await open(mtu("uplink", 9000), `window: { from: ${at(1)}, until: 2030-01-31T00:00Z }`);
  await site.idle();
  setClock("2030-01-16T00:00Z");
  expect(await pull.plan()).toMatchObject({ state: "planned" });
  expect(await pull.apply()).toMatchObject(ends("applied"));
  expect(mtuOn(r1)).toBe("9000");
});

test.each(["after-merge", "before-merge"])(
  "an exception lets only the emergency through a freeze: %s",
  async (mode) => {
    const { r1, json, open, submit, planOf, moveTo, hasOrigin } = await lab(mode);
    const freezes = [{ from: "2030-01-01T00:00", to: "2030-01-01T08:00", reason: "audit" }];
    const exceptions = { group: "on-call" };
    await submit(document({ kind: "calendar", name: "core", devices: ["r1"], zone: "UTC", freezes, exceptions }));
    const routine = await open(mtu("uplink", 9000));
    const frozen = await routine.submit();
    const urgent = await open(mtu("backup", 1400, "eth1"));
    const emergency = await urgent.submit();
    expect([frozen, emergency]).toMatchObject([ends("held"), ends("held")]);
    await json("bob", "plan", "except", emergency.plan, "--reason", "outage");
    await planOf(emergency, "applied");
    if (mode === "before-merge") expect(await urgent.merge()).toMatchObject(ends("applied"));
    await planOf(frozen, "held");
    expect([mtuOn(r1), mtuOn(r1, "eth1")]).toEqual([undefined, "1400"]);

    await moveTo(8);
    await planOf(frozen, "applied");
    if (mode === "before-merge") {
      await routine.shows("apply", "success");
      expect(await routine.merge()).toMatchObject({ outcome: { state: "applied", operations: 0 } });
    }
    expect([mtuOn(r1), mtuOn(r1, "eth1")]).toEqual(["9000", "1400"]);
    await hasOrigin({ state: "up-to-date" });
  },
);

test("before the merge, only a pull request with the same documents waits for a held one", async () => {
  const { r1, r2, open, submit, planOf, moveTo, hasOrigin } = await lab("before-merge");
  const saturday = await open(mtu("uplink", 9000), windowAt(3));
  const held = await saturday.apply();
  const rival = await open(mtu("uplink", 4000));
  await rival.shows("plan", "pending", `plan ${held.plan} of pull request 1 is scheduled`);
  expect(await rival.apply()).toMatchObject({ code: "ci-origin-held" });
  expect(await submit(mtu("other", 2000, "eth1"))).toMatchObject(ends("applied"));
  await planOf(held, "held");
  const unmerged = await open(mtu("far", 3000, "eth0", ["r2"]));
  expect(await unmerged.apply()).toMatchObject(ends("applied"));

  await moveTo(3);
  await saturday.shows("apply", "success");
  await unmerged.shows("apply", "success");
  expect(await unmerged.merge()).toMatchObject({ code: "ci-origin-held" });
  await saturday.update();
  expect(await saturday.apply()).toMatchObject({ outcome: { state: "applied", operations: 0 } });
  expect(await saturday.merge()).toMatchObject({ outcome: { state: "applied", operations: 0 } });
  expect([mtuOn(r1), mtuOn(r1, "eth1"), mtuOn(r2)]).toEqual(["9000", "2000", "3000"]);
  await hasOrigin({ state: "up-to-date" });
});

test.each(["after-merge", "before-merge"])("a later pull request leaves a late device its change: %s", async (mode) => {
  const { r2, json, submit, shows, planOf, moveTo } = await lab(mode);
  await r2.setNetwork("unreachable");
  const terms = `policy: per-device\nwindow: { from: ${at(0)}, until: ${at(9)} }`;
  const partial = await submit(mtu("ntp", 9000, "eth0", ["r1", "r2"]), terms);
  expect(partial).toMatchObject(ends("partial"));
  expect(await submit(mtu("other", 2000, "eth1"))).toMatchObject(ends("applied"));
  await r2.setNetwork("reachable");
  await json("bob", "drift", "r2");
  await shows(partial.commit.id, "apply", "success", "is applied");
  await planOf(partial, "applied");
  expect(mtuOn(r2)).toBe("9000");

  if (mode === "before-merge") return;
  const unsent = await submit(mtu("far", 3000, "eth1", ["r2"]), `policy: per-device\n${windowAt(3)}`);
  await r2.setNetwork("unreachable");
  await moveTo(3);
  await shows(unsent.commit.id, "apply", "pending", "is pending on r2");
  await r2.setNetwork("reachable");
  await json("bob", "drift", "r2");
  await shows(unsent.commit.id, "apply", "success", "is applied");
});

/** The exit code and the last lines of the job, once the server has reported this state. */
async function jobEnd(site, { job }, state) {
  const view = await eventually(state, async () => {
    const read = await site.api.get(`/ci/jobs/${job}`);
    return read.reported === state ? read : undefined;
  });
  const plan = await site.plan(view.reportedPlan);
  return [applyExitCode(plan, view), applyLines(plan, view).join(" ")];
}

test("before the merge, a change that no device has is pending, also after a push or a merge", async () => {
  const { site, r2, json, open, submit, shows, moveTo } = await lab("before-merge");
  // The plan only reads r1, which has the value already.
  await submit(mtu("near", 3000));
  const pull = await open(mtu("far", 3000, "eth0", ["r1", "r2"]), `policy: per-device\n${windowAt(3)}`);
  const first = await pull.apply();
  await r2.setNetwork("unreachable");
  await moveTo(3);
  const waits = [5, expect.stringContaining("No device has the change yet. It is pending on r2.")];
  expect(await jobEnd(site, first, "partial")).toEqual(waits);
  expect((await site.plan(first.plan)).outcomes).toContainEqual(R1_APPLIED);
  expect(pull.comment()).toContain("Merge once a device has the change");
  await pull.update();
  expect(await jobEnd(site, await pull.apply(), "applied")).toEqual(waits);
  await pull.shows("apply", "pending", "No device has the change yet");

  const merged = await pull.merge();
  expect(await jobEnd(site, merged, "applied")).toEqual(waits);
  await json("bob", "plan", "cancel", first.plan);
  await shows(merged.commit.id, "apply", "failure", `plan ${first.plan} has not reached r2`);
});

test("before the merge, a waiting resource does not keep the pull request from being merged", async () => {
  const initialConfigXml =
    '<interfaces xmlns="urn:test:openconfig-interfaces"><interface><name>eth0</name><config><name>eth0</name></config></interface></interfaces>';
  const { site, open } = await lab("before-merge", "github", { modules: SMALL_MODULES, initialConfigXml });
  const spec = { name: "eth1", vrf: "red" };
  const pull = await open(document({ kind: "Interface", name: "port", targets: ["r1"], wait: true, spec }));
  expect(await jobEnd(site, await pull.apply(), "applied")).toEqual([0, expect.stringContaining("port waits")]);
  await pull.shows("apply", "success");
});

test("a late device does not hide a failed save", async () => {
  const { site, r1, r2, submit, shows, moveTo } = await lab("after-merge", "github", { offer: { startup: "offered" } });
  const job = await submit(mtu("far", 3000, "eth0", ["r1", "r2"]), `policy: per-device\n${windowAt(3)}`);
  const action = { kind: "fail", tag: "operation-failed", message: "flash is full" };
  r1.setFaults([{ id: "full", operation: "save", occurrence: "every", action }]);
  await r2.setNetwork("unreachable");
  await moveTo(3);
  await shows(job.commit.id, "apply", "pending", "is pending on r2; r1: not saved");
  expect(await jobEnd(site, job, "partial")).toEqual([5, expect.stringMatching(/pending on r2.*r1: not saved/u)]);
});

test("a superseded commit turns green once later plans have sent all of its change", async () => {
  const { site, forge, r1, r2, json, submit, shows } = await lab();
  r1.setFaults([rejects("edit-config")]);
  const replaced = await submit(mtu("ntp", 4000, "eth0", ["r1", "r2"]));
  const failed = await submit(mtu("ntp", 9000, "eth0", ["r1", "r2"]));
  r1.setFaults([]);
  await r2.setNetwork("unreachable");
  const correction = { "net/ntp.yaml": `${mtu("ntp", 9000, "eth0", ["r1", "r2"])["net/ntp.yaml"]}team: core\n` };
  const later = await submit({ ...correction, ...mtu("other", 2000, "eth1") }, "policy: per-device");
  expect(await jobEnd(site, later, "partial")).toEqual([0, expect.stringContaining("Not every device has")]);
  await shows(failed.commit.id, "apply", "failure", "is aborted and superseded");

  await r2.setNetwork("reachable");
  await json("bob", "drift", "r2");
  await shows(failed.commit.id, "apply", "success", `Applied by the later plan ${later.plan}`);
  expect(mtuOn(r2)).toBe("9000");
  expect(await forge.statuses(replaced.commit.id)).toMatchObject([{ state: "failure" }]);
  const [late] = await site.api
    .get("/plans", { all: true, author: "alice" })
    .then((all) => all.filter((each) => each.follows));
  expect(late).toMatchObject({ follows: later.plan, author: "ci", requestedBy: "alice" });
});

test("a moved window is pending, the advice after a missed one works, and its plans get one warning", async () => {
  const { site, json, submit, shows, moveTo } = await lab();
  const held = await submit(mtu("uplink", 9000), windowAt(3));
  const moved = await json("alice", "plan", "refresh", held.plan);
  await shows(held.commit.id, "apply", "pending", `${moved.plan} is waiting for a new window`);
  await moveTo(5);
  const approve = (...more) => json("bob", "plan", "approve", moved.plan, "--digest", moved.digest, ...more);
  const { remedy } = await approve();
  expect(await approve(...remedy.slice(remedy.indexOf("--")).split(" "))).toMatchObject({ state: "held" });
  // Until the job reports again, it is held for its first plan.
  await expect
    .poll(() => jobEnd(site, held, "held"))
    .toEqual([5, expect.stringContaining(`Plan ${moved.plan} is approved`)]);

  const { outcome } = await submit(mtu("uplink", 4000), windowAt(7));
  expect(outcome.cautions.join().match(/supersedes plan [\w-]+/gu)).toEqual([`supersedes plan ${moved.plan}`]);
});

test("an outdated plan names the plan that changed its device, and else an out-of-band change", async () => {
  const { r1, json, open } = await lab();
  const drift = (text) => r1.edit(interfaceXml("eth1", `<description>${text}</description>`));
  drift("a");
  const pull = await open(mtu("uplink", 9000));
  const set = await json("alice", "set", "r1", "/system/contact", "noc");
  await json("bob", "plan", "approve", set.plan, "--digest", set.digest);
  await pull.shows("plan", "pending", `r1 was changed by plan ${set.plan}`);
  await pull.plan();
  const both = await json("alice", "set", "r*", "/system/contact", "noc");
  const { outcomes } = await json("bob", "plan", "approve", both.plan, "--digest", both.digest);
  expect(outcomes).toContainEqual(R1_APPLIED);
  drift("b");
  await json("bob", "drift", "r1");
  await pull.shows("plan", "pending", "r1 was changed out of band");
});

test("a merge queue keeps the window of each pull request, and a merge after its window is an alert", async () => {
  const { site, forge, r1, job, open, moveTo } = await lab();
  const pulls = [await open(mtu("uplink", 9000), windowAt(3)), await open(mtu("other", 2000, "eth1"))];
  const late = await open(mtu("far", 3000, "eth0", ["r2"]), windowAt(1));
  const queued = pulls.map(({ number }) => ({ number, ...forge.repository.enqueue(number, "squash") }));
  for (const { number, sha, ref } of queued) {
    await job("plan", sha, { pullRequest: number, mergeGroup: ref, head: forge.repository.pulls[number - 1].head });
    expect(await forge.statuses(sha)).toMatchObject([{ state: "success" }, { state: "success" }]);
  }
  forge.repository.mergeQueue();
  expect(await job("apply", queued[0].sha)).toMatchObject(ends("held"));
  expect(await job("apply", queued[1].sha)).toMatchObject(ends("applied"));
  expect([mtuOn(r1), mtuOn(r1, "eth1")]).toEqual([undefined, "2000"]);

  await moveTo(2);
  const { plan } = await late.merge();
  const events = (await site.api.get("/audit", { subject: plan })).map((entry) => webhookEvent(entry, undefined));
  expect(events.filter((event) => event?.type === "plan.failed")).toMatchObject([
    { data: { plan, state: "waiting", reason: "window-missed" } },
  ]);
});
