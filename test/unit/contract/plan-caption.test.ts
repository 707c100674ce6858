import { expect, test } from "vitest";
import { planCaption } from "../../../contract/attribution.ts";
import type { PutCommit } from "../../../contract/commit.ts";

test("the plan of a pull request has its title and its author", () => {
  const commit = {
    link: { pullRequest: { title: "Jumbo frames", author: "operator1" } },
    authors: ["operator2"],
  } as PutCommit;
  expect(planCaption("ci", { title: "update uplinks" }, commit)).toEqual({
    title: "Jumbo frames",
    author: "operator1 via ci",
  });
});

test("the plan of a pushed commit names the commit's authors", () => {
  const commit = { link: {}, authors: ["operator2"] } as PutCommit;
  expect(planCaption("ci", { title: "update uplinks" }, commit)).toEqual({
    title: "update uplinks",
    author: "operator2 via ci",
  });
});
