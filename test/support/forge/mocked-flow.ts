/** The flow on the mocks of GitHub and GitLab, through the API, where a job can send any files. */
import { expect, test, onTestFinished } from "vitest";
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { openForge } from "../../../server/base/forges/open-forge.ts";
import { eventually } from "../eventually.ts";
import { mtuOn, mtuService } from "../pipeline-site.ts";
import { documents } from "../pool-documents.ts";
import type { CiSite } from "./ci-site.ts";
import { rejects } from "../../faults/cell.ts";

export function mockedForgeTests(site: () => CiSite): void {
  async function pullRequest(kind: "github" | "gitlab", branch: string, into = "main", authorEmail?: string) {
    const { mocks, call } = site();
    const forge = mocks[kind];
    const base = await openForge(forge.settings).branchHead("main");
    const head = await forge.push({
      by: "alice",
      branch,
      files: {},
      ...(authorEmail !== undefined && { authorEmail }),
    });
    const number = await forge.openPullRequest("alice", branch, into);
    const port = kind === "github" ? "eth0" : "eth1";
    async function job(verb: string, id: string, mtu: number, more: object = {}, options = {}): Promise<CiJobView> {
      const text = mtuService({ name: kind, definition: `${kind}-mtu`, port, mtu, targets: ["r3"] });
      const applied = (await call<{ commit: string }[]>("/origins")).map(({ commit }) => commit);
      const checkout = { id, ancestors: [base, ...applied] };
      const content = { files: [{ name: "net/a.yaml", text }], options };
      const started = await call<CiJobView>(`/ci/${verb}`, {
        repository: kind,
        directory: "net",
        checkout,
        content,
        ...more,
      });
      return "job" in started ? call(`/ci/jobs/${started.job}?wait=25`) : started;
    }
    return {
      forge,
      number,
      head,
      job,
      plan: (mtu: number, more = {}) => job("plan", head, mtu, { pullRequest: number, ...more }),
      apply: (commit: string, mtu: number, options = {}) => job("apply", commit, mtu, {}, options),
      state: async ({ plan = "" }: CiJobView) =>
        (await call<PlanDetail>(`/plans/${plan}?after=applying&wait=25`)).state,
      mtu: () => mtuOn(site().devices.r3, port),
    };
  }

  test.each(["github", "gitlab"] as const)(
    "%s: only the files and options shown before the review are approved",
    async (kind) => {
      const pull = await pullRequest(kind, "reviewed");
      const { forge, number } = pull;
      await pull.plan(2000);
      await forge.review("tenure", number, "approve");
      await forge.review("bob", number, "approve");
      await pull.plan(2666);
      const merged = await forge.merge("alice", number);
      const otherFiles = await pull.apply(merged, 2666);
      const otherOptions = await pull.apply(merged, 2000, { serviceChecks: "skip" });
      for (const job of [otherFiles, otherOptions])
        expect(job.notes.join()).toMatch(/bob does not count: it approved digest/u);

      forge.alter = (path, reply) => (/reviews|approvals/u.test(path) ? { status: 200, body: "<html>" } : reply);
      const unread = await pull.apply(merged, 2000);
      forge.alter = (_path, reply) => reply;
      expect([await pull.state(unread), unread.notes]).toEqual([
        "waiting",
        [expect.stringContaining("Repeat the job")],
      ]);

      const approved = await pull.apply(merged, 2000);
      expect(approved.notes).toEqual(["The review by tenure does not count: tenure needs the role approver."]);
      expect([await pull.state(approved), pull.mtu(), await pull.state(unread)]).toEqual([
        "applied",
        "2000",
        "withdrawn",
      ]);
      await eventually("the outcome", async () => (await forge.statuses(merged))[0]?.state === "success" || undefined);
      expect(await forge.comments(number)).toMatchObject([{ body: expect.stringContaining("is applied") as unknown }]);
    },
  );

  test("a compile error, a plan swapped before the review, and a directory that is not listed", async () => {
    const pull = await pullRequest("github", "swapped");
    await pull.plan(2100);
    expect(await pull.plan(1)).toMatchObject({ state: "refused", reported: "refused" });
    expect(await pull.forge.statuses(pull.head)).toMatchObject([{ state: "failure" }, { state: "pending" }]);
    expect(await pull.plan(2100, { directory: "other" })).toMatchObject({ code: "ci-directory" });
    await pull.plan(2666);
    await pull.forge.review("bob", pull.number, "approve");
    const job = await pull.apply(await pull.forge.merge("alice", pull.number), 2666);
    expect([await pull.state(job), job.notes]).toEqual(["waiting", [expect.stringContaining("another plan")]]);
  });

  test("case 362: a pause that would stop the apply is in the comment, and fails the status", async () => {
    const pull = await pullRequest("github", "paused");
    const blocker = "r3 is paused. Run: tenure device resume r3";
    await site().call("/devices/r3/pause", {});
    const blocked = await pull.plan(2120);
    await site().call("/devices/r3/resume", {});
    expect(blocked).toMatchObject({ state: "planned", blockers: [blocker] });
    expect(await pull.forge.statuses(pull.head)).toMatchObject([
      { state: "failure", description: expect.stringContaining(blocker) as unknown },
      { state: "pending" },
    ]);
    expect(await pull.forge.comments(pull.number)).toMatchObject([
      { body: expect.stringContaining(blocker) as unknown },
    ]);
    expect(await pull.plan(2120)).not.toHaveProperty("blockers");
    expect(await pull.forge.statuses(pull.head)).toMatchObject([{ state: "success" }, { state: "pending" }]);
  });

  test("case 334: no review approves the prune of a service that the pull request moves to another directory", async () => {
    const rules = [{ path: "/interfaces/interface[name='eth1']/description", value: "roaming" }];
    const text = documents(
      { kind: "definition", name: "roaming", version: "1", rules },
      { kind: "service", name: "roaming", definition: "roaming", targets: ["r3"] },
    );
    const holding = (directory: string, content = text) => ({
      directory,
      content: { files: [{ name: `${directory}/a.yaml`, text: content }], options: {} },
    });
    const first = await pullRequest("gitlab", "in-ams");
    await first.plan(0, holding("ams"));
    await first.forge.review("bob", first.number, "approve");
    const created = await first.job("apply", await first.forge.merge("alice", first.number), 0, holding("ams"));
    expect(await first.state(created)).toBe("applied");

    const pull = await pullRequest("gitlab", "to-fra");
    const emptied = holding("ams", documents({ kind: "definition", name: "roaming", version: "1", rules }));
    await pull.plan(0, holding("fra"));
    const { job } = await pull.plan(0, emptied);
    const warning = "removes service roaming, which the plan for fra moves";
    expect((await pull.forge.comments(pull.number)).map(({ body }) => body).join()).toContain(warning);
    expect((await site().run("bob", ["ci", "show", job])).out.replace(/\s+/gu, " ")).toContain(warning);
    await pull.forge.review("bob", pull.number, "approve");
    const merged = await pull.forge.merge("alice", pull.number);
    const pruning = await pull.job("apply", merged, 0, emptied);
    expect([await pull.state(pruning), pruning.notes]).toEqual(["waiting", [expect.stringContaining(warning)]]);
    expect(await pull.state(await pull.job("apply", merged, 0, holding("fra")))).toBe("applied");
  });

  test("no review counts for a commit whose author is unknown", async () => {
    const pull = await pullRequest("github", "unknown", "main", "bob@laptop.example");
    await pull.plan(2150);
    await pull.forge.review("bob", pull.number, "approve");
    const job = await pull.apply(await pull.forge.merge("alice", pull.number), 2150);
    expect(await pull.state(job)).toBe("waiting");
    expect(job.notes.join()).toContain("a reviewer may have written the commits of bob@laptop.example");
  });

  test("the comment has compliance warnings and errors, and ci show prints the plan", async () => {
    const pull = await pullRequest("github", "rules");
    const planWith = (severity: string) => {
      const rule = `kind: compliance\nname: jumbo\ndevices: r3\npath: /interfaces/interface/mtu\ncondition: value >= 9000\nseverity: ${severity}\n`;
      const service = mtuService({
        name: "github",
        definition: "github-mtu",
        port: "eth0",
        mtu: 2170,
        targets: ["r3"],
      });
      const files = [
        { name: "net/a.yaml", text: service },
        { name: "net/rule.yaml", text: rule },
      ];
      return pull.plan(2170, { content: { files, options: {} } });
    };
    const shown = async () => [
      (await pull.forge.statuses(pull.head))[0]?.state,
      (await pull.forge.comments(pull.number))[0]?.body,
    ];
    const finding: unknown = expect.stringContaining("violates compliance rule jumbo");
    const { job } = await planWith("warning");
    expect(await shown()).toEqual(["success", finding]);
    expect(await site().run("bob", ["ci", "show", job])).toMatchObject({ code: 0, out: finding });
    await planWith("error");
    expect(await shown()).toEqual(["failure", finding]);
  });

  test("a review of a pull request into another branch does not count", async () => {
    await site().mocks.github.push({ by: "alice", branch: "side", files: {} });
    const pull = await pullRequest("github", "unprotected", "side");
    expect(await pull.plan(2200)).toMatchObject({ error: { code: "ci-wrong-branch" } });
    await pull.forge.review("bob", pull.number, "approve");
    const job = await pull.apply(await pull.forge.merge("alice", pull.number), 2200);
    expect([await pull.state(job), job.notes]).toEqual([
      "waiting",
      [expect.stringContaining("not on the branch main")],
    ]);
  });

  test("a failed plan is reported as such, late if the forge is down, and has used its review", async () => {
    const pull = await pullRequest("gitlab", "failing");
    const { forge, number } = pull;
    await pull.plan(2300);
    await forge.review("bob", number, "approve");
    const merged = await forge.merge("alice", number);
    site().devices.r3.setFaults([rejects("edit-config")]);
    onTestFinished(() => site().devices.r3.setFaults([]));
    forge.alter = (path, reply) => (path.includes("notes") ? { status: 502, body: "<html>" } : reply);
    const job = await pull.apply(merged, 2300);
    expect([await pull.state(job), job.reportError?.code]).toEqual(["aborted", expect.stringMatching(/^forge-/u)]);
    forge.alter = (_path, reply) => reply;
    await eventually(
      "the outcome",
      async () => (await forge.comments(number))[0]?.body.includes("is aborted") === true || undefined,
    );
    expect(await forge.statuses(merged)).toMatchObject([{ state: "failure" }]);
    expect((await pull.apply(merged, 2300)).notes).toEqual([expect.stringContaining("already used")]);
  });
}
