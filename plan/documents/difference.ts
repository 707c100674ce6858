/** Where a submitted service and the network differ for a reason other than the request. */
import * as z from "zod/mini";
import { type Stored, anyJson, count, optional, text, texts } from "./fields.ts";
import { revisionFacts } from "./revision-facts.ts";

const difference = z.strictObject({
  service: text,
  /**
   * `override`: a later revision changed a node. `revert`: one undid the service's last put or removal. `drift`: the last
   * read of a device lacks its nodes. `unverified`: the state of a device is unknown. `unreadable`: a device could not be
   * read for a repair. `paused`: its inputs changed, but it is paused.
   */
  reason: z.enum(["override", "revert", "drift", "unverified", "unreadable", "paused"]),
  devices: optional(texts),
  path: optional(text),
  /** Set if the service requires no value: `present`, `absent` or a position. */
  requirement: optional(text),
  required: optional(anyJson),
  found: optional(anyJson),
  /** The number of further nodes that the decision overrode. */
  more: optional(count),
  decision: optional(revisionFacts),
});
export type Difference = Stored<typeof difference>;

/** Each is absent if it is empty. */
export const putNotes = z.strictObject({
  notCorrected: optional(
    z.array(difference),
    "Overrides and known drift of the submitted services that the plan leaves.",
  ),
  undone: optional(z.array(difference), "Overrides and reverts that the plan undoes."),
  withoutFile: optional(
    texts,
    "Stored definitions, pools and rules of the submitted directories whose files are gone.",
  ),
  notices: optional(texts, "Warnings about the submitted documents."),
});
export type PutNotes = Stored<typeof putNotes>;
