/** Who decided a revision, and why. */
import * as z from "zod/mini";
import { type Stored, count, described, text, texts } from "./fields.ts";

/** `change`: the request is not known. `record`: desired state was changed without a plan. */
const REVISION_KINDS = [
  ...(["accept", "import", "put", "edit", "remove", "rollback", "revert", "refresh"] as const),
  ...(["decommission", "record", "adopted", "rekey", "change"] as const),
];
export type RevisionKind = (typeof REVISION_KINDS)[number];

/** What was pruned from the history is absent. */
export const revisionFacts = z.strictObject({
  revision: count,
  time: z.optional(text),
  kind: z.optional(z.enum(REVISION_KINDS)),
  plan: z.optional(text),
  author: z.optional(text),
  agent: z.optional(described(text, "The agent that proposed the change.")),
  requestedBy: z.optional(described(text, "The author of its pull request.")),
  title: z.optional(described(text, "The title of its pull request.")),
  approvers: z.optional(texts),
  comment: z.optional(described(text, "The author's comment, else their title, else an approver's comment.")),
});
export type RevisionFacts = Stored<typeof revisionFacts>;
