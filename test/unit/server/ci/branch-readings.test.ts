import { expect, test } from "vitest";
import { BranchReadings, listedCommits } from "../../../../server/integrations/origins/branch-readings.ts";

const link = (id, number) => ({ id, pullRequest: { number } });
const job = (id, number) => ({ id: `j-${id}`, commit: link(id, number), result: { kind: "planned" } });

test("a reading asks each question once, and the applied commit does not wait for the held ones", async () => {
  const jobs = ["a", "b", "c", "d"].map(job);
  const plans = jobs.slice(1).map(({ commit }) => ({ view: { state: "held" }, commit: { link: commit } }));
  const known = { origin: "lab/net", applied: { commit: "a" }, jobs, plans, tried: jobs.map(({ commit }) => commit) };
  const readings = new BranchReadings();
  const asked = [];
  const visible = [];
  const answer = (question, reply) => {
    asked.push(question);
    return Promise.resolve(reply);
  };
  const forge = {
    branchHead: () => answer("head", "d"),
    descendsFrom: (commit, ancestor) => answer(`${commit} descends from ${ancestor}`, true),
    commits: (number) => answer(`commits of ${number}`, []),
    commitsSince(base) {
      visible.push(readings.of(known).reading?.head);
      return answer(`since ${base}`, [{ commit: "d", title: "D" }]);
    },
  };
  await readings.read({ forge, settings: { name: "lab", branch: "main" } }, [known]);
  expect(asked).toEqual([...new Set(asked)]);
  expect(visible).toEqual([undefined, "d", "d"]);
});

test("the commits of a pull request do not lack a job while the reading is older than the job of its merge", () => {
  const commits = [{ commit: "part" }, { commit: "merge" }];
  const first = job("first", 1);
  const merge = job("merge", 2);
  const reading = { head: "merge", job: first.id, commits };
  expect(listedCommits({ jobs: [first] }, reading)).toEqual(commits);
  expect(listedCommits({ jobs: [first, merge] }, reading)).toEqual([{ commit: "merge" }]);
  expect(listedCommits({ jobs: [first, merge] }, { ...reading, job: merge.id })).toEqual(commits);
});
