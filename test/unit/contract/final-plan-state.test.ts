import { expect, test } from "vitest";
import { type PartResult, type PlanEvidence, finalPlanState } from "../../../contract/final-plan-state.ts";

const CASES: readonly (readonly [string, Partial<PlanEvidence>, PartResult])[] = [
  ["every device applied", { results: ["applied", "applied"] }, "applied"],
  ["only desired state changes", { revision: 7 }, "applied"],
  ["one device failed", { results: ["applied", "aborted"] }, "partial"],
  ["a device is unresolved", { results: ["partial"] }, "partial"],
  ["one is unresolved and one stale", { results: ["stale", "partial"] }, "partial"],
  ["only desired state took the change", { results: ["cancelled"], revision: 7 }, "partial"],
  ["every device was undone", { results: ["aborted", "aborted"] }, "aborted"],
  ["every device is stale", { results: ["stale", "stale"] }, "stale"],
  ["cancelled before any change", { results: ["cancelled"] }, "cancelled"],
  ["expired before any change", { results: ["expired"] }, "expired"],
  ["the workflow ended before any change", { results: ["failed"] }, "failed"],
  ["the workflow ended with a device unresolved", { results: ["failed", "partial"] }, "partial"],
  ["nothing changed, for different reasons", { results: ["stale", "aborted"] }, "aborted"],
  ["a retry applied the last device", { results: ["applied"], others: { changed: 2, failed: 0 } }, "applied"],
  ["a retry left out a failed device", { results: ["applied"], others: { changed: 0, failed: 1 } }, "partial"],
  ["a retry failed after others applied", { results: ["stale"], others: { changed: 1, failed: 0 } }, "partial"],
  ["a stale retry left out a failed device", { results: ["stale"], others: { changed: 0, failed: 1 } }, "aborted"],
  ["recovery finished a rollout", { results: ["partial"], counts: { applied: 3, failed: 0 } }, "applied"],
  ["a rollout was cancelled midway", { results: ["cancelled"], counts: { applied: 1, failed: 2 } }, "partial"],
  ["a rollout stopped at a stale canary", { results: ["stale"], counts: { applied: 0, failed: 3 } }, "stale"],
  ["the journal contradicts the results", { results: ["applied"], counts: { applied: 0, failed: 1 } }, "partial"],
  ["a rollout started no device", { counts: { applied: 0, failed: 3 } }, "aborted"],
];

test.each(CASES)("%s", (_name, evidence, state) => {
  expect(finalPlanState({ results: [], revision: undefined, ...evidence })).toBe(state);
});
