/** Responses that arrange plans, configuration and services for reading, a page at a time. */
import type { DiffLine, PlanReview } from "../../plan/review/review.ts";
import type { ReviewRow } from "../../plan/review/review-rows.ts";
import type { LinkRelation } from "../../services/desired-state.ts";
import type { BlameLine } from "../api.ts";

export interface Page<Row> {
  readonly offset: number;
  /** Rows on all pages. */
  readonly total: number;
  readonly rows: readonly Row[];
}

export interface PlanReviewPage extends Page<ReviewRow>, Omit<PlanReview, "blocks"> {
  /** Digest of the plan that these rows show. */
  readonly digest: string;
  /** The heading and parents of the first row. */
  readonly above: readonly DiffLine["text"][];
  /** Warnings beyond those in `warnings`; they are the last rows. */
  readonly moreWarnings: number;
}

export interface ConfigurationNode {
  readonly path: string;
  readonly label: string;
  readonly hasChildren: boolean;
  /** Absent for a non-presence container. */
  readonly blame?: BlameLine | undefined;
}

export interface ServiceUse {
  readonly service: string;
  readonly relation: LinkRelation;
  readonly absent?: true | undefined;
}

/** A path that a service owns or depends on, on all devices where the same other services use it. */
export interface ServiceNode {
  readonly path: string;
  readonly relation: LinkRelation;
  /** The service requires the node to be absent. */
  readonly absent?: true | undefined;
  readonly devices: readonly string[];
  readonly sharedWith: readonly ServiceUse[];
}
