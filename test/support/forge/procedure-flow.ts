/** Procedures in pull requests, on the Gitea of the test file and on real Temporal. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { stringify } from "yaml";
import type { CiJobView } from "../../../contract/api/ci/views.ts";
import { eventually } from "../eventually.ts";
import { startSite } from "../pipeline-site.ts";
import { UNDRAIN, drain, historyOf, mtu } from "../procedure-lab.ts";
import { addUsers } from "./ci-site.ts";
import { createRepository } from "./gitea-repository.ts";
import type { Gitea } from "./gitea-server.ts";

export function procedureFlow(gitea: () => Gitea): void {
  test("a reviewed procedure runs once, and a rebase does not hide one that had no preview", async () => {
    const repository = await createRepository(gitea(), "procedures");
    const site = await startSite({ engine: "temporal", config: { repositories: [repository.settings] } });
    onTestFinished(() => site.stop());
    const [r1] = await site.imported(["r1"]);
    const { run } = await addUsers(site, { ci: ["operator"], alice: ["admin"], bob: ["approver"] });
    async function job(verb: string, folder: string, ...flags: string[]) {
      const { code, out, err } = await run("ci", ["ci", verb, join(folder, "net"), ...flags, "--json"]);
      return { exit: code, ...(JSON.parse(out || err) as CiJobView) };
    }
    async function open(name: string, value: number) {
      const text = stringify({ kind: "procedure", name, steps: [drain("r1"), mtu("r1", value), UNDRAIN] });
      await repository.push({ by: "alice", branch: name, files: { [`net/procedures/${name}.yaml`]: text } });
      const head = await repository.push({ by: "alice", branch: name, files: { [`${name}.md`]: "Notes\n" } });
      return { head, number: await repository.openPullRequest("alice", name) };
    }
    const optic = await open("optic", 9000);
    const card = await open("card", 8000);

    const preview = await job("plan", await repository.checkout(optic.head), "--pull-request", String(optic.number));
    expect(preview).toMatchObject({ exit: 0, procedure: "optic", review: { state: "pending" } });
    // Gitea's clock has whole seconds.
    const next = (Math.floor(Date.now() / 1000) + 1) * 1000;
    await eventually("the next second", () => Date.now() >= next || undefined);
    await repository.review("bob", optic.number, "approve");
    const merged = await repository.merge("alice", optic.number);
    const folder = await repository.checkout(merged);
    expect(await job("apply", folder)).toMatchObject({ exit: 0, outcome: { state: "applied", approvers: ["bob"] } });
    expect(await job("apply", folder)).toMatchObject({
      exit: 0,
      procedureNotes: [expect.stringContaining("does not run again")],
    });
    expect(await repository.statuses(merged)).toMatchObject([{ context: "tenure/apply (net)", state: "success" }]);
    expect(await repository.comments(optic.number)).toMatchObject([
      { body: expect.stringContaining("is applied: procedure optic") },
    ]);

    const rebased = await repository.checkout(await repository.merge("alice", card.number, "rebase"));
    expect(await job("apply", rebased)).toMatchObject({ exit: 5, procedure: "card" });
    expect(await job("apply", rebased)).toMatchObject({ exit: 5, procedure: "card" });
    expect(historyOf(r1)).toEqual(["drained -", "drained 9000", "- 9000"]);
  });
}
