import { afterAll, beforeAll, expect, test } from "vitest";
import { checkSetup } from "../../server/integrations/ci/check-setup.ts";
import { openForge } from "../../server/base/forges/open-forge.ts";
import { eventually } from "../support/eventually.ts";
import { forgeContract } from "../support/forge/forge-contract.ts";
import { type GiteaRepository, createRepository } from "../support/forge/gitea-repository.ts";
import { type Gitea, missingGitea, startGitea } from "../support/forge/gitea-server.ts";
import { describePeer } from "../support/peer-suite.ts";

describePeer("Gitea", missingGitea, () => {
  let gitea: Gitea;
  let lab: GiteaRepository;
  beforeAll(async () => {
    gitea = await startGitea({ pageSize: 2 });
    lab = await createRepository(gitea, "network");
  });
  afterAll(() => gitea.close());

  forgeContract(() => lab);

  test("a review that was a draft has both its times", async () => {
    await lab.push({ by: "alice", branch: "slow", files: { s: "1" } });
    const number = await lab.openPullRequest("alice", "slow");
    const reviews = `/repos/${lab.settings.project}/pulls/${String(number)}/reviews`;
    await gitea.call("bob", "POST", reviews, { event: "PENDING", body: "?" });
    const next = (Math.floor(Date.now() / 1000) + 1) * 1000;
    await eventually("the next second", () => Promise.resolve(Date.now() >= next || undefined));
    await lab.review("bob", number, "approve");
    const [review] = await openForge(lab.settings).reviews(number);
    expect(Date.parse(review?.time ?? "")).toBeLessThan(next);
    expect(Date.parse(review?.latestTime ?? "")).toBeGreaterThanOrEqual(next);
  });

  test("the documented token serves a protected branch and a fork, and the check finds a missing right", async () => {
    const { settings, statuses } = await createRepository(gitea, "guarded");
    const [forge, repo] = [openForge(settings), `/repos/${settings.project}`];
    const problems = async () => (await checkSetup({ forge, settings })).checks.filter(({ result }) => result !== "ok");
    expect(await problems()).toMatchObject([{ result: "warning" }, { message: "main is not protected" }]);
    const required = ["tenure/plan (net)", "tenure/review (net)"];
    await gitea.call("alice", "POST", `${repo}/branch_protections`, {
      rule_name: "main",
      enable_status_check: true,
      status_check_contexts: required,
    });
    await gitea.call("bob", "POST", `${repo}/forks`, {});
    await gitea.call("bob", "POST", "/repos/bob/guarded/contents/net/a", { content: "MQ==" });
    await gitea.call("bob", "POST", `${repo}/pulls`, { head: "bob:main", base: "main", title: "From a fork" });
    expect(await problems()).toEqual([]);
    const [{ commit }] = await forge.commits(1);
    expect(await forge.commitsSince(await forge.branchHead("main"), commit, "net")).toMatchObject([{ commit }]);
    await forge.setStatus(commit, { state: "success", context: required[0], description: "" });
    expect(await statuses(commit)).toMatchObject([{ state: "success" }]);
    await gitea.call("alice", "PUT", `${repo}/collaborators/tenure`, { permission: "read" });
    expect(await problems()).toMatchObject([{ result: "failed", remedy: expect.stringContaining("write access") }]);
  });

  test("a page of drafts that the token cannot see does not end the reviews; web URLs exist", async () => {
    const forge = openForge(lab.settings);
    const head = await lab.push({ by: "alice", branch: "drafts", files: { f: "1" } });
    const number = await lab.openPullRequest("alice", "drafts");
    const pull = `/repos/${lab.settings.project}/pulls/${String(number)}`;
    await lab.review("bob", number, "approve");
    await lab.review("bob", number, "comment");
    for (const by of ["alice", "carol"])
      await gitea.call(by, "POST", `${pull}/reviews`, { event: "PENDING", body: "?" });
    await lab.review("bob", number, "request-changes");
    expect(await forge.reviews(number)).toMatchObject([{ reviewer: "bob", state: "changes-requested" }]);

    expect(await gitea.call("bob", "GET", pull)).toMatchObject({ html_url: forge.pullRequestUrl(number) });
    expect(await gitea.call("bob", "GET", `/repos/${lab.settings.project}/git/commits/${head}`)).toMatchObject({
      html_url: forge.commitUrl(head),
    });
  });
});
