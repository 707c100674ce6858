import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { ProtocolText } from "../../../plan/render/protocol-form.ts";
import type { DevicePhase } from "../../messages.ts";
import type { DeviceOutcome, PlanDirection, PlanState, TransactionPolicy } from "../../plan-state.ts";
import type { RolloutCounts } from "../../../plan/rollout/rollout.ts";
import type { RetriedStep } from "../common.ts";
import type { DiffLine, PlanReview } from "../../../plan/review/review.ts";
import type { ReviewRow } from "../../../plan/review/review-rows.ts";
import type { Page } from "../common.ts";

export interface PlanReviewPage extends Page<ReviewRow>, Omit<PlanReview, "blocks"> {
  /** Digest of the plan that these rows show. */
  readonly digest: string;
  /** The heading and parents of the first row. */
  readonly above: readonly DiffLine["text"][];
  /** Warnings beyond those in `warnings`; they are the last rows. */
  readonly moreWarnings: number;
}

export interface DecisionAnswer {
  readonly plan: string;
  readonly state: PlanState;
  /** What the plan still waits for: further approvals, or `plan apply`. */
  readonly waitsFor?: string | undefined;
  /** Said at every approval that a policy lets the author give. */
  readonly notice?: string | undefined;
}

export interface PlanSummary {
  readonly plan: string;
  readonly title: string;
  readonly comment?: string | undefined;
  /** The first 20 names; `deviceCount` counts all. */
  readonly devices: readonly string[];
  readonly deviceCount: number;
  readonly services: readonly string[];
  readonly digest: string;
  readonly direction: PlanDirection;
  readonly policy: TransactionPolicy;
  readonly author: string;
  readonly state: PlanState;
  readonly opened: string;
  readonly since: string;
  readonly operations: number;
  readonly proposal: string | undefined;
  readonly follows: string | undefined;
  readonly followsAs?: "refresh" | "revert" | undefined;
  /** Why a plan that has not started is already known to be stale. */
  readonly staleBecause?: readonly string[] | undefined;
  /** Why it is in this state, where something is to be said. */
  readonly reason: string | undefined;
  readonly revision: number | undefined;
  /** What somebody has to do: approve (who has, who is still needed), or start a held plan. */
  readonly waitsFor: string | undefined;
}

export interface PlanApproval {
  readonly kind: "approval" | "refusal";
  readonly actor: string;
  readonly what: string;
  readonly message: string | undefined;
  readonly time: string;
}

export interface PlanDetail extends PlanSummary {
  /** What to know before it is approved or started, a line each: dangerous operations, rules that it breaks, what is paused. */
  readonly remarks: readonly string[];
  /** The remarks that the plan's documents do not show: pauses and unverified connections. */
  readonly cautions?: readonly string[] | undefined;
  /** The plan's page in Temporal's UI, if its address is known. */
  readonly workflowUrl?: string | undefined;
  /** Section digests by device name: what the header, whose digest the plan's is, says. */
  readonly sections: Readonly<Record<string, string>>;
  readonly approvals: readonly PlanApproval[];
  readonly outcomes: readonly PlanOutcome[];
  /** When its approvals allow it to be applied (ISO 8601). */
  readonly window?: { readonly at: string | undefined; readonly until: string | undefined } | undefined;
  /** Commands that continue a plan which failed or is stale. */
  readonly next?: readonly NextCommand[] | undefined;
}

export interface NextCommand {
  readonly purpose: string;
  readonly command: string;
}

/** One device's part of a plan in the words of a protocol, whatever the device speaks. To read: secrets are fingerprints. */
export interface DeviceRequests extends ProtocolText {
  readonly name: string;
  /** What the protocol has no words for; then there is no request. */
  readonly problems: readonly Diagnostic[];
}

export interface PlanOutcome extends DeviceOutcome {
  readonly name: string;
}

export interface PlanProgressView {
  readonly plan: string;
  readonly state: PlanState;
  readonly waitingFor: string | undefined;
  /** Of a rollout or a large per-device plan. `devices` then holds only the devices in progress. */
  readonly counts?: RolloutCounts | undefined;
  readonly devices: readonly {
    readonly device: string;
    readonly name: string;
    readonly phase: DevicePhase;
    /** How it came out, once it is done. */
    readonly outcome?: PlanOutcome["kind"];
  }[];
  readonly retrying: readonly RetriedStep[];
}
