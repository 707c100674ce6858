/** One row for each violation, and one for each result without a violation. */
import type { ComplianceReport, DeviceResultView, ViolationView } from "../views.ts";
import { omittedText, originText } from "./wording.ts";

const HEAD = [
  ...["revision", "rule", "severity", "device", "drift", "result", "reason", "path", "value", "message", "owners"],
  ...["introduced", "time", "plan", "author", "approvers", "origin", "waiver", "waiver_expires", "waiver_approvers"],
];
const DEVICE_COLUMN = HEAD.indexOf("device");

type Sheet = readonly [head: readonly string[], rows: readonly (readonly string[])[]];

/** A report of running configuration has `read_at` in place of `drift`, and ends with `read_error`. */
export function reportSheet(
  { revision, rules, drifted, unverified = [], reads }: ComplianceReport,
  zone: string,
): Sheet {
  const drift = new Map([
    ...unverified.map((name) => [name, "unknown"] as const),
    ...drifted.map((name) => [name, "yes"] as const),
  ]);
  const rows = rules.flatMap(({ rule, results }) =>
    results.flatMap((view) => {
      const { device, result, reason = "", violations, omitted = 0, readAt = "" } = view;
      const state = reads ? readAt : (drift.get(device) ?? "no");
      const start = [String(revision), rule.name, rule.severity, device, state, result, reason];
      const ends = [
        ...violations.map((each) => violationCells(each, view, zone)),
        ...(omitted > 0 ? [["", "", omittedText(omitted)]] : []),
      ];
      return (ends.length === 0 ? [[]] : ends).map((end) => [...start, ...end]);
    }),
  );
  const filled = rows.map((row) => HEAD.map((_, column) => row[column] ?? ""));
  if (reads === undefined) return [HEAD, filled];
  const errors = new Map(reads.map(({ device, readError }) => [device, readError]));
  return [
    [...HEAD.map((name) => (name === "drift" ? "read_at" : name)), "read_error"],
    filled.map((row) => [...row, errors.get(row[DEVICE_COLUMN] ?? "") ?? ""]),
  ];
}

function violationCells(violation: ViolationView, result: DeviceResultView, zone: string): readonly string[] {
  const { path, text, message, owners, introduced, waiver } = violation;
  const { revision, time, plan, author, approvers } = introduced ?? {};
  const origin = [revision?.toString(), time, plan, author, approvers?.join(", "), originText(violation, result, zone)];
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
