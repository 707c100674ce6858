/** The tests that every implementation of `Forge` passes. The lab's pages should hold two rows. */
import { expect, test } from "vitest";
import type { Forge } from "../../../server/base/forges/forge.ts";
import { openForge } from "../../../server/base/forges/open-forge.ts";
import type { ForgeLab } from "./forge-lab.ts";

const UNKNOWN = "0123456789abcdef0123456789abcdef01234567";
const TIME: unknown = expect.stringMatching(/^\d{4}-\d\d-\d\dT[\d:]{8}\.\d{3}Z$/u);
const failsWith = (code: string): object => ({ body: { code } });

export function forgeContract(labOf: () => ForgeLab): void {
  const open = (): { lab: ForgeLab; forge: Forge } => ({ lab: labOf(), forge: openForge(labOf().settings) });

  test("a pull request's commits and reviews are read to the last page, and a review stays with its commit", async () => {
    const { lab, forge } = open();
    const branch = "team/vlans#1";
    const first = await lab.push({ by: "alice", branch, files: { a: "1" } });
    const second = await lab.push({ by: "bob", branch, files: { a: "2" }, authorEmail: "guest@example.org" });
    const number = await lab.openPullRequest("alice", branch);
    await lab.review("carol", number, "request-changes");
    await lab.review("bob", number, "approve");
    expect(await forge.reviews(number)).toContainEqual(
      expect.objectContaining({ reviewer: "carol", state: "changes-requested" }),
    );
    const head = await lab.push({ by: "alice", branch, files: { a: "3" } });
    await lab.review("bob", number, "comment");
    await lab.review("carol", number, "approve");

    expect(await forge.branchHead(branch)).toBe(head);
    expect(await forge.pullRequest(number)).toEqual({
      number,
      title: branch,
      state: "open",
      author: "alice",
      baseBranch: "main",
      headCommit: head,
    });
    const commits = await forge.commits(number);
    expect(commits.map(({ commit }) => commit).sort()).toEqual([first, second, head].sort());
    expect(commits.find(({ commit }) => commit === second)).toEqual({
      commit: second,
      author: { email: "guest@example.org" },
      committer: { email: "bob@example.net", login: lab.settings.kind === "gitlab" ? undefined : "bob" },
    });
    expect([...(await forge.reviews(number))].sort((a, b) => a.reviewer.localeCompare(b.reviewer))).toMatchObject([
      { reviewer: "bob", state: "approved", commit: second, time: TIME },
      { reviewer: "carol", state: "approved", commit: head, time: TIME },
    ]);

    await lab.dismiss("carol", number);
    await lab.review("bob", number, "request-changes");
    expect((await forge.reviews(number)).filter(({ state }) => state === "approved")).toEqual([]);
    await lab.closePullRequest(number);
    expect(await forge.pullRequest(number)).toMatchObject({ state: "closed", mergeCommit: undefined });
  });

  test.each(["merge", "squash", "rebase"] as const)("the commit of a %s leads to its pull request", async (style) => {
    const { lab, forge } = open();
    const before = await forge.branchHead("main");
    const first = await lab.push({ by: "alice", branch: style, files: { [style]: "1" } });
    const head = await lab.push({ by: "alice", branch: style, files: { [style]: "2" } });
    const number = await lab.openPullRequest("alice", style);
    expect(await forge.mergedPullRequest(head)).toBeUndefined();
    const merged = await lab.merge("bob", number, style);
    await lab.push({ by: "carol", branch: style, files: { [style]: "after the merge" } });

    expect(await forge.branchHead("main")).toBe(merged);
    const expected = { number, state: "merged", headCommit: head, mergeCommit: merged, mergedAt: TIME };
    expect(await forge.mergedPullRequest(merged)).toMatchObject(expected);
    expect(await forge.pullRequest(number)).toMatchObject(expected);
    expect(await forge.mergedPullRequest(first)).toBeUndefined();
    expect((await forge.commits(number)).map(({ commit }) => commit).sort()).toEqual([first, head].sort());
    expect(await forge.descendsFrom(merged, before)).toBe(true);
  });

  test("a merge into another branch is not a merged pull request, and ancestry follows the history", async () => {
    const { lab, forge } = open();
    const base = await forge.branchHead("main");
    const side = await lab.push({ by: "alice", branch: "unprotected", files: { b: "1" } });
    const other = await lab.push({ by: "alice", branch: "other", files: { c: "1" } });
    const orphan = await lab.push({ by: "alice", branch: "orphan", from: null, files: { d: "1" } });
    const merged = await lab.merge("alice", await lab.openPullRequest("alice", "other", "unprotected"));
    expect(await forge.mergedPullRequest(merged)).toBeUndefined();

    expect(await forge.descendsFrom(base, base)).toBe(true);
    expect(await forge.descendsFrom(merged, other)).toBe(true);
    expect(await forge.descendsFrom(base, side)).toBe(false);
    expect(await forge.descendsFrom(other, side)).toBe(false);
    expect(await forge.descendsFrom(orphan, base)).toBe(false);
    expect(await forge.descendsFrom(base, orphan)).toBe(false);
    expect(await forge.commitsSince(base, orphan, ".")).toMatchObject([{ commit: orphan }]);
  });

  test("the commits that change a directory include a merge that combines two changes of it", async () => {
    const { lab, forge } = open();
    const base = await forge.branchHead("main");
    const files = { "sites/a b/x": "1", "sites/c/x": "1" };
    const side = await lab.push({ by: "alice", branch: "since", files, message: "Add x\n\nWhy" });
    const direct = await lab.push({ by: "alice", branch: "main", files: { "sites/a b/y": "1" } });
    const head = await lab.merge("bob", await lab.openPullRequest("alice", "since"));
    const since = async (directory: string): Promise<string[]> =>
      (await forge.commitsSince(base, head, directory)).map(({ commit }) => commit).sort();
    for (const directory of [".", "sites/a b"]) expect(await since(directory)).toEqual([side, direct, head].sort());
    expect(await since("sites/a")).toEqual([]);
    expect(await forge.commitsSince(base, head, "sites/c")).toEqual([{ commit: side, title: "Add x" }]);
    expect(await forge.commitsSince(head, base, ".")).toEqual([]);
  });

  test("only the token's own marked comment is updated, and a status replaces the one of its name", async () => {
    const { lab, forge } = open();
    const head = await lab.push({ by: "alice", branch: "comments", files: { e: "1" } });
    const number = await lab.openPullRequest("alice", "comments");
    const imitation = "<!-- tenure:plan -->\n\nNo changes.";
    await lab.comment("alice", number, imitation);
    await lab.comment("bob", number, "Looks fine");
    const [created, updated] = await Promise.all([
      forge.putComment(number, "plan", "first"),
      forge.putComment(number, "plan", "é".repeat(forge.commentLimit)),
    ]);
    await forge.putComment(number, "outcome", "applied");
    expect(updated).toEqual({ id: created.id, url: created.url, time: TIME });
    expect(created.url).toContain(`${forge.pullRequestUrl(number)}#`);
    const brief = (body: string): string => body.replace(/é+/gu, (run) => `é*${String(run.length)}`);
    expect((await lab.comments(number)).map(({ by, body }) => ({ by, body: brief(body) }))).toEqual([
      { by: "alice", body: imitation },
      { by: "bob", body: "Looks fine" },
      { by: "tenure", body: `<!-- tenure:plan -->\n\né*${String(forge.commentLimit)}` },
      { by: "tenure", body: "<!-- tenure:outcome -->\n\napplied" },
    ]);

    for (const [step, state] of (["success", "pending", "pending", "success"] as const).entries()) {
      const status = { state, context: "tenure/plan", description: `step ${String(step)}` };
      await forge.setStatus(head, status);
      expect(await lab.statuses(head)).toEqual([status]);
    }
    expect(await forge.newestPullRequest()).toBe(number);
    await forge.setStatus(head, { state: "failure", context: "tenure/plan", description: "x".repeat(300) });
    expect(await lab.statuses(head)).toEqual([
      { context: "tenure/plan", state: "failure", description: `${"x".repeat(137)}...` },
    ]);
  });

  test("an unknown object or a wrong token is an error, never an empty answer", async () => {
    const { lab, forge } = open();
    const main = await forge.branchHead("main");
    for (const ask of [
      () => forge.pullRequest(999),
      () => forge.reviews(999),
      () => forge.branchHead("absent"),
      () => forge.mergedPullRequest(UNKNOWN),
      () => forge.commitsSince(UNKNOWN, main, "."),
      () => forge.descendsFrom(main, UNKNOWN),
      () => forge.descendsFrom(UNKNOWN, main),
      () => openForge({ ...lab.settings, project: "alice/absent" }).mergedPullRequest(main),
    ])
      await expect(ask(), String(ask)).rejects.toMatchObject(failsWith("forge-not-found"));
    await expect(forge.descendsFrom("main", main)).rejects.toMatchObject(failsWith("bad-request"));
    await expect(forge.branchHead("../../../user")).rejects.toMatchObject(failsWith("bad-request"));
    // Any variable that is set serves as a wrong token.
    for (const token of ["env:TENURE_SSH_CONFIG", "env:TENURE_UNSET_FORGE_TOKEN"])
      await expect(openForge({ ...lab.settings, token }).reviews(1)).rejects.toMatchObject(
        failsWith("forge-unauthorized"),
      );
  });
}
