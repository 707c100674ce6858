import { expect, test } from "vitest";
import { remoteName } from "../../../../client/cli/ci/git-checkout.ts";
import { jobEvent } from "../../../../client/cli/ci/job-environment.ts";
import type { PlanReview } from "../../../../plan/review/review.ts";
import type { CiJob } from "../../../../server/integrations/ci/ci-log.ts";
import { type ReviewQuestion, countReviews } from "../../../../server/integrations/ci/count-reviews.ts";
import { type PlanFacts, outcomeReport, refusalReport } from "../../../../server/integrations/ci/report-text.ts";
import type { Review } from "../../../../server/base/forges/forge.ts";

const at = (second: number): string => new Date(Date.UTC(2030, 0, 1, 0, 0, second)).toISOString();
const review: Review = { reviewer: "bob", state: "approved", commit: "head", time: at(10) };
const shown = { commit: "head", digest: "good", input: "files", time: at(5) };
const other = { ...shown, digest: "other", time: at(7) };
const QUESTION: ReviewQuestion = {
  pull: {
    number: 1,
    state: "merged",
    author: "alice",
    baseBranch: "main",
    headCommit: "head",
    mergeCommit: "m",
    mergedAt: at(20),
  },
  reviews: [review],
  shown: [shown],
  digest: "good",
  userOf: (login) => (login === "bob" ? "robert" : undefined),
  now: Date.parse(at(30)),
};

test.each<[string, Partial<ReviewQuestion>]>([
  ["the digest was shown before it", {}],
  ["another plan was shown after it", { shown: [shown, { ...other, input: "x", time: at(11) }] }],
  ["the same files had another plan earlier", { shown: [{ ...other, time: at(1) }, shown] }],
  ["an earlier commit had another plan", { shown: [{ ...other, commit: "old", input: "x", time: at(1) }, shown] }],
])("a review counts if %s", (_name, change) => {
  expect(countReviews({ ...QUESTION, ...change })).toEqual({ approvals: [{ user: "robert", review }], notes: [] });
});

test("a review of an earlier commit counts only for the same change, and only while it is not spent", () => {
  const earlier = { ...shown, commit: "old" };
  const question = {
    ...QUESTION,
    reviews: [{ ...review, commit: "old" }],
    shown: [earlier],
    acceptsEarlierCommits: true,
  };
  const counts = (change: Partial<ReviewQuestion>) => countReviews({ ...question, ...change }).approvals.length;
  expect(counts({})).toBe(1);
  expect(counts({ digest: "of another format", differences: new Map([[earlier, []]]) })).toBe(1);
  expect(counts({ differences: new Map([[earlier, ["r1: other commands"]]]) })).toBe(0);
  expect(counts({ acceptsEarlierCommits: false })).toBe(0);
  expect(counts({ shown: [shown] })).toBe(0);
});

test.each<[string, Partial<ReviewQuestion>]>([
  ["has no approving review", { reviews: [] }],
  ["dismissed", { reviews: [{ ...review, state: "dismissed" }] }],
  ["eve requested changes", { reviews: [review, { ...review, reviewer: "eve", state: "changes-requested" }] }],
  ["maps to no user", { reviews: [{ ...review, reviewer: "robert" }] }],
  ["which commit", { reviews: [{ ...review, commit: undefined }] }],
  ["approved commit old", { reviews: [{ ...review, commit: "old" }] }],
  ["after the merge", { reviews: [{ ...review, time: at(21) }] }],
  ["did not show a plan", { shown: [] }],
  ["did not show a plan", { shown: [{ ...shown, time: at(10) }] }],
  [
    "did not show a plan",
    {
      shown: [
        { ...shown, commit: "rebased" },
        { ...shown, time: at(12) },
      ],
    },
  ],
  ["did not show a plan", { shown: [shown, { ...other, digest: undefined }] }],
  ["did not show a plan", { shown: [shown, { ...other, isUnconfirmed: true }] }],
  ["approved digest other", { shown: [shown, other] }],
  ["another plan", { shown: [{ ...other, input: "x", time: at(1) }, shown] }],
  ["may have written the commits of b@home.example", { unknownAuthors: ["b@home.example"] }],
  ["was a draft", { reviews: [{ ...review, latestTime: at(15) }], shown: [shown, { ...other, time: at(12) }] }],
  ["after the merge", { reviews: [{ ...review, latestTime: at(21) }] }],
  ["24 hours", { now: Date.parse(at(21 + 86_400)) }],
  ["expiresAfter", { expiresAfterMs: 20_000 }],
])("no review counts, case %#: %s", (reason, change) => {
  expect(countReviews({ ...QUESTION, ...change })).toEqual({ approvals: [], notes: [expect.stringContaining(reason)] });
});

const job: CiJob = {
  id: "j",
  kind: "plan",
  repository: "r",
  directory: "@all",
  commit: { id: "c" },
  created: 0,
  authors: [],
  notes: [],
};

test("a partial plan fails the status, and the comment names each device's outcome", () => {
  const facts: PlanFacts = {
    plan: "p-1",
    digest: "d",
    state: "partial",
    approvers: ["bob"],
    outcomes: [
      { name: "r1", kind: "applied" },
      { name: "r2", kind: "unknown", message: "no reply" },
    ],
    earlier: [],
  };
  const totals = { create: 2, update: 0, delete: 0, move: 0, devices: 2 };
  const empty: PlanReview = {
    terms: [],
    limits: [],
    blocks: [],
    warnings: [],
    breaks: [],
    foldedWarnings: [],
    impact: {},
    totals,
    summary: "",
  };
  const {
    statuses: [{ state, description }],
    text,
  } = outcomeReport(job, facts, { review: empty, limit: 2000 });
  expect([state, description]).toEqual(["failure", "Plan p-1 is partial"]);
  expect(text).toMatch(/r1: applied\n.*r2: unknown: no reply/u);
});

test("a refusal fits a comment, and its text stays in a code block", () => {
  const diagnostic = { code: "x", severity: "error" as const, message: "```\n/merge ".repeat(50), places: [] };
  const {
    text,
    statuses: [{ state }],
  } = refusalReport(job, {
    code: "Refused",
    message: "m",
    diagnostics: Array.from({ length: 500 }, () => diagnostic),
  });
  expect([state, text.length < 30_000]).toEqual(["failure", true]);
  expect(text).toMatch(/^## No plan for `@all` at c\n\n````text\n[^]*has the rest\n````\n$/u);
  expect(text).not.toMatch(/^\/merge/mu);
});

test.each([
  ["https://ci:secret@git.example.net:3000/net/intent.git", "git.example.net/net/intent"],
  ["git@git.example.net:net/core/intent.git", "git.example.net/net/core/intent"],
  ["ssh://git@git.example.net:2222/net/intent/", "git.example.net/net/intent"],
  ["/srv/intent.git", undefined],
])("the remote %s is sent without credentials", (url, name) => {
  expect(remoteName(url)).toBe(name);
});

test("GitLab names the head in one of two variables", async () => {
  const detached = { CI_MERGE_REQUEST_IID: "7", CI_COMMIT_SHA: "a", CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: "" };
  expect(await jobEvent(detached)).toEqual({ number: "7", head: "a" });
  expect(await jobEvent({ ...detached, CI_MERGE_REQUEST_SOURCE_BRANCH_SHA: "b" })).toMatchObject({ head: "b" });
});
