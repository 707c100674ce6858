/** Where a submitted service and the network differ for a reason other than the request. */
import { anyJson, arrayOf, count, described, objectOf, oneOf, text } from "./document-shape.ts";
import type { PlainJson } from "./plain-json.ts";
import { type RevisionFacts, revisionFactsShape } from "./revision-facts.ts";

/**
 * `override`: a later revision changed a node. `revert`: one undid the service's last put or removal. `drift`: the last
 * read of a device lacks its nodes. `unverified`: the state of a device is unknown. `unreadable`: a device could not be
 * read for a repair. `paused`: its inputs changed, but it is paused.
 */
const REASONS = ["override", "revert", "drift", "unverified", "unreadable", "paused"] as const;

export interface Difference {
  readonly service: string;
  readonly reason: (typeof REASONS)[number];
  readonly devices?: readonly string[];
  readonly path?: string;
  /** Set if the service requires no value: `present`, `absent` or a position. */
  readonly requirement?: string;
  readonly required?: PlainJson;
  readonly found?: PlainJson;
  /** The number of further nodes that the decision overrode. */
  readonly more?: number;
  readonly decision?: RevisionFacts;
}

/** Each is absent if it is empty. */
export interface PutNotes {
  readonly notCorrected?: readonly Difference[];
  /** The earlier decisions that the plan undoes. */
  readonly undone?: readonly Difference[];
  /** Warnings about the documents. */
  readonly notices?: readonly string[];
}

const differences = arrayOf(
  objectOf(
    { service: text, reason: oneOf(REASONS) },
    {
      ...{ devices: arrayOf(text), path: text, requirement: text, required: anyJson, found: anyJson },
      ...{ more: count, decision: revisionFactsShape },
    },
  ),
);

export const putNotesShape = {
  notCorrected: described(differences, "Overrides and known drift of the submitted services that the plan leaves."),
  undone: described(differences, "Overrides and reverts that the plan undoes."),
  notices: described(arrayOf(text), "Warnings about the submitted documents."),
};
