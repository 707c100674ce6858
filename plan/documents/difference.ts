/** Where a submitted service and the network differ for a reason other than the request. */
import * as z from "zod/mini";
import { type Stored, anyJson, count, optional, text, texts } from "./fields.ts";
import { revisionFacts } from "./revision-facts.ts";
import type { FileEdit } from "./file-edits.ts";

const difference = z.strictObject({
  service: text,
  /**
   * `override`: a later revision changed a node. `revert`: one undid or replaced the put of the service's file, or its
   * removal; `decision.kind` says how. `drift`: the last
   * read of a device lacks its nodes. `unverified`: the state of a device is unknown. `unreadable`: a device could not be
   * read for a repair. `paused`: its inputs changed, but it is paused.
   */
  reason: z.enum(["override", "revert", "drift", "unverified", "unreadable", "paused"]),
  devices: optional(texts),
  path: optional(text),
  /** Set if the service requires no value: `present`, `absent` or a position. */
  requirement: optional(text),
  /** Of an override: the value. Of a newer put: a `FileRemedy`. */
  required: optional(anyJson),
  found: optional(anyJson),
  /** The number of further nodes that the decision overrode. */
  more: optional(count),
  decision: optional(revisionFacts),
});
export type Difference = Stored<typeof difference>;

/** How a file comes to agree with a newer put. */
export interface FileRemedy {
  /** What is newer. For a definition, the difference has its stored name as `service`. */
  readonly kind: "service" | "definition" | "removal";
  readonly file: string;
  readonly edits: readonly FileEdit[];
}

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

/** Known when a put is proposed, and not stored in its plan's header. */
export interface PutDirectories {
  /** The origins that were put. Only if something is not corrected. */
  readonly directories?: readonly string[] | undefined;
}
