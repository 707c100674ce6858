/** A plan arranged for review. The terminal, Markdown and the console all render this. Its strings are not escaped. */
import type { ComplianceFindings } from "../documents/compliance-findings.ts";
import type { SharedLimits } from "../text/device-limits.ts";

export type ChangeKind = "create" | "update" | "delete" | "move";

export interface DiffLine {
  readonly kind: ChangeKind | "context";
  readonly depth: number;
  readonly text: string;
  /** Position in a list, default value, or cause. */
  readonly remark?: string | undefined;
  /** What the change may disrupt. */
  readonly risk?: string | undefined;
}

/** The changes of devices that all get the same ones, or of the services, or of a host. */
export interface ReviewBlock {
  readonly title: string;
  readonly devices: readonly string[];
  /** The cause of all its changes. If they differ, each line names its own. */
  readonly cause?: string | undefined;
  readonly lines: readonly DiffLine[];
  readonly notes: readonly string[];
  readonly brief?: BriefBlock | undefined;
}

/** What a brief review shows instead. */
export interface BriefBlock extends Partial<Pick<ReviewBlock, "cause" | "lines" | "notes">> {
  /** It has counts in place of long lists. */
  readonly isCounted?: boolean;
  readonly isHidden?: boolean;
}

export type ReviewTotals = Readonly<Record<ChangeKind | "devices", number>>;

/** A single warning, or the summary of several. */
export interface FoldedWarning {
  readonly text: string;
  /** The first findings about a filter. They are always shown, and `details` has the others. */
  readonly findings?: readonly string[] | undefined;
  readonly details: readonly string[];
  /** `limits` says the same. */
  readonly isDeviceLimit?: true;
}

export interface PlanReview {
  /** Policy, scope and other terms that the approval covers. */
  readonly terms: readonly string[];
  /** Those of `terms` that most plans have. */
  readonly usualTerms: readonly string[];
  /** The protections that these devices lack in every plan. */
  readonly limits: readonly SharedLimits[];
  readonly blocks: readonly ReviewBlock[];
  readonly warnings: readonly string[];
  /** The services that become inconsistent. */
  readonly breaks: readonly string[];
  /** The same facts as `warnings`, arranged for people. The first names the services that break, if any. */
  readonly foldedWarnings: readonly FoldedWarning[];
  /** The number of operations in each impact class but `ordinary`. For `opens-filter`, the number of filters. */
  readonly impact: Readonly<Record<string, number>>;
  /** The findings behind the warnings about compliance rules. Absent: none. */
  readonly compliance?: ComplianceFindings;
  readonly totals: ReviewTotals;
  /** The totals as a sentence. */
  readonly summary: string;
}

export const CHANGE_MARKS: Readonly<Record<DiffLine["kind"], string>> = {
  context: " ",
  create: "+",
  update: "~",
  delete: "-",
  move: ">",
};
