/**
 * Outcomes travel in payloads, whose size is limited, whatever 500 devices may have to say. Each device keeps its place,
 * kind and evidence; words and differences share a budget. The whole of it is in the observations.
 */
import type { DeviceOutcome } from "../plan-state.ts";

const MESSAGE_CHARACTERS = 40_000;
const DIFFERENCES = 100;
/** In a longer list, an outcome that is journalled already travels without its observation. */
const WITH_OBSERVATIONS = 500;
const WARNINGS = 20;
const WARNING_CHARACTERS = 600;
const PATH_CHARACTERS = 300;
const VALUE_CHARACTERS = 100;

/** Guarantee: at most about 200 KB of JSON for 500 outcomes. Cutting twice is cutting once. */
export function cutOutcomes(outcomes: readonly DeviceOutcome[]): readonly DeviceOutcome[] {
  const message = Math.min(2_000, Math.floor(MESSAGE_CHARACTERS / Math.max(1, outcomes.length)));
  const differences = Math.min(50, Math.ceil(DIFFERENCES / Math.max(1, outcomes.length)));
  let left = DIFFERENCES;
  let warningsLeft = WARNINGS;
  return outcomes.map(({ warnings: all = [], reason, baseline: _baseline, ...whole }) => {
    const { undo: _undo, shown: _shown, state: _state, failureType: _failureType, ...outcome } = whole;
    const warnings = all.slice(0, warningsLeft).map((each) => cutText(each, WARNING_CHARACTERS));
    warningsLeft -= warnings.length;
    const kept = outcome.differences.slice(0, Math.min(differences, left));
    left -= kept.length;
    return {
      ...outcome,
      // The journal has the reason of a transaction's outcome already.
      ...(reason && outcome.transaction === undefined && { reason: { code: reason.code } }),
      ...(outcomes.length > WITH_OBSERVATIONS && outcome.transaction !== undefined ? { observation: undefined } : {}),
      ...(warnings.length === 0 ? {} : { warnings }),
      message: outcome.message === undefined ? undefined : cutText(outcome.message, message),
      differences: kept.map((each) => ({
        path: cutText(each.path, PATH_CHARACTERS),
        expected: each.expected === undefined ? undefined : cutText(each.expected, VALUE_CHARACTERS),
        found: each.found === undefined ? undefined : cutText(each.found, VALUE_CHARACTERS),
        ...(each.lines !== undefined && { lines: cutText(each.lines, PATH_CHARACTERS) }),
      })),
    };
  });
}

export function notApplied(device: string, message: string, reason?: DeviceOutcome["reason"]): DeviceOutcome {
  return { device, kind: "not-applied", message, ...(reason && { reason }), observation: undefined, differences: [] };
}

export function cutText(text: string, limit: number): string {
  return text.length <= limit ? text : `${text.slice(0, limit - 1)}…`;
}
