/** Why a procedure makes no progress without a person. */
export const HALT_REASONS = ["stopped", "approval", "confirmation"] as const;
export type HaltReason = (typeof HALT_REASONS)[number];

const TEXTS: Readonly<Record<HaltReason, string>> = {
  stopped: "has stopped",
  approval: "waits for the approval of a step",
  confirmation: "still waits for a confirmation after its window or approval ended",
};

export function isHaltReason(text: string): text is HaltReason {
  return Object.hasOwn(TEXTS, text);
}

/** It follows the name of the procedure. */
export function haltText(reason: HaltReason): string {
  return TEXTS[reason];
}
