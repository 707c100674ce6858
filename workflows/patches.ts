/**
 * Every change to the steps of a workflow that an earlier release may have started. `test/replay/` has a history of each branch.
 * Open workflows of all releases must continue, so neither a name nor its old branch is ever removed.
 */
import { patched } from "@temporalio/workflow";

/** By the name in the history, with what a run without the patch does. */
export const PATCHES = {
  "admit-start": "starts without a check of its signature",
  "admit-decision": "takes a decision without a check of its signature",
  "all-unreachable": "refuses an all-or-nothing plan at the first device that it cannot reach",
  "final-phase": "does not show the final state of its plan in a search attribute",
  "full-batches": "uses smaller batches, and waits for a slow one without a limit",
  "merged-steps": "gives each of up to 20 devices its own activities, in planning and in a transaction",
  "one-loop": "applies a small per-device plan with a child for each device (plan/legacy-per-device.ts)",
  "paged-reads": "reads a long list of devices without a child workflow",
  "prompt-undo": "waits for each compensation without a limit",
  "recovered-result": "ends as partial when its transaction is lost, without waiting for recovery",
  "slow-comparison": "does not repeat a comparison that missed its heartbeat",
  "verify-before-decision": "decides without reading the devices again",
} as const;

/** False only while it replays a run that passed this point without the patch. */
export function hasPatch(name: keyof typeof PATCHES): boolean {
  return patched(name);
}
