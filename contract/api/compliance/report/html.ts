import type { ComplianceReport, DeviceResultView, RuleView, ViolationView } from "../views.ts";
import type { DeviceRead } from "../../queries/views.ts";
import { waiverEnd } from "../../../../services/documents/rules/rule-types.ts";
import { timeIn } from "../../../../analysis/changes/report-wording.ts";
import { type Html, html, page, row, table } from "../../../../plan/text/html.ts";
import * as words from "./wording.ts";
import { approvalText } from "../../../attribution.ts";

type RuleReport = ComplianceReport["rules"][number];

export function reportHtml(report: ComplianceReport, zone: string): string {
  const doubts = words.driftLines(report).concat(report.timeDoubt ?? []);
  const subject = report.reads ? "running configuration" : `revision ${String(report.revision)}`;
  const content = html`<h1>Compliance report</h1>
<p class="verdict">${words.verdictLine(report)}</p>
<p>${words.scopeLine(report, zone)}${report.reads ? "" : " Desired state is the configuration that Tenure holds for each device."}
Each result is that of one rule on one device. Waivers were checked for expiry at ${timeIn(zone, report.time)}.</p>
${doubts.map((line) => html`<p class="unknown">${line}</p>`)}
${table("Summary", ["Rule", "Severity", "Fail", "Unknown", "Pass", "Not applicable", "Waived violations"], report.rules.map(summaryRow))}
${report.rules.map((each, index) => ruleSection(each, index, Date.parse(report.time), zone))}
${table(
  "Reads",
  ["Device", "Version", "Last read", "Error of a later read"],
  (report.reads ?? []).map((each) => readRow(each, zone)),
)}`;
  return page(`Compliance report, ${subject}`, content);
}

function summaryRow({ rule, counts }: RuleReport, index: number): Html {
  const numbers = [counts.fail, counts.unknown, counts.pass, counts.notApplicable, counts.waived];
  return row([html`<a href="#rule-${index}">${rule.name}</a>`, rule.severity, ...numbers]);
}

function readRow({ device, version, readAt, readError = "" }: DeviceRead, zone: string): Html {
  return row([device, version ?? "", readAt === undefined ? "never" : timeIn(zone, readAt), readError]);
}

function ruleSection({ rule, results }: RuleReport, index: number, now: number, zone: string): Html {
  const groups = words.resultGroups(results);
  const violations = results.flatMap((result) => result.violations.map((each) => violationRow(result, each, zone)));
  const waivers = rule.waivers.map(({ devices, path = "all", reason, expires, approvers }) =>
    row([
      devices.join("; "),
      path,
      reason,
      now < waiverEnd(expires) ? expires : `${expires} (expired)`,
      approvalText(approvers),
    ]),
  );
  return html`<section>
<h2 id="rule-${index}">${rule.name}</h2>
${rule.description === undefined ? [] : html`<p>${words.oneLine(rule.description)}</p>`}
<dl>${ruleFields(rule)}${ruleLines(rule)}</dl>
${results.length === 0 ? html`<p>${words.NO_DEVICE}</p>` : table("Results", ["Result", "Devices", "Remark"], groups.map(resultRow))}
${table("Violations", ["Device", "Violation", "Origin", "Service"], violations)}
${table("Waivers in the rule", ["Devices", "Path", "Reason", "Expires", "Approval"], waivers)}
</section>`;
}

function ruleFields(rule: RuleView): readonly Html[] {
  const { severity, devices, path, resource, where, condition, required, unique, uniqueBy = "value" } = rule;
  const fields = {
    Severity: severity,
    Devices: devices.join("; "),
    Path: path,
    Resource: resource,
    Where: where,
    Condition: condition,
    Required: required === true ? "yes" : undefined,
    Unique: unique ? uniqueBy : undefined,
    Shared: rule.shared,
  };
  return Object.entries(fields).flatMap(([name, value]) =>
    value === undefined ? [] : [html`<dt>${name}</dt><dd><code>${words.oneLine(value)}</code></dd>`],
  );
}

function ruleLines({ lines, forbidden, noOther, having }: RuleView): Html {
  const title = forbidden === true ? "Forbidden lines" : "Required lines";
  return html`${titledLines(title, lines)}${titledLines("No other", noOther)}${titledLines("In blocks having", having)}`;
}

function titledLines(title: string, lines: string | undefined): Html {
  if (lines === undefined) return html``;
  const rows = lines.trimEnd().split("\n");
  return html`<dt>${title}</dt><dd>${rows.map((each) => html`<div><code>${each}</code></div>`)}</dd>`;
}

function resultRow({ device, result, reason, violations, omitted = 0 }: words.ResultGroup): Html {
  const remarks = [
    reason,
    result === "pass" && violations.length + omitted > 0 && "its violations are waived",
    omitted > 0 && words.omittedText(omitted),
  ];
  return row([
    html`<span class="${result}">${words.RESULT_WORDS[result]}</span>`,
    device,
    remarks.filter(Boolean).join("; "),
  ]);
}

function violationRow(result: DeviceResultView, violation: ViolationView, zone: string): Html {
  const { path, message, owners, waiver } = violation;
  const details = [
    html`<p><code>${path}</code></p><p>${message}</p>`,
    ...(waiver === undefined ? [] : [html`<p><em>${words.waiverText(waiver)}</em></p>`]),
  ];
  return row([result.device, html`${details}`, words.originText(violation, result, zone), owners.join(", ") || "none"]);
}
