/** The violations of a rule that a change adds. */
import type { SelectableDevice } from "../../model/device-selector.ts";
import type { Steps } from "../../model/steps.ts";
import type { DeviceChange, Sides } from "./device-change.ts";
import { type JudgedDevice, appliesTo, evaluateInSteps, judgeDevice } from "./evaluate-rule.ts";
import type { Claim } from "./judge-nodes.ts";
import type { ComplianceRule, RuleAnswer, Violation } from "../../services/documents/rules/rule-types.ts";
import { FleetBudget } from "../../services/documents/rules/rule-budget.ts";

export interface JudgedChange {
  readonly before: JudgedDevice;
  readonly after: JudgedDevice;
  /** The claims that only `after` has. */
  readonly taken: readonly Claim[];
}

export interface AddedViolation extends Violation {
  /** Its name. */
  readonly device: string;
}

/** Undefined if the rule's result is certain to stay the same. */
export function* judgeChange(
  rule: ComplianceRule,
  device: SelectableDevice,
  change: DeviceChange,
  budget = new FleetBudget(),
): Steps<JudgedChange | undefined> {
  if (!change.affects(rule.subject)) return undefined;
  const touched = yield* change.touched(rule.subject);
  yield;
  const partial = touched && (yield* judgeSides(rule, device, touched, budget));
  if (partial !== undefined && summary(partial.before) === summary(partial.after)) return undefined;
  if (partial !== undefined && !rule.required && !rule.unique) return partial;
  const whole = yield* change.whole(rule.subject);
  yield;
  return yield* judgeSides(rule, device, whole, budget);
}

function* judgeSides(
  rule: ComplianceRule,
  device: SelectableDevice,
  answers: Sides<RuleAnswer>,
  budget: FleetBudget,
): Steps<JudgedChange> {
  const before = yield* judgeDevice(rule, device, answers.before, budget);
  const after = yield* judgeDevice(rule, device, answers.after, budget);
  const held = new Set(claimsOf(before).map(claimId));
  return { before, after, taken: claimsOf(after).filter((each) => !held.has(claimId(each))) };
}

function summary({ answer }: JudgedDevice): string {
  if (answer.kind !== "nodes") return answer.kind;
  const { matched, incomplete, violations, undecided, claims } = answer;
  const identities = [...violations, ...undecided].map(({ identity }) => identity);
  return JSON.stringify([matched > 0, incomplete, identities, claims]);
}

export function claimsOf({ answer }: JudgedDevice): readonly Claim[] {
  return answer.kind === "nodes" ? answer.claims : [];
}

function claimId({ path, key, isShared }: Claim): string {
  return JSON.stringify([path, key, isShared]);
}

/**
 * Includes nodes on which an expression fails, and for an `error` rule those that it cannot read. Leaves out waived
 * ones. If a change takes a value, `others` must have the rule's other devices.
 */
export function* addedViolations(
  rule: ComplianceRule,
  changes: readonly JudgedChange[],
  others: readonly JudgedDevice[],
  now: number,
): Steps<readonly AddedViolation[]> {
  const keys = new Set(changes.flatMap(({ taken }) => taken.map(({ key }) => key)));
  const withTakenKeys = ({ device, answer }: JudgedDevice): JudgedDevice => ({
    device,
    answer: answer.kind === "nodes" ? { ...answer, claims: answer.claims.filter(({ key }) => keys.has(key)) } : answer,
  });
  const holders = others.filter((each) => claimsOf(each).some(({ key }) => keys.has(key)));
  function* violations(side: "before" | "after"): Steps<readonly AddedViolation[]> {
    const devices = [...changes.map((each) => withUndecided(rule, each[side])), ...holders].map(withTakenKeys);
    return (yield* evaluateInSteps(rule, devices, now)).flatMap(({ device, violations: found, unknown }) =>
      [...found, ...unknown].map((each) => ({ ...each, device })),
    );
  }
  const earlier = yield* violations("before");
  const existing = new Set(earlier.map(({ device, identity }) => `${device} ${identity}`));
  const unexcused = (yield* violations("after")).filter(
    ({ device, identity, waiver }) => waiver === undefined && !existing.has(`${device} ${identity}`),
  );
  const added = rule.severity === "error" ? withEarlierFailures(unexcused, earlier) : unexcused;
  // A duplicate is reported where the change adds it. Only if that is waived, at the node that had the value first.
  const taking = new Set(
    changes.flatMap(({ after, taken }) => taken.map(({ path }) => `${after.device.name} ${path}`)),
  );
  const isTaking = ({ device, path }: AddedViolation): boolean => taking.has(`${device} ${path}`);
  const reported = new Set(added.filter((each) => each.kind === "duplicate" && isTaking(each)).map(({ text }) => text));
  return added.filter((each) => each.kind !== "duplicate" || isTaking(each) || !reported.has(each.text));
}

function withUndecided({ severity }: ComplianceRule, { device, answer }: JudgedDevice): JudgedDevice {
  if (severity !== "error" || answer.kind !== "nodes") return { device, answer };
  return { device, answer: { ...answer, violations: [...answer.violations, ...answer.undecided] } };
}

/** Tenure cannot tell whether a new value is further from the rule than the old one, so it refuses both. */
function withEarlierFailures(
  added: readonly AddedViolation[],
  earlier: readonly AddedViolation[],
): readonly AddedViolation[] {
  const placeOf = ({ device, path, kind }: AddedViolation): string => JSON.stringify([device, path, kind]);
  const failing = new Set(earlier.filter(({ kind }) => kind === "condition").map(placeOf));
  const note = "The present value fails too, so a change of it must also correct it";
  return added.map((each) => (failing.has(placeOf(each)) ? { ...each, message: `${each.message}. ${note}` } : each));
}

/** Why the change may violate the rule in a part of the device that cannot be read. */
export function newDoubt(rule: ComplianceRule, { before, after }: JudgedChange, now: number): string | undefined {
  const [old, next] = [before.answer, after.answer];
  if (next.kind !== "nodes") return undefined;
  if (rule.waivers.some((each) => each.path === undefined && now < each.until && appliesTo(each, after.device)))
    return undefined;
  const isSame = old.kind === "nodes" && old.incomplete === next.incomplete;
  const losesLast = rule.required && old.kind === "nodes" && old.matched > 0 && next.matched === 0;
  return isSame && !losesLast ? undefined : next.incomplete;
}
