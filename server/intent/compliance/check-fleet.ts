/** The results of rules on devices at one revision. */
import type { ComplianceCounts } from "../../../contract/api/compliance/views.ts";
import { appliesTo, evaluateInSteps } from "../../../analysis/compliance/evaluate-rule.ts";
import type { DeviceResult, Violation } from "../../../services/documents/rules/rule-types.ts";
import type { Fleet } from "../queries/fleet-at.ts";
import type { Judged, JudgedCache } from "./judged-cache.ts";
import type { StoredRule } from "./stored-rules.ts";
import { breathe, inTurns } from "../../../runtime/in-turns.ts";

export interface CheckRequest {
  /** Every device of the revision. */
  readonly fleet: Fleet;
  readonly rules: readonly StoredRule[];
  /** For the expiry of waivers, in epoch milliseconds. */
  readonly time: number;
  /** Ids of the devices to report. Absent: all. */
  readonly selected?: ReadonlySet<string> | undefined;
}

export interface DeviceCheck extends DeviceResult, Pick<Judged, "subtrees"> {
  readonly id: string;
  /** False if it may have violations that were not found. */
  readonly isComplete: boolean;
}

export interface RuleCheck {
  readonly rule: StoredRule;
  readonly results: readonly DeviceCheck[];
}

export interface FleetCheck extends Fleet {
  readonly rules: readonly RuleCheck[];
}

export async function checkFleet(cache: JudgedCache, request: CheckRequest): Promise<FleetCheck> {
  const { fleet, time, selected } = request;
  const isSelected = ({ id }: { readonly id: string }): boolean => selected?.has(id) !== false;
  const stamps = await cache.stamps(
    fleet.devices.map(({ record }) => record),
    fleet.revision,
  );
  const rules: RuleCheck[] = [];
  for (const [at, rule] of request.rules.entries()) {
    const devices = fleet.devices.filter(
      ({ record }) => (rule.unique || isSelected(record)) && appliesTo(rule, record),
    );
    const isAsked = devices.some(({ record }) => isSelected(record));
    const judged = isAsked ? await cache.judged(rule, { ...fleet, devices }, stamps, request.rules.slice(at + 1)) : [];
    const results = (await inTurns(evaluateInSteps(rule, judged, time))).flatMap((result, index) => {
      const own = judged[index];
      if (own === undefined || !isSelected(own.device)) return [];
      return { ...result, id: own.device.id, subtrees: own.subtrees, isComplete: isComplete(own) };
    });
    rules.push({ rule, results });
    await breathe();
  }
  return { ...fleet, rules };
}

export function isComplete({ answer }: Judged): boolean {
  if (answer.kind !== "nodes") return answer.kind === "not-applicable";
  return answer.incomplete === undefined && answer.violations.every(({ kind }) => kind !== "unknown");
}

/** The same while a node violates the rule, also if one wrong value replaces another. */
export function violationId(device: string, { path, key }: Pick<Violation, "path" | "key">): string {
  return JSON.stringify([device, path, key]);
}

export function countsOf(results: readonly DeviceResult[]): ComplianceCounts {
  const count = (result: DeviceResult["result"]): number => results.filter((each) => each.result === result).length;
  return {
    pass: count("pass"),
    fail: count("fail"),
    notApplicable: count("not-applicable"),
    unknown: count("unknown"),
    waived: results.reduce((sum, each) => sum + each.violations.filter(({ waiver }) => waiver !== undefined).length, 0),
  };
}
