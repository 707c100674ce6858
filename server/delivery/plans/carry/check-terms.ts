/** What an approval covers of a state check: the terms that the request gave it, and its exemptions. */
import { defaultState } from "../../../../analysis/health/plan-state.ts";
import type { StateTerms } from "../../../../plan/documents/health-check.ts";
import type { PlanHeader, PlanSection } from "../../../../plan/documents/plan-document.ts";

export interface CheckedSection {
  readonly name: string;
  readonly severs: readonly string[];
}

const TIMES = ["delaySeconds", "settleSeconds", "holdSeconds"] as const;

export function expectedLosses({ neighbors }: PlanHeader, checked: readonly CheckedSection[]): readonly string[] {
  const ends = (neighbors?.farEnds ?? []).map(({ name, interfaces, sessions }) => ({
    name,
    severs: [...interfaces, ...sessions],
  }));
  const down = [...checked, ...ends].flatMap(({ name, severs }) => severs.map((each) => `${each} on ${name}`));
  return [...down, ...(neighbors?.prefixes ?? [])];
}

/** Without what follows from the platform or from the rest of the configuration. Plans of release 0.30 lack those members. */
export function requestedCheck({ state, checks = [] }: Pick<PlanSection, "state" | "checks">): object | undefined {
  if (state === undefined || isPlainDefault(state, checks)) return undefined;
  const { countsOnly: _counts, noTables: _tables, reach: _reach, isDrain: _drain, fixedHold, ...terms } = state;
  return {
    ...terms,
    ...(state.isDefault && fixedHold && { fixedHold }),
    witnesses: state.witnesses.map(({ countsOnly: _own, ...witness }) => witness),
  };
}

/**
 * The default check has no terms but those that it takes from the section's other checks, which are compared themselves.
 * It then equals a preview of release 0.30, which has no default check.
 */
function isPlainDefault(state: StateTerms, checks: NonNullable<PlanSection["checks"]>): boolean {
  if (state.isDefault !== true || state.witnesses.length > 0) return false;
  if ((state.prefixes ?? state.tolerance) !== undefined) return false;
  if (state.except.length > 0 && checks.length === 0) return false;
  const plain = defaultState([], []);
  return TIMES.every((time) => {
    const isGiven = state[time] !== plain[time] || (time === "holdSeconds" && state.fixedHold === true);
    return !isGiven || checks.some((check) => check[time] === state[time]);
  });
}
