import { type Html, html, page, row, table } from "../../plan/text/html.ts";
import type { ChangeReport, ReportOutcome, ReportRow } from "./change-report.ts";
import {
  approversText,
  authorText,
  detailText,
  gapLines,
  outcomeText,
  readLines,
  summaryLine,
  timeIn,
} from "./report-wording.ts";

const HEAD = ["Time", "Devices", "Title", "Ticket", "Author", "Approvers", "Outcome"];

const STYLES: Readonly<Record<ReportOutcome, string>> = {
  applied: "pass",
  "not-saved": "fail",
  tested: "",
  "rolled-back": "unknown",
  "not-applied": "unknown",
  "undo-failed": "fail",
  unknown: "fail",
  applying: "",
  "out-of-band": "fail",
  accepted: "",
};

export function changeReportHtml(report: ChangeReport, zone: string): string {
  const rows = report.rows.map((each) => changeRow(each, zone));
  const content = html`<h1>Change report</h1>
<p class="verdict">${summaryLine(report, zone)}</p>
${gapLines(report).map((line) => html`<p class="unknown">${line}</p>`)}
${readLines(report, zone).map((line) => html`<p>${line}</p>`)}
${table("Writes to devices and out-of-band changes", HEAD, rows)}`;
  return page(`Change report, from ${timeIn(zone, report.since)}`, content);
}

function changeRow(change: ReportRow, zone: string): Html {
  const { time, devices, title, ticket = "", outcome, plan, pullRequest } = change;
  const sources = [plan, pullRequest].flatMap((each) => (each === undefined ? [] : html`<p><code>${each}</code></p>`));
  return row([
    timeIn(zone, time),
    devices.join(", "),
    html`<p>${title}</p>${sources}`,
    ticket,
    authorText(change),
    approversText(change),
    html`<p class="${STYLES[outcome]}">${outcomeText(outcome)}</p><p>${detailText(change)}</p>`,
  ]);
}
