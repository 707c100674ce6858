import { expect, test } from "vitest";
import { reviewCoverage } from "../../../plan/approval/commit-reviews.ts";

const policy = { groups: { core: ["a", "c"] }, rules: [] };

test.each([
  ["another person's review", {}, ["a"], "b", "ab", { kind: "approved", mutual: [] }],
  ["the author's own", {}, ["a"], "a", "ab", { kind: "waiting", candidates: ["b"] }],
  ["an author who may approve", { author: "may-approve" }, ["a"], "a", "a", { kind: "approved" }],
  ["two who review each other", {}, ["a", "b"], "ab", "ab", { kind: "approved", mutual: ["a", "b"] }],
  ["one of those two", {}, ["a", "b"], "a", "ab", { kind: "waiting", candidates: ["b"] }],
  ["a commit that both wrote", {}, ["ab"], "ab", "ab", { kind: "impossible" }],
  ["two approvals for each commit", { approvals: 2 }, ["a", "b"], "ab", "abc", { kind: "waiting", candidates: ["c"] }],
  ["a group", { groups: { core: 1 } }, ["a"], "", "abc", { kind: "waiting", candidates: ["c"] }],
  ["a team whose other member cannot review", { teams: { core: 1 } }, ["a"], "b", "ab", { kind: "impossible" }],
  ["the submitter", {}, ["a"], "s", "s", { kind: "impossible" }],
])("case 364: %s", (_, needs, commits, reviewers, approvers, expected) => {
  const coverage = reviewCoverage({
    policy,
    needs: { approvals: 1, author: "may-not-approve", ...needs },
    submitter: "s",
    commits: commits.map((each) => each.split("")),
    reviewers: reviewers.split(""),
    approvers: approvers.split(""),
  });
  expect(coverage).toMatchObject(expected);
});
