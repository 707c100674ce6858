/** The file form of an approval policy (YAML or JSON), described by `docs/schemas/approval-policy.schema.json`. */
import { z } from "zod";
import { readPolicy } from "../../codec/yaml/read-policy.ts";
import { type Diagnostic, type Result, failure, ok } from "../../model/diagnostic.ts";
import { parseSelector } from "../../model/device-selector.ts";
import { type PolicyDiagnosticCode, type PositionOf, fieldProblem, readFields } from "../../model/document-fields.ts";
import { type ApprovalPolicy, type ApprovalRule, groupsOf, strictest } from "./approval-policy.ts";
import { stillNeeded } from "./approvals.ts";
import { PLAN_DIRECTIONS } from "../documents/header-schema.ts";
import { POLICY_CLASSES } from "../operation.ts";

const name = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,62}$/, "expected up to 63 lower-case letters, digits and hyphens, starting with a letter");
const count = z.int().min(1).max(100);
const people = z
  .array(z.string().min(1))
  .min(1)
  .refine((each) => new Set(each).size === each.length, "a name is listed twice");
const nameOrSelector = z
  .string()
  .min(1)
  .superRefine((text, context) => {
    // A rule for a name that no device can have would never apply.
    if (/^[A-Za-z0-9][\w.-]*$/u.test(text)) return;
    const terms = parseSelector(text);
    if (terms.kind === "ok") return;
    for (const { message, expected = "" } of terms.diagnostics)
      context.addIssue(`${message}; expected one name, or ${expected}`);
  });

const policySchema = z
  .strictObject({
    kind: z.literal("approval-policy"),
    name,
    description: z.string().optional(),
    groups: z.record(name, people).default({}).describe("User names by group."),
    author: z
      .enum(["may-approve", "may-not-approve"])
      .default("may-not-approve")
      .describe("Whether the author of a plan may approve it."),
    lastingApprovals: z
      .boolean()
      .optional()
      .describe("With false, an approval is for one exact plan, and never for a later plan or a late device."),
    rules: z
      .array(
        z
          .strictObject({
            impact: z
              .array(z.enum(POLICY_CLASSES))
              .min(1)
              .optional()
              .describe(
                "Plans with an operation of one of these classes. unknown-effects: the plan says that effects are not computed. opens-filter: an access list or routing policy permits something new, or may. no-check: the request turns off the state check, or excepts a wildcard or a table from it.",
              ),
            direction: z
              .array(z.enum(PLAN_DIRECTIONS))
              .min(1)
              .optional()
              .describe(
                "Changes of desired state (change), drift plans that write to devices (enforce) or to desired state (accept), goal files of hosts (export).",
              ),
            devices: z
              .array(nameOrSelector)
              .min(1)
              .optional()
              .describe(
                "Plans for any of these devices, by name or selector. With impact, only operations on these devices count.",
              ),
            approvals: count.optional().describe("Number of approvals required."),
            groups: z.record(name, count).optional().describe("Number of approvals required from each group."),
            owners: count
              .optional()
              .describe("Number of approvals required from the team of each service that the plan touches."),
            teams: z.array(name).min(1).optional().describe("Limits owners to these teams. Default: every team."),
            author: z
              .literal("may-not-approve")
              .optional()
              .describe("Excludes the author, even if the policy lets authors approve."),
            forbid: z.literal(true).optional().describe("Refuses the plan. Only with impact: [no-check]."),
          })
          .refine(
            ({ approvals, groups, owners, author, forbid }) =>
              (approvals ?? groups ?? owners ?? author ?? forbid) !== undefined,
            "a rule must set approvals, groups, owners or author, or forbid",
          )
          .refine(
            ({ forbid, impact }) => forbid === undefined || impact?.every((each) => each === "no-check") === true,
            "forbid needs impact: [no-check], and no other class",
          )
          .refine(
            ({ teams, owners, approvals, groups, author }) =>
              teams === undefined || (owners !== undefined && (approvals ?? groups ?? author) === undefined),
            "teams limits only owners; set owners, and put other requirements in a rule of their own",
          ),
      )
      .default([])
      .describe("The strictest requirements of all matching rules apply. If none matches, one approval is required."),
  })
  .describe("The approvals that plans require.");

/**
 * Reads a policy from the text of its file. Errors: those of `readYaml`, and `policy-field` with the place of every field that is wrong, rules
 * that nobody could ever meet included.
 */
export function readApprovalPolicy(source: string, text: string): Result<ApprovalPolicy> {
  return readPolicy(source, text, parseApprovalPolicy);
}

function parseApprovalPolicy(
  document: unknown,
  positionOf: PositionOf,
): Result<ApprovalPolicy, Diagnostic<PolicyDiagnosticCode>> {
  const read = readFields(policySchema, document, positionOf);
  if (read.kind === "error") return read;
  const policy = read.value as ApprovalPolicy;
  const unknown = unknownGroups(policy);
  const problems = unknown.length > 0 ? unknown : unmeetable(policy);
  if (problems.length > 0)
    return failure(problems.map(({ field, message }) => fieldProblem(field, message, positionOf)));
  const { name: title, author, groups, rules, lastingApprovals } = policy;
  const exact = lastingApprovals === false && { lastingApprovals };
  return ok({ name: title, author, groups, rules, ...exact }) as Result<
    ApprovalPolicy,
    Diagnostic<PolicyDiagnosticCode>
  >;
}

/** JSON Schema (2020-12) of the file. */
export function approvalPolicyJsonSchema(): unknown {
  return z.toJSONSchema(policySchema, { io: "input" });
}

interface Problem {
  readonly field: readonly (string | number)[];
  readonly message: string;
}

function unknownGroups({ rules, groups }: ApprovalPolicy): readonly Problem[] {
  return rules.flatMap((rule, index) =>
    [
      ...Object.keys(rule.groups ?? {}).map((group) => ({ group, at: ["groups", group] })),
      ...(rule.teams ?? []).map((group, position) => ({ group, at: ["teams", position] })),
    ]
      .filter(({ group }) => !Object.hasOwn(groups, group))
      .map(({ group, at }) => ({ field: ["rules", index, ...at], message: `there is no group ${group}` })),
  );
}

/** The first rule of each direction with which, beside those before it, a plan could never be approved. */
function unmeetable(policy: ApprovalPolicy): readonly Problem[] {
  const everybody = [...new Set(Object.values(policy.groups).flat())].map((approver) => ({
    approver,
    groups: groupsOf(policy, approver),
  }));
  const found = new Map<number, Problem>();
  for (const direction of PLAN_DIRECTIONS) {
    const rules: ApprovalRule[] = [];
    for (const [index, rule] of policy.rules.entries()) {
      if (rule.direction !== undefined && !rule.direction.includes(direction)) continue;
      rules.push(rule);
      const missing = Object.entries(stillNeeded(strictest(rules), everybody).groups);
      if (missing.length === 0) continue;
      const who = missing.map(([group, lacking]) => `${String(lacking)} of group ${group}`).join(", ");
      const together = stillNeeded(strictest([rule]), everybody).approvals > 0 ? "" : " with the rules before it";
      found.set(index, {
        field: ["rules", index, "groups"],
        message: `this rule cannot be satisfied${together}: the groups lack ${who}, and each person counts once`,
      });
      break;
    }
  }
  return [...found.values()];
}
