/** The comparison of a drift check, for those who hold a read already: the status after a plan, and an import. */
import type { DataTree } from "../../model/tree.ts";
import { type ValidationPolicy, withExemptions } from "../../model/validation/policy.ts";
import type { ServerDefaultsMode } from "../compare/compare.ts";
import { WhenRules } from "../compare/when-rules.ts";
import { isUndecided } from "../finding.ts";
import { type Comparison, compareGoal } from "./compare-device.ts";
import type { KnownDevice } from "./device-words.ts";

export interface DesiredOptions {
  readonly defaultsMode: ServerDefaultsMode;
  readonly device: KnownDevice;
  readonly policy: ValidationPolicy | undefined;
}

export interface DesiredComparison extends Comparison {
  readonly inSync: boolean;
}

/** Needs the managed part of the desired configuration, with secrets as fingerprints. */
export function compareDesired(goal: DataTree, running: DataTree, options: DesiredOptions): DesiredComparison {
  const possible = whenRulesOf(running, options).possible(goal);
  const { operations, findings } = compareGoal(possible.tree, running, options);
  return {
    operations,
    findings: [...possible.findings, ...findings],
    inSync: operations.length === 0 && !findings.some(isUndecided),
  };
}

export function whenRulesOf(running: DataTree, { policy, device }: DesiredOptions): WhenRules {
  return new WhenRules(running, withExemptions(policy, device.quirks.exemptions));
}
