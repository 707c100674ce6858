/** Who decided a revision, and why. */
import { arrayOf, count, objectOf, oneOf, text } from "./document-shape.ts";

/** `change`: the request is not known. `record`: desired state was changed without a plan. */
export const REVISION_KINDS = [
  ...(["accept", "import", "put", "edit", "remove", "rollback", "revert"] as const),
  ...(["decommission", "record", "adopted", "rekey", "change"] as const),
];
export type RevisionKind = (typeof REVISION_KINDS)[number];

/** What was pruned from the history is absent. */
export interface RevisionFacts {
  readonly revision: number;
  readonly time?: string | undefined;
  readonly kind?: RevisionKind | undefined;
  readonly plan?: string | undefined;
  readonly author?: string | undefined;
  readonly approvers?: readonly string[] | undefined;
  /** The author's comment, else the title that they gave, else the first comment of an approver. */
  readonly comment?: string | undefined;
}

export const revisionFactsShape = objectOf(
  { revision: count },
  { time: text, kind: oneOf(REVISION_KINDS), plan: text, author: text, approvers: arrayOf(text), comment: text },
);
