/** Tries submitted rules on present data, to refuse one that reaches a cost limit. */
import type { GraphStore } from "../../../graph/store.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import { mapInSteps } from "../../../model/steps.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import { FleetBudget } from "../../../services/documents/rules/rule-budget.ts";
import { costError } from "../../../analysis/compliance/rule-errors.ts";
import { EXPRESSION_FIELDS } from "../../../services/documents/rules/rule-expression.ts";
import type { ComplianceRule } from "../../../services/documents/rules/rule-types.ts";
import type { Fleet } from "../queries/fleet-at.ts";
import { scanFleet } from "../queries/scan-fleet.ts";
import { inTurns } from "../../../runtime/in-turns.ts";

/** Reading a large fleet takes minutes. After this time, each further rule is tried on one device. */
const TRIAL_MS = 20_000;

export async function firstCostError(
  store: GraphStore,
  rules: readonly ComplianceRule[],
  fleet: Fleet,
): Promise<Diagnostic | undefined> {
  const deadline = performance.now() + TRIAL_MS;
  const budget = new FleetBudget();
  for (const rule of rules.filter((each) => EXPRESSION_FIELDS.some((field) => each[field] !== undefined))) {
    const applies = await inTurns(mapInSteps(fleet.devices, ({ record }) => appliesTo(rule, record)));
    const devices = fleet.devices.filter((_, index) => applies[index]);
    for await (const answer of scanFleet(store, { ...fleet, devices }, rule.subject)) {
      const error = await inTurns(costError(rule, answer.device.record.name, answer, budget));
      if (error !== undefined) return error;
      if (performance.now() > deadline) break;
    }
  }
  return undefined;
}
