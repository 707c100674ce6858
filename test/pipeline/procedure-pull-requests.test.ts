/** Procedures in pull requests, from real checkouts on the mocks of GitHub and GitLab. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import { getOrCreate } from "../../model/grouped.ts";
import { eventually } from "../support/eventually.ts";
import { addUsers } from "../support/forge/ci-site.ts";
import { startMockForge } from "../support/forge/mock-forge.ts";
import { checkOut } from "../support/forge/workflow-job.ts";
import { mtuOn, mtuService, startSite } from "../support/pipeline-site.ts";
import { documents } from "../support/pool-documents.ts";
import { CONFIRM, ETH0, UNDRAIN, historyOf, mtu, portOf, refuseMtu } from "../support/procedure-lab.ts";

const WINDOW = "```tenure\nwindow: { from: 2090-01-07T22:00Z, until: 2090-01-08T02:00Z }\n```";
const DRAIN = documents(
  { kind: "definition", name: "drain", version: "1", rules: [{ path: `${ETH0}/description`, value: "drained" }] },
  { kind: "service", name: "drain", definition: "drain", targets: ["r1"] },
);
const ONE_RUN = ["drained -", "drained 9000", "- 9000"];

function procedure(steps = [mtu("r1")], name = "optic", drain = "drain.yaml") {
  const text = stringify({ kind: "procedure", name, steps: [{ name: "drain", put: drain }, ...steps, UNDRAIN] });
  return { [`net/procedures/${name}/procedure.yaml`]: text, [`net/procedures/${name}/drain.yaml`]: DRAIN };
}
const deleted = (files) => Object.fromEntries(Object.keys(files).map((name) => [name, null]));
const service = (value) => ({
  "net/core.yaml": mtuService({ name: "core", definition: "core-mtu", mtu: value, targets: ["r2"] }),
});

async function lab(kind, settings = {}) {
  const forge = await startMockForge(kind, { hasGit: true });
  const site = await startSite({ config: { repositories: [{ ...forge.settings, pollEvery: 0.5, ...settings }] } });
  site.atEnd(() => forge.close());
  onTestFinished(() => site.stop());
  const [r1, r2] = await site.imported(["r1", "r2"]);
  const { run, json, call } = await addUsers(site, { ci: ["operator"], alice: ["admin"], bob: ["approver"] });
  const checkouts = new Map();
  const directory = (ref) => getOrCreate(checkouts, ref, () => join(checkOut(forge, ref), "net"));
  async function job(verb, ref, ...flags) {
    const { code, out, err } = await run("ci", ["ci", verb, directory(ref), ...flags, "--json"]);
    return { exit: code, ...JSON.parse(out || err) };
  }
  async function open(files, description = undefined) {
    const branch = `b${forge.repository.pulls.length}`;
    let head = await forge.push({ by: "alice", branch, files: { "net/README.md": branch, ...files } });
    const number = await forge.openPullRequest("alice", branch);
    forge.repository.pulls[number - 1].description = description;
    const pull = {
      push: async (more) => (head = await forge.push({ by: "alice", branch, files: more })),
      plan: () => job("plan", head, "--pull-request", String(number)),
      apply: () => job("apply", head, "--pull-request", String(number)),
      async review() {
        expect(await pull.plan()).toMatchObject({ exit: 0 });
        await forge.review("bob", number, "approve");
        return pull;
      },
      mergeWithoutJob: async (style = "merge") => (head = await forge.merge("alice", number, style)),
      async merge(style = "merge") {
        return job("apply", await pull.mergeWithoutJob(style));
      },
      repeat: () => job("apply", head),
      comment: async () => (await forge.comments(number))[0].body.replaceAll("\\", ""),
      shows: (check, state, description) =>
        eventually("the status", async () => {
          const found = (await forge.statuses(head)).find(({ context }) => context.includes(check));
          expect(found).toMatchObject({ state, description: expect.stringContaining(description) });
          return true;
        }),
    };
    return pull;
  }
  const merged = async (files, description = undefined) => (await (await open(files, description)).review()).merge();
  const origin = async () => (await json("bob", "status")).origins[0];
  const reaches = (plan, state) =>
    eventually(state, async () => (await call(`/plans/${plan}`)).state === state || undefined);
  return { site, r1, r2, run, json, directory, open, merged, origin, reaches };
}

test("a reviewed procedure runs at its merge, and never again", async () => {
  const { site, r1, r2, run, json, directory, open, merged, origin } = await lab("github");
  await merged(service(2000));
  const pull = await open(procedure());
  expect(await pull.plan()).toMatchObject({ exit: 0, procedure: "optic", review: { state: "pending" } });
  expect(await pull.comment()).toMatch(/Step 1 \(drain\)[^]*Step 2 \(mtu\)[^]*Step 3 \(revert drain\)/u);
  expect(JSON.stringify(await json("bob", "plan", "list"))).not.toContain("optic");
  await pull.review();
  expect(await pull.merge("squash")).toMatchObject({ exit: 0, outcome: { state: "applied", approvers: ["bob"] } });
  expect(historyOf(r1)).toEqual(ONE_RUN);
  expect(await pull.comment()).toMatch(/is applied[^]*Step 3 \(.*\): done/u);
  expect(await origin()).toMatchObject({ unapplied: [] });

  await site.worker().shutDown();
  await site.restart();
  expect(await pull.repeat()).toMatchObject({ exit: 0, procedureNotes: [expect.stringContaining("not run again")] });
  expect(await merged(service(2100))).toMatchObject({ exit: 0 });
  const put = await run("alice", ["service", "put", directory("main"), "--origin", "intent/net", "--prune"]);
  expect(put).toMatchObject({ code: 0, out: expect.stringContaining("No changes") });
  const edited = await open(procedure([mtu("r1", 8000)]));
  expect(await edited.plan()).toMatchObject({ code: "ci-procedure", message: expect.stringContaining("already run") });
  expect(await merged(deleted(procedure()))).toMatchObject({ exit: 0 });
  expect(await merged(procedure())).toMatchObject({ exit: 0, procedureNotes: [expect.stringContaining("not run")] });
  expect([historyOf(r1), mtuOn(r2)]).toEqual([ONE_RUN, "2100"]);
});

test("a held procedure outlasts other merges, and its revert cancels it", async () => {
  const { r1, r2, json, open, merged, origin } = await lab("gitlab");
  const pull = await (await open(procedure(), WINDOW)).review();
  const { plan, ...held } = await pull.merge();
  expect(held).toMatchObject({ exit: 5, notes: [], outcome: { state: "held" } });
  expect(await merged(service(2000))).toMatchObject({ exit: 0, notes: [] });
  await pull.shows("apply", "pending", "is scheduled, waiting for the maintenance window");
  expect(await origin()).toMatchObject({ state: "behind", unapplied: [{ plan, state: "held" }] });

  const copy = Object.entries(procedure([mtu("r1", 8000)])).map(([name, text]) => [
    name.replace("optic", "copy"),
    text,
  ]);
  expect((await (await open(Object.fromEntries(copy))).plan()).message).toContain("both have the name optic");

  const broken = { "net/procedures/other.yaml": "kind: procedure\n" };
  expect(await (await open(broken)).merge()).toMatchObject({ exit: 1, code: "ci-procedure" });
  await merged(deleted(broken));
  expect(await origin()).toMatchObject({ unapplied: [{ plan, state: "held" }] });

  const cancels = `Merging cancels procedure optic: plan ${plan}, which is scheduled`;
  const moved = Object.entries(procedure()).map(([name, text]) => [name.replace("optic", "moved"), text]);
  const move = await open({ ...deleted(procedure()), ...Object.fromEntries(moved) });
  expect(await move.plan()).toMatchObject({ procedure: "optic", procedureNotes: [`${cancels}.`] });

  const revert = await (await open(deleted(procedure()))).review();
  expect(await revert.comment()).toContain(cancels);
  expect(await revert.merge()).toMatchObject({
    procedureNotes: [`This commit cancels procedure optic: plan ${plan}.`],
  });
  expect(await json("bob", "plan", "show", plan)).toMatchObject({ state: "withdrawn" });
  expect([historyOf(r1), mtuOn(r2)]).toEqual([[], "2000"]);
});

test("a refused commit that deletes a procedure cancels it, even while it is being planned", async () => {
  const { r1, open } = await lab("github");
  const pull = await (await open(procedure())).review();
  r1.setFaults([{ id: "read", operation: "get-config", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  const planning = pull.merge();
  await eventually("the read", () => r1.heldBy("read") > 0 || undefined);
  const revert = await open({ "net/procedures/optic/procedure.yaml": null });
  expect(await revert.merge()).toMatchObject({ exit: 1, message: expect.stringContaining("drain.yaml is left") });
  expect(await revert.comment()).toContain("This commit cancels procedure optic");
  r1.releaseFault("read");
  expect((await planning).exit).not.toBe(0);
  await pull.shows("apply", "failure", "is withdrawn");
  expect(historyOf(r1)).toEqual([]);
});

test("later jobs and the status report a procedure whose job was skipped, until it is proposed again", async () => {
  const { r1, open, merged, origin } = await lab("gitlab");
  const id = await (await open(procedure())).mergeWithoutJob("squash");
  const warning = `no job has run procedure net/procedures/optic/procedure.yaml of commit ${id.slice(0, 12)}`;
  expect(await merged(service(2000))).toMatchObject({ exit: 0, procedureNotes: [expect.stringContaining(warning)] });
  expect(await origin()).toMatchObject({ state: "behind", unapplied: [{ commit: { id }, state: "no-job" }] });
  const [[name, text]] = Object.entries(procedure());
  expect(await merged({ [name]: `${text}# Again\n` })).toMatchObject({ exit: 0, procedure: "optic" });
  expect([historyOf(r1), await origin()]).toMatchObject([ONE_RUN, { unapplied: [] }]);
});

test("without a review it waits, its author cannot approve it, and a late revert does not stop it", async () => {
  const { r1, open, json, reaches } = await lab("github");
  const files = procedure([CONFIRM, mtu("r1")]);
  const pull = await open(files);
  const { exit, plan, outcome } = await pull.merge();
  expect([exit, outcome]).toMatchObject([5, { state: "waiting", commitAuthors: ["alice"] }]);
  const approve = (user) => json(user, "plan", "approve", plan, "--digest", outcome.digest, "--no-wait");
  expect(await approve("alice")).toMatchObject({ code: "author" });
  await approve("bob");
  await pull.shows("apply", "pending", "Replace the optic");
  const { procedureNotes } = await (await open(deleted(files))).merge();
  expect(procedureNotes).toEqual([expect.stringContaining(`To stop it, run: tenure plan cancel ${plan}`)]);
  await json("alice", "plan", "continue", plan);
  await reaches(plan, "applied");
  expect(historyOf(r1)).toEqual(ONE_RUN);
});

test("before the merge, it reports the step that waits, and the merge does not run it again", async () => {
  const { r1, open, run, origin } = await lab("gitlab", { apply: "before-merge" });
  const pull = await open(procedure([CONFIRM, mtu("r1")]));
  await pull.plan();
  expect(await pull.apply()).toMatchObject({ code: "ci-not-reviewed" });
  await pull.review();
  const { plan, ...paused } = await pull.apply();
  expect([paused.exit, portOf(r1)]).toEqual([5, "drained -"]);
  await pull.shows("apply", "pending", "Replace the optic");
  expect(await pull.comment()).toContain(`tenure plan continue ${plan} --back`);
  expect(await pull.apply()).toMatchObject({ exit: 5, plan });

  await run("alice", ["plan", "continue", plan]);
  await pull.shows("apply", "success", "is applied");
  expect(await pull.merge()).toMatchObject({ exit: 0 });
  expect(await pull.comment()).toContain(`Plan ${plan} is applied`);
  expect([historyOf(r1), await origin()]).toMatchObject([ONE_RUN, { unapplied: [] }]);
});

test("a stopped procedure fails each further job of its pull request, and is not started again", async () => {
  const { r1, open } = await lab("github", { apply: "before-merge" });
  const pull = await (await open(procedure())).review();
  refuseMtu(r1);
  const { plan, ...stopped } = await pull.apply();
  expect(stopped).toMatchObject({ exit: 1, outcome: { state: "partial" } });
  expect(await pull.comment()).toContain("In effect: step 1 (drain) on r1, which is not reverted yet");
  r1.setFaults([]);
  await pull.push(deleted(procedure()));
  await pull.review();
  expect(await pull.apply()).toMatchObject({ exit: 1, message: expect.stringContaining(`${plan} is partial`) });
  await pull.push(procedure());
  await pull.review();
  expect(await pull.apply()).toMatchObject({ exit: 1, plan });
  expect(await pull.merge()).toMatchObject({ exit: 1, plan });
  expect(historyOf(r1)).toEqual(["drained -"]);
});

test("a procedure that went back does not turn green when its files are restored", async () => {
  const { r1, run, open, merged } = await lab("github");
  refuseMtu(r1);
  const { plan } = await merged(procedure());
  await run("alice", ["plan", "continue", plan, "--back"]);
  await merged(deleted(procedure()));
  expect(await (await open(procedure())).plan()).toMatchObject({ exit: 1, message: expect.stringContaining(plan) });
});

test("going back frees a pull request whose stopped procedure was deleted", async () => {
  const { r1, run, open, reaches } = await lab("github", { apply: "before-merge" });
  const pull = await (await open(procedure())).review();
  refuseMtu(r1);
  const { plan } = await pull.apply();
  await run("alice", ["plan", "continue", plan, "--back"]);
  await reaches(plan, "aborted");
  await pull.push(deleted(procedure()));
  await pull.review();
  expect([(await pull.apply()).exit, portOf(r1)]).toEqual([0, "- -"]);
});

test("the review of a procedure waits for a commit that was merged and is not applied", async () => {
  const { open } = await lab("github");
  const pull = await (await open(procedure())).review();
  await pull.shows("review", "success", "");
  expect(await (await open(service(2000))).merge()).toMatchObject({ exit: 5 });
  await eventually("the comment", async () => (await pull.comment()).includes("could not run yet") || undefined);
});

test("the preview warns of a run of the same procedure outside Git", async () => {
  const { json, directory, open, reaches } = await lab("github");
  const pull = await open(procedure());
  const file = join(directory(await pull.push({})), "procedures/optic/procedure.yaml");
  const { plan, digest } = await json("alice", "plan", "create", "--procedure", file);
  await json("bob", "plan", "approve", plan, "--digest", digest);
  await reaches(plan, "applied");
  expect(await pull.plan()).toMatchObject({ procedureNotes: [expect.stringContaining(`outside Git as plan ${plan}`)] });
});

test("what could apply the file of a step, or has no clear order, is refused", async () => {
  const { r1, run, directory, open, merged, origin } = await lab("github");
  const { "net/procedures/optic/procedure.yaml": file } = procedure();
  const refused = async (files, message, description = undefined) => {
    const error = { exit: 1, code: "ci-procedure", message: expect.stringContaining(message) };
    expect(await (await open(files, description)).plan()).toMatchObject(error);
  };
  await refused({ ...procedure(), ...procedure([mtu("r1")], "other") }, "only one procedure");
  await refused({ ...procedure(), ...service(2000) }, "other changes of net: service core");
  await refused({ ...procedure([], "optic", "../../drain.yaml"), "net/drain.yaml": DRAIN }, "would also be put");
  await refused({ ...procedure(), "net/drain.yaml": DRAIN }, "the directory also has service drain");
  await refused(procedure(), "neither a rollout", "```tenure\nrollout: { canary: r1 }\n```");

  const both = await open({ ...procedure(), ...service(2000) });
  expect(await both.merge()).toMatchObject({ exit: 1, code: "ci-procedure" });
  expect(await merged({})).not.toHaveProperty("procedure");
  expect(await origin()).toMatchObject({ unapplied: [{ commit: { pullRequest: { number: 6 } }, state: "refused" }] });
  const beside = await (await open({ "net/optic.yaml": file, "net/drain.yaml": DRAIN })).push({});
  for (const name of ["", "optic.yaml"]) {
    const { code, err } = await run("alice", ["service", "put", join(directory(beside), name)]);
    expect([code, err]).toEqual([1, expect.stringContaining("tenure plan create --procedure")]);
  }
  expect(historyOf(r1)).toEqual([]);
});
