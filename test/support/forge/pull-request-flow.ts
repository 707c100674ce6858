/** The tests of `ci plan` and `ci apply`. They share the Gitea of their test file and one server, and run in order. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import type { BlameLine, RevisionLine } from "../../../contract/api/history/views.ts";
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { eventually } from "../eventually.ts";
import { interfaceXml, mtuOn, mtuPath, mtuService } from "../pipeline-site.ts";
import { type CiSite, startCiSite } from "./ci-site.ts";
import type { Login } from "./forge-lab.ts";
import type { Gitea } from "./gitea-server.ts";
import { mockedForgeTests } from "./mocked-flow.ts";
import { namedCommitTests } from "./named-commit-flow.ts";

const file = (name: string, mtu: number, device = "r1", port = "eth0") => ({
  [`net/${name}.yaml`]: mtuService({ name, definition: `${name}-mtu`, mtu, port, targets: [device] }),
});

export function pullRequestFlow(gitea: () => Gitea): void {
  describe("pull requests", () => {
    let lab: CiSite;
    beforeAll(async () => {
      lab = await startCiSite(gitea());
    });
    afterAll(() => lab.site.stop());

    async function open(branch: string, files: Record<string, string>) {
      const head = await lab.repository.push({ by: "alice", branch, files });
      return { head, number: await lab.repository.openPullRequest("alice", branch) };
    }
    const mergeResult = async (head: string) => join(await lab.repository.checkout("origin/main", head), "net");
    const plan = async (number: number, folder: string) =>
      lab.run("ci", ["ci", "plan", folder, "--pull-request", String(number)]);
    async function approve(by: Login, number: number): Promise<void> {
      // Gitea's clock has whole seconds.
      const second = Math.floor(Date.now() / 1000);
      await eventually("the next second", () => Promise.resolve(Date.now() >= (second + 1) * 1000 || undefined));
      await lab.repository.review(by, number, "approve");
    }
    async function apply(commit: string, ...options: readonly string[]) {
      const folder = join(await lab.repository.checkout(commit), "net");
      const { code, out, err } = await lab.run("ci", ["ci", "apply", folder, "--json", ...options]);
      return { code, err, ...(JSON.parse(out || "{}") as CiJobView & { outcome: PlanDetail }) };
    }
    async function comment(number: number): Promise<string> {
      const own = (await lab.repository.comments(number)).filter(({ by }) => by === "tenure");
      expect(own).toHaveLength(1);
      return own[0]?.body ?? "";
    }
    const status = async (commit: string) =>
      (await lab.repository.statuses(commit))
        .filter(({ context }) => !context.includes("review"))
        .map(({ state }) => state)
        .join();
    const byHand = (user: "alice" | "bob" | "carol", { plan: id, digest }: PlanDetail) =>
      lab.json(user, "plan", "approve", id, "--digest", digest);
    let first: string;

    test("comment, review, merge and apply; history links the commit; the review is not used twice", async () => {
      const { head, number } = await open("first", file("core", 9000));
      const event = join(lab.site.folder, "event.json");
      await writeFile(event, JSON.stringify({ pull_request: { number, head: { sha: head } } }));
      const planned = await lab.run("ci", ["ci", "plan", await mergeResult(head)], { GITHUB_EVENT_PATH: event });
      expect(planned).toMatchObject({ code: 0 });
      const digest = /Change digest: (\w{64})/u.exec(planned.out)?.[1];
      expect(await comment(number)).toMatch(
        new RegExp(`1 change on[^]*Change digest: ${String(digest)}[^]*mtu 9000`, "u"),
      );
      expect(await status(head)).toBe("success");
      expect(await lab.json("ci", "plan", "list")).toEqual([]);

      // Another change on the same device is not this change.
      await byHand("bob", await lab.json("alice", "set", "r1", mtuPath("eth1"), "1700"));
      await approve("bob", number);
      first = await lab.repository.merge("alice", number, "squash");
      const applied = await apply(first);
      expect(applied).toMatchObject({ code: 0, digest, notes: [], outcome: { state: "applied" } });
      expect(mtuOn(lab.devices.r1)).toBe("9000");
      expect(await comment(number)).toMatch(/is applied[^]*r1: applied[^]*Approved by bob/u);
      expect(await status(first)).toBe("success");

      const url = `${lab.repository.settings.url}/alice/flow/commit/${first}`;
      const commit = { id: first, url, pullRequest: { number } };
      expect((await lab.json<RevisionLine[]>("bob", "history"))[0]).toMatchObject({ cause: { commit } });
      expect(await lab.json<BlameLine[]>("bob", "blame", "r1", mtuPath())).toMatchObject([{ commit }]);
      for (const argv of [["history"], ["history", "r1", mtuPath()], ["blame", "r1"], ["audit"]])
        expect((await lab.run("bob", argv)).out).toContain(url);
      const audit = await lab.json<AuditEntry[]>("bob", "audit", "--plan", applied.outcome.plan);
      expect(audit.find(({ action }) => action === "revision.change")).toMatchObject({ commit });
      expect(audit.find(({ action }) => action === "plan.approve")).toMatchObject({
        credential: { kind: "review", id: expect.stringContaining(`/pulls/${String(number)}`) },
      });
      expect(audit.find(({ action }) => action === "plan.approve")?.detail).toMatch(
        new RegExp(`^Review by bob at .* ${head.slice(0, 12)} .*/pulls/${String(number)}$`, "u"),
      );

      await byHand("bob", await lab.json("alice", "plan", "revert", applied.outcome.plan));
      // Without --repair, the revert would stand.
      const replayed = await apply(first, "--repair");
      expect(replayed).toMatchObject({ code: 5, notes: [expect.stringContaining("was applied before")] });
      expect(mtuOn(lab.devices.r1)).toBeUndefined();
      expect(await comment(number)).toContain(applied.outcome.plan);
      await byHand("bob", replayed.outcome);
    });

    test("after a push the review does not count, no author approves by hand, and the outcome survives a restart", async () => {
      const { head, number } = await open("pushed", file("core", 9100));
      await plan(number, await mergeResult(head));
      await approve("bob", number);
      const message = "Raise it\n\nCo-authored-by: Carol <carol@home.example>";
      const pushed = await lab.repository.push({ by: "alice", branch: "pushed", files: file("core", 9200), message });
      expect((await plan(number, await mergeResult(head))).err).toContain("this job is not for");
      await plan(number, await mergeResult(pushed));
      expect(await comment(number)).toContain("9000 -> 9200");
      const merged = await lab.repository.merge("alice", number);
      const waiting = await apply(merged);
      expect(waiting).toMatchObject({
        code: 5,
        notes: [expect.stringMatching(/bob does not count: it approved commit/u)],
      });
      expect(await comment(number)).toMatch(/is waiting[^]*bob does not count/u);
      expect([await status(merged), mtuOn(lab.devices.r1)]).toEqual(["pending", "9000"]);

      await lab.site.worker().shutDown();
      await lab.site.restart();
      const refreshed = await lab.json<PlanDetail>("ci", "plan", "refresh", waiting.outcome.plan);
      for (const author of ["alice", "carol"] as const)
        expect(await byHand(author, refreshed)).toMatchObject({ code: "author" });
      expect(await byHand("bob", refreshed)).toMatchObject({ state: "applied" });
      await eventually("the outcome", async () => (await status(merged)) === "success" || undefined);
      expect(await comment(number)).toContain(`Plan ${refreshed.plan} is applied`);

      const old = await apply(first);
      expect(old.code).toBe(1);
      expect(old.err).toMatch(/does not descend from.*revert service core/u);
    });

    test("a device that changed after the review makes the plan wait", async () => {
      const { head, number } = await open("changed", file("edge", 4000, "r2"));
      await plan(number, await mergeResult(head));
      await approve("bob", number);
      lab.devices.r2.edit(interfaceXml("eth0", "<mtu>1234</mtu>"));
      const merged = await lab.repository.merge("alice", number, "rebase");
      const waiting = await apply(merged);
      expect(waiting).toMatchObject({
        code: 5,
        notes: [
          expect.stringContaining("but the plan now has digest"),
          expect.stringContaining("r2 was changed out of band"),
        ],
      });
      expect(mtuOn(lab.devices.r2)).toBe("1234");
      expect(await byHand("bob", waiting.outcome)).toMatchObject({ state: "applied" });
    });

    test("a later merge passes one that waits for its window, and a revert ends it", async () => {
      const saturday = await open("saturday", file("edge", 4500, "r2"));
      const { outcome: held } = await apply(await lab.repository.merge("alice", saturday.number));
      await lab.json("bob", "plan", "approve", held.plan, "--digest", held.digest, "--at", "+96h", "--until", "+98h");
      const { head, number } = await open("wednesday", { "net/README.md": "Unrelated\n" });
      expect((await plan(number, await mergeResult(head))).code).toBe(0);
      expect(await comment(number)).toMatch(/not in this plan: commit .* is scheduled for the maintenance window/u);
      await approve("bob", number);
      const merged = await lab.repository.merge("alice", number);
      expect(await apply(merged)).toMatchObject({ code: 0, notes: [] });
      expect([await status(merged), mtuOn(lab.devices.r2)]).toEqual(["success", "4000"]);
      expect(await lab.json("bob", "plan", "show", held.plan)).toMatchObject({ state: "held" });

      const revert = await open("never", file("edge", 4000, "r2"));
      expect(await apply(await lab.repository.merge("alice", revert.number))).toMatchObject({ code: 0 });
      expect(mtuOn(lab.devices.r2)).toBe("4000");
    });

    test("the description states a window, and the merge leaves the plan approved and held for it", async () => {
      const { head, number } = await open("stated", file("edge", 4600, "r2"));
      const window = "window: { from: 2090-01-07 22:00, until: 2090-01-08 02:00, zone: Europe/Berlin }";
      await lab.repository.describe(number, `For Saturday.\n\n~~~tenure\n${window}\n~~~`);
      await plan(number, await mergeResult(head));
      await approve("bob", number);
      const merged = await lab.repository.merge("alice", number);
      expect(await apply(merged)).toMatchObject({ code: 5, notes: [], outcome: { state: "held" } });
      expect(await comment(number)).toMatch(/is scheduled, waiting for the maintenance window from .* 2090 21:00/u);
      expect([await status(merged), mtuOn(lab.devices.r2)]).toEqual(["pending", "4000"]);
      const revert = await open("unstated", file("edge", 4000, "r2"));
      expect(await apply(await lab.repository.merge("alice", revert.number))).toMatchObject({ code: 0 });
    });

    test("a branch that is behind and other refusals replace a success; an author's own review does not count", async () => {
      const { number } = await open("behind", file("edge", 4100, "r2"));
      const head = await lab.repository.push({ by: "carol", branch: "behind", files: file("edge", 4200, "r2") });
      const own = join(await lab.repository.checkout(head), "net");
      expect((await plan(number, own)).code).toBe(0);
      await lab.repository.push({ by: "alice", branch: "main", files: { "net/README.md": "Newer\n" } });
      expect((await plan(number, own)).code).toBe(1);
      expect([await status(head), await comment(number)]).toEqual([
        "failure",
        expect.stringContaining("is behind main"),
      ]);

      const folder = await mergeResult(head);
      expect((await plan(number, folder)).code).toBe(0);
      await approve("carol", number);
      await writeFile(join(folder, "extra.yaml"), "kind: service\n");
      expect((await plan(number, folder)).code).toBe(1);
      expect([await status(head), await comment(number)]).toEqual([
        "failure",
        expect.stringContaining("net/extra.yaml"),
      ]);

      const waiting = await apply(await lab.repository.merge("alice", number));
      expect(waiting).toMatchObject({ code: 5, notes: [expect.stringContaining("carol is an author of the commits")] });
      expect(mtuOn(lab.devices.r2)).toBe("4000");
    });

    mockedForgeTests(() => lab);
    namedCommitTests(() => lab);
  });
}
