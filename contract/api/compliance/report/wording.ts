/** The sentences that the forms of a compliance report share. */
import type { ComplianceCounts, ComplianceReport, DeviceResultView, RuleView, ViolationView } from "../views.ts";
import { grouped } from "../../../../model/grouped.ts";
import { deviceRanges } from "../../../../plan/review/device-ranges.ts";
import { failedDevices, readAgesText } from "../../../../plan/text/read-ages.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import { timeIn } from "../../../../analysis/changes/report-wording.ts";
import { approvalText, peopleText } from "../../../attribution.ts";

export const RESULT_WORDS = { pass: "pass", fail: "fail", "not-applicable": "not applicable", unknown: "unknown" };

export const NO_DEVICE = "The rule selects none of the devices.";

const CHECK_RUNNING = "To check the running configuration: tenure compliance";

export function oneLine(text: string): string {
  return text
    .split("\n")
    .map((line) => line.trim())
    .filter(Boolean)
    .join(" ");
}

export function scopeLine(
  { revision, revisionTime, selector, devices, reads }: ComplianceReport,
  zone: string,
): string {
  const scope = [
    ...(devices === undefined ? [] : [` of ${counted(devices, "device")}`]),
    ...(selector === undefined ? [] : [` (${selector})`]),
  ];
  if (reads !== undefined)
    return `Running configuration${scope.join("")}, ${readAgesText(reads)}; rules of revision ${String(revision)}.`;
  const time = revisionTime === undefined ? "" : ` (${timeIn(zone, revisionTime)})`;
  return `Desired state${scope.join("")} at revision ${String(revision)}${time}. No device was read.`;
}

export function driftLines({ drifted, unverified = [], reads = [] }: ComplianceReport): readonly string[] {
  const failed = failedDevices(reads);
  return [
    ...(failed.length === 0 ? [] : [`The last read failed, so an earlier one was checked: ${deviceRanges(failed)}`]),
    ...(drifted.length === 0
      ? []
      : [`Drifted, so the running configuration differs: ${deviceRanges(drifted)}`, CHECK_RUNNING]),
    ...(unverified.length === 0 ? [] : [`No drift check of this desired state: ${deviceRanges(unverified)}`]),
  ];
}

export function verdictLine({ rules, totals, revision, reads }: ComplianceReport): string {
  if (rules.length === 0) return `Nothing was checked: there are no compliance rules at revision ${String(revision)}.`;
  const scope = reads === undefined ? " (desired state only)" : "";
  if (totals.fail > 0) return `Not compliant${scope}: ${countsText(totals)}.`;
  if (totals.unknown > 0) return `Compliance is unknown${scope}: ${countsText(totals)}.`;
  if (totals.pass > 0) return `Compliant${totals.waived > 0 ? " with waivers" : ""}${scope}: ${countsText(totals)}.`;
  if (totals.notApplicable > 0) return `No rule applies: ${countsText(totals)}.`;
  return "Nothing was checked: no rule selects these devices.";
}

export function countsText({ pass, fail, notApplicable, unknown, waived }: ComplianceCounts): string {
  const results = Object.entries({ fail, unknown, pass, "not applicable": notApplicable })
    .filter(([, count]) => count > 0)
    .map(([word, count]) => `${String(count)} ${word}`);
  return [...results, ...(waived > 0 ? [`${counted(waived, "violation")} waived`] : [])].join(", ") || "no devices";
}

export function originText(
  { introduced, untraced }: ViolationView,
  { version, readAt }: Pick<DeviceResultView, "version" | "readAt">,
  zone: string,
): string {
  if (introduced === undefined) {
    if (untraced !== undefined)
      return `present since revision ${String(untraced.since)} or earlier; ${UNTRACED[untraced.reason]}`;
    return readAt === undefined ? "origin unknown" : `in version ${String(version)}, last read ${timeIn(zone, readAt)}`;
  }
  const { revision, time, cause, plan, author, agent, requestedBy, title, approvers, beforeRule } = introduced;
  return [
    `introduced in revision ${String(revision)}${time === undefined ? "" : ` (${timeIn(zone, time)})`}`,
    plan === undefined ? cause : `plan ${plan}`,
    title && JSON.stringify(title),
    author && `author ${peopleText(author, { requestedBy, agent })}`,
    approvalText(approvers),
    beforeRule && "before the rule had its present form",
  ]
    .filter(Boolean)
    .join(", ");
}

const UNTRACED = {
  pruned: "older history was pruned",
  limit: "the search reached its time limit, run again to continue",
  "not-evaluated": "the rule cannot be evaluated before that",
};

export function ownersText({ owners }: ViolationView): string {
  return owners.length === 0 ? "no owning service" : `owned by ${owners.join(", ")}`;
}

export function waiverText({ reason, expires, approvers }: RuleView["waivers"][number]): string {
  return `waived until ${expires}: ${reason} (${approvalText(approvers)})`;
}

/** Each violation with its details, indented. */
export function violationLines(result: DeviceResultView, zone: string): readonly string[] {
  const { violations, omitted = 0 } = result;
  return [
    ...violations.flatMap((each) => [
      `${each.path}: ${each.message}`,
      `  ${originText(each, result, zone)}; ${ownersText(each)}`,
      ...(each.waiver === undefined ? [] : [`  ${waiverText(each.waiver)}`]),
    ]),
    ...(omitted > 0 ? [omittedText(omitted)] : []),
  ];
}

export function omittedText(count: number): string {
  return `${counted(count, "more violation")} not listed; select fewer devices or one rule`;
}

export interface ResultGroup extends DeviceResultView {
  /** One name or several. Only devices without violations share a group. */
  readonly device: string;
}

const ORDER: readonly DeviceResultView["result"][] = ["fail", "unknown", "pass", "not-applicable"];

/** The worst first. */
export function resultGroups(results: readonly DeviceResultView[]): readonly ResultGroup[] {
  const keyOf = ({ device, result, reason, violations, omitted = 0 }: DeviceResultView): string =>
    JSON.stringify([result, reason, violations.length + omitted > 0 && device]);
  return [...grouped(results, keyOf).values()]
    .flatMap((group) =>
      group.slice(0, 1).map((first) => ({ ...first, device: deviceRanges(group.map((each) => each.device)) })),
    )
    .sort((a, b) => ORDER.indexOf(a.result) - ORDER.indexOf(b.result));
}
