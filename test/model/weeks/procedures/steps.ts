/** The steps of a week with procedures. Unlike those of the other weeks, they also happen between the windows. */
import type { ChangeStep } from "../steps.ts";

/** A confirmation, or a wait of 90 minutes. */
export type Pause = "confirm" | "wait";

/** It is planned and approved. It drains, changes and undrains its devices. */
export interface ProcedureStep {
  readonly kind: "procedure";
  readonly devices: readonly string[];
  /** Otherwise each step changes all its devices. */
  readonly isEach: boolean;
  readonly pauses: { readonly drain?: Pause; readonly change?: Pause; readonly undrain?: Pause };
  readonly onFailure: "stop" | "revert";
  readonly revertHours: number;
  /** `--until`, in whole hours from the present one. */
  readonly lastsHours: number | undefined;
}

/** A rival plan is planned and approved. */
export interface RivalStep extends Pick<ChangeStep, "policy" | "carry"> {
  readonly kind: "rival";
  readonly leaf: string;
  /** It is approved with `--at`, for the start of the next hour. */
  readonly isScheduled?: boolean;
  readonly devices: readonly string[];
}

/** `pick` chooses among the procedures that are not applied, from the newest. */
export interface DecisionStep {
  readonly kind: "continue" | "back" | "cancel";
  readonly pick: number;
}

export type Step = ProcedureStep | RivalStep | DecisionStep | EventStep;

export type EventStep =
  | { readonly kind: "down" | "up"; readonly device: string }
  | { readonly kind: "drift"; readonly place: string; readonly isChecked: boolean }
  /** In a restart, the server is down for these hours. */
  | { readonly kind: "wait" | "restart"; readonly hours: number }
  | { readonly kind: "prune" | "lose-workflows" }
  /** Until 22:00, when the windows of the next day open. */
  | { readonly kind: "next-day" };
