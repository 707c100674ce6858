import { expect, test } from "vitest";
import { readApprovalPolicy } from "../../../plan/approval/approval-policy-document.ts";
import { unmatchedRuleAlerts } from "../../../server/inventory/policies/unmatched-rules.ts";
import { problemsOf, valueOf } from "../../support/results.ts";

const read = (...devices: string[]) =>
  readApprovalPolicy(
    "policy",
    JSON.stringify({ kind: "approval-policy", name: "lab", rules: [{ devices, approvals: 2 }] }),
  );

test.each(["role:core", "core?", "core[1-3]", "core1|core2", "^core"])(
  "an approval rule for %s is an error",
  (text) => {
    expect(problemsOf(read(text))).toEqual([expect.stringContaining("policy-field")]);
  },
);

test("an approval rule that matches no device raises an alert", () => {
  const inventory = [{ name: "core1", labels: { role: "core" } }];
  expect(unmatchedRuleAlerts(valueOf(read("core1", "role=core", "core*")), inventory)).toEqual([]);
  expect(unmatchedRuleAlerts(valueOf(read("core1", "rloe=core", "cor1")), inventory)).toMatchObject([
    { code: "approval-rule-unmatched", details: ["rule 1: rloe=core", "rule 1: cor1"] },
  ]);
});
