import { z } from "zod";
import type { Output } from "../schema.ts";

export const commitId = z.string().regex(/^[0-9a-f]{40}([0-9a-f]{24})?$/u, "expected a full commit hash");

export const commitLink = z
  .object({
    /** The full hash. */
    id: z.string(),
    url: z.string().optional().describe("Present if its repository is configured."),
    pullRequest: z
      .object({
        number: z.int(),
        url: z.string(),
        title: z.string().optional(),
        author: z.string().optional().describe("The user, or the login if it maps to none."),
      })
      .optional(),
  })
  .meta({ id: "Commit" });

/** The people behind a revision, besides its actor. */
export const attribution = {
  requestedBy: z
    .string()
    .optional()
    .describe("The author of the pull request, or else those of the commits, or else that of the change's first plan."),
  plannedAgainBy: z.string().optional().describe("The plan's author, if another person requested the change."),
  agent: z.string().optional().describe("The agent that proposed the change."),
  approvers: z.array(z.string()).optional().describe("Absent if there is no plan, or it was pruned."),
};

const addresses = z.array(z.string().min(1).max(254)).max(500);

export const checkout = z.strictObject({
  id: commitId,
  ancestors: z.array(commitId).max(5000).describe("The newest, and all that `GET /v1/origins` lists."),
  shallow: z.boolean().optional().describe("The clone lacks part of the history."),
  authors: addresses.optional().describe("E-mail addresses."),
  commits: z
    .array(z.strictObject({ id: commitId, authors: addresses }))
    .max(500)
    .optional()
    .describe("The same addresses by commit, newest first."),
  remote: z.string().max(1000).optional().describe("`HOST/PROJECT` of the Git remote."),
});
export type Checkout = Output<typeof checkout>;

export const allowDiverged = z.boolean().optional().describe("Accept files that may lack the last applied commit.");

export const originView = z
  .object({ origin: z.string(), commit: z.string(), revision: z.int() })
  .meta({ id: "Origin" });
