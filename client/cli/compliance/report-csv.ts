/** One row for each violation, and one for each result without a violation. */
import type { ComplianceReport, ViolationView } from "../../../contract/api/compliance/views.ts";
import { csv } from "../output/csv.ts";
import { omittedText, originText } from "./wording.ts";

const HEAD = [
  ...["revision", "rule", "severity", "device", "drift", "result", "reason", "path", "value", "message", "owners"],
  ...["introduced", "time", "plan", "author", "approvers", "origin", "waiver", "waiver_expires", "waiver_approvers"],
];

export function reportCsv({ revision, rules, drifted, unverified = [] }: ComplianceReport): string {
  const drift = new Map([
    ...unverified.map((name) => [name, "unknown"] as const),
    ...drifted.map((name) => [name, "yes"] as const),
  ]);
  const rows = rules.flatMap(({ rule, results }) =>
    results.flatMap(({ device, result, reason = "", violations, omitted = 0 }) => {
      const start = [String(revision), rule.name, rule.severity, device, drift.get(device) ?? "no", result, reason];
      const ends = [...violations.map(violationCells), ...(omitted > 0 ? [["", "", omittedText(omitted)]] : [])];
      return (ends.length === 0 ? [[]] : ends).map((end) => [...start, ...end]);
    }),
  );
  return csv(
    HEAD,
    rows.map((row) => HEAD.map((_, column) => row[column] ?? "")),
  );
}

function violationCells(violation: ViolationView): readonly string[] {
  const { path, text, message, owners, introduced, waiver } = violation;
  const { revision, time, plan, author, approvers } = introduced ?? {};
  const origin = [revision?.toString(), time, plan, author, approvers?.join(", "), originText(violation)];
  return [
    path,
    text,
    message,
    owners.join(", "),
    ...origin,
    waiver?.reason,
    waiver?.expires,
    waiver?.approvers?.join(", "),
  ].map((cell) => cell ?? "");
}
