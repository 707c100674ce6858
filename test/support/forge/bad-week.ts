/** A team of two on real Gitea, with a protected branch. Every approval of a change in Git is a review on the forge. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { rejects } from "../../faults/cell.ts";
import { eventually } from "../eventually.ts";
import { interfaceXml, mtuOn, startSite } from "../pipeline-site.ts";
import { documents, pool } from "../pool-documents.ts";
import { addUsers } from "./ci-site.ts";
import { createRepository } from "./gitea-repository.ts";
import type { Gitea } from "./gitea-server.ts";

const definition = (name, port, value) => ({
  kind: "definition",
  name,
  version: "1",
  rules: [{ path: `/interfaces/interface[name='${port}']/mtu`, value }],
});
const service = (name, of, target, more = {}) => ({
  [`net/${name}.yaml`]: documents({ kind: "service", name, definition: of, targets: [target], ...more }),
});
const SHARED = {
  "net/shared.yaml": documents(
    pool(2001, 2009),
    definition("jumbo", "eth0", 9000),
    definition("small", "eth0", 4000),
    definition("customer", "eth1", '${allocate("ids")}'),
  ),
};

async function team(gitea: Gitea, apply: string) {
  const forge = await createRepository(gitea, apply);
  const checks = ["plan", "review", ...(apply === "before-merge" ? ["apply"] : [])];
  await gitea.call("alice", "POST", `/repos/alice/${apply}/branch_protections`, {
    rule_name: "main",
    enable_status_check: true,
    status_check_contexts: checks.map((check) => `tenure/${check} (net)`),
  });
  const users = { alice: "alice", bob: "bob" };
  // `--long` waits for the default interval.
  const polling = process.env["TENURE_TEST_LONG"] === undefined && { pollEvery: 1 };
  const site = await startSite({ config: { repositories: [{ ...forge.settings, users, apply, ...polling }] } });
  onTestFinished(() => site.stop());
  const [r1, r2] = await site.imported(["r1", "r2"]);
  const engineer = ["operator", "approver"];
  const { run, json } = await addUsers(site, { ci: ["operator"], alice: engineer, bob: engineer });
  const job = async (verb, clone, ...more) => {
    const { code, out, err } = await run("ci", ["ci", verb, join(await clone, "net"), "--json", ...more]);
    return { ...JSON.parse(out || err), exit: code };
  };

  const origin = async () => (await json("bob", "status")).origins[0];

  async function open(by, branch, files) {
    let head = await forge.push({ by, branch, files });
    const number = await forge.openPullRequest(by, branch);
    const named = ["--pull-request", String(number)];
    const pull = {
      number,
      plan: () => job("plan", forge.checkout("origin/main", head), ...named),
      apply: () => job("apply", forge.checkout(head), ...named),
      push: async (more, merging?) => (head = await forge.push({ by, branch, files: more, merging })),
      status: (check, state) =>
        eventually(
          `${check} to be ${state}`,
          async () => (await forge.statuses(head)).find((each) => each.context.includes(check) && each.state === state),
          { pauseMs: 300 },
        ),
      says: (text) =>
        eventually(
          "the comment",
          async () => {
            expect((await forge.comments(number)).find((each) => each.by === "tenure")?.body).toMatch(text);
            return true;
          },
          { pauseMs: 300 },
        ),
      async review() {
        // Gitea's clock has whole seconds.
        const next = (Math.floor(Date.now() / 1000) + 1) * 1000;
        await eventually("the next second", () => Date.now() >= next || undefined);
        await forge.review(by === "alice" ? "bob" : "alice", number, "approve");
        await pull.status("review", "success");
      },
      cannotMerge: () => expect(forge.merge(by, number)).rejects.toThrow(/status checks/iu),
      merge: async () => job("apply", forge.checkout(await forge.merge(by, number, by === "bob" ? "squash" : "merge"))),
      async land() {
        if (apply === "before-merge") {
          expect(await pull.apply()).toMatchObject({ exit: 0 });
          expect(await origin()).toMatchObject({ applied: { commit: { id: head }, notMerged: true }, unapplied: [] });
        }
        const merged = await pull.merge();
        expect(merged).toMatchObject({ exit: 0, outcome: apply === "before-merge" ? { operations: 0 } : {} });
        await pull.says(/is applied[^]*Approved by/u);
        const { origins, failedPlans } = await json("bob", "status");
        const applied = { commit: { id: merged.commit.id, pullRequest: { title: branch, author: by } } };
        expect([origins, failedPlans]).toMatchObject([[{ state: "up-to-date", applied }], []]);
      },
    };
    expect(await pull.plan()).toMatchObject({ exit: 0, review: { state: "pending" } });
    await pull.review();
    return pull;
  }
  return { r1, r2, open, json, origin };
}

export function badWeek(gitea: () => Gitea): void {
  test.each(["after-merge", "before-merge"])(
    "cases 361 and 363-365: a bad week, applying %s",
    { timeout: 600_000 },
    async (mode) => {
      const { r1, r2, open, json, origin } = await team(gitea(), mode);
      const isBefore = mode === "before-merge";

      // A failed apply, and its repair.
      const first = await open("alice", "jumbo", { ...SHARED, ...service("core", "jumbo", "r1") });
      r1.setFaults([rejects("edit-config")]);
      const failed = await (isBefore ? first.apply() : first.merge());
      expect(failed).toMatchObject({ exit: 1, outcome: { state: "aborted" } });
      const unapplied = isBefore ? [] : [{ commit: { id: failed.commit.id }, state: "aborted" }];
      expect(await origin()).toMatchObject({ state: isBefore ? "unknown" : "behind", unapplied });
      r1.setFaults([]);
      const smaller = service("core", "small", "r1");
      if (isBefore) {
        await first.cannotMerge();
        await first.push(smaller);
        await first.plan();
        expect(await first.apply()).toMatchObject({ exit: 5, code: "ci-not-reviewed" });
        await first.review();
      }
      await (isBefore ? first : await open("bob", "repair", smaller)).land();
      expect(await json("alice", "plan", "retry", failed.plan)).toMatchObject({ code: "superseded" });
      if (!isBefore) await first.says(/aborted and superseded/u);
      expect(mtuOn(r1)).toBe("4000");

      // A night change, accepted by a pull request.
      r1.edit(interfaceXml("eth0", "<mtu>9000</mtu>"));
      await json("bob", "drift");
      await (await open("bob", "night", service("core", "jumbo", "r1"))).land();

      // Two pull requests on one pool.
      const [acme, zeta] = [
        await open("alice", "acme", service("acme", "customer", "r1")),
        await open("bob", "zeta", service("zeta", "customer", "r2")),
      ];
      if (isBefore) {
        await acme.apply();
        await zeta.says(new RegExp(`Waiting: pull request ${acme.number} is applied`, "u"));
        expect(await zeta.apply()).toMatchObject({ exit: 5, code: "ci-origin-held" });
      }
      await acme.land();
      await zeta.says(/Outdated: 2001 of pool ids is now held by service acme/u);
      await zeta.cannotMerge();
      if (isBefore) {
        expect(await zeta.apply()).toMatchObject({ code: "ci-behind" });
        await zeta.push({}, "origin/main");
      }
      expect(await zeta.plan()).toMatchObject({ exit: 0, review: { state: "pending" } });
      await zeta.says(/Can approve: alice[^]*zeta now gets 2002 of pool ids instead of 2001/u);
      await zeta.review();
      await zeta.land();
      expect([mtuOn(r1, "eth1"), mtuOn(r2, "eth1")]).toEqual(["2001", "2002"]);

      // A revert, and a rename.
      await (await open("alice", "revert", { "net/acme.yaml": null })).land();
      r2.clearRpcs();
      const renamed = { "net/zeta.yaml": null, ...service("omega", "customer", "r2", { renamedFrom: "zeta" }) };
      await (await open("bob", "rename", renamed)).land();
      expect([mtuOn(r1), mtuOn(r1, "eth1"), mtuOn(r2, "eth1"), r2.edits()]).toEqual(["9000", undefined, "2002", []]);
    },
  );
}
