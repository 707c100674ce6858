/** What a change does to the rules that a device's modules put on its configuration (RFC 7950 section 8). */
import type { DataTree } from "../model/tree.ts";
import { type ValidationPolicy, applyValidationPolicy, defaultValidationPolicy } from "../model/validation/policy.ts";
import type { ValidationFinding } from "../model/validation/validate-tree.ts";
import type { Finding } from "./finding.ts";
import { revalidate } from "../model/validation/revalidate.ts";

export interface JudgedChange {
  /** Rules that are kept before the change and broken after it, with the severity that the policy gives. */
  readonly introduced: readonly ValidationFinding[];
  /** Number of rules that are broken before and stay so; what the policy exempts or ignores is in neither. */
  readonly standing: number;
}

/**
 * Judges a change by a validation policy; without one, findings are what they are. What was broken before is never a
 * reason against it: public models contain constraints that real configurations fail. Needs: both trees complete and of
 * one schema. A function for `before` is called only if `after` has findings.
 */
export function judgeChange(
  before: DataTree | (() => DataTree),
  after: DataTree,
  policy: ValidationPolicy = defaultValidationPolicy,
): JudgedChange {
  const similar = typeof before === "function" ? after : before;
  const { findings } = applyValidationPolicy(policy, revalidate(after, similar).findings);
  if (findings.length === 0) return { introduced: [], standing: 0 };
  const introduced = findingsNewTo(typeof before === "function" ? before() : before, findings);
  return { introduced, standing: findings.length - introduced.length };
}

/** What the policy does not let pass: the findings for which a proposal is refused. */
export function refusedBy({ introduced }: JudgedChange): readonly ValidationFinding[] {
  return introduced.filter((each) => each.severity === "error");
}

/** Those of the findings that this configuration does not have as well. */
export function findingsNewTo(tree: DataTree, findings: readonly ValidationFinding[]): readonly ValidationFinding[] {
  if (findings.length === 0) return findings;
  const known = new Set(revalidate(tree).findings.map(identityOf));
  return findings.filter((each) => !known.has(identityOf(each)));
}

/**
 * Findings for the reviewer of a plan: each rule that it breaks, and the number of those that are broken already. With
 * a policy they say which it calls errors.
 */
export function validationFindings(
  { introduced, standing }: JudgedChange,
  policy: ValidationPolicy | undefined,
): readonly Finding[] {
  return [
    ...introduced.map(
      (each): Finding => ({
        kind: "validation",
        code: each.code,
        path: each.path,
        message: each.message,
        ...(each.errorAppTag === undefined ? {} : { errorAppTag: each.errorAppTag }),
        ...(policy !== undefined && each.severity === "error" ? { severity: "error" as const } : {}),
      }),
    ),
    ...(standing === 0 ? [] : [{ kind: "validation-standing", path: "/", count: standing } satisfies Finding]),
  ];
}

/** The same rule at the same node, whatever the values in the message. */
function identityOf(finding: ValidationFinding): string {
  return JSON.stringify([finding.code, finding.path, finding.schemaPath, finding.places.slice(1)]);
}
