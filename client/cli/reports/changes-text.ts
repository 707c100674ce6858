/** The tables of `tenure changes`. They shorten long cells, which the other forms have in full. */
import type { ChangeReport, ReportRow } from "../../../analysis/changes/change-report.ts";
import * as words from "../../../analysis/changes/report-wording.ts";
import type { UnfinishedChange } from "../../../contract/api/reports/views.ts";
import { clipped, namesText } from "../../../plan/text/value-text.ts";
import { table } from "../output/table.ts";
import { linesText } from "../output/terminal-text.ts";

const WIDTHS = { title: 60, ticket: 30, detail: 100 } as const;
const SHOWN_DEVICES = 4;

export function unfinishedTable(changes: readonly UnfinishedChange[]): string {
  const rows = changes.map((change) => [
    change.id,
    change.status.replace("-", " "),
    ...requestCells(change),
    change.detail ?? "",
  ]);
  return table(["change", "status", "devices", "title", "ticket", "author", "detail"], rows, "No unfinished changes.");
}

export function reportText(report: ChangeReport, zone: string): string {
  const rows = report.rows.map((row) => [
    words.timeIn(zone, row.time),
    row.change ?? "-",
    ...requestCells(row),
    words.approversText(row) || "-",
    [words.outcomeText(row.outcome), clipped(words.detailText(row), WIDTHS.detail)].filter(Boolean).join(": "),
  ]);
  const head = ["time", "change", "devices", "title", "ticket", "author", "approvers", "outcome"];
  const closing = linesText(closingLines(report, zone));
  return rows.length === 0 ? closing : `${table(head, rows, "")}\n${closing}`;
}

export function closingLines(report: ChangeReport, zone: string): readonly string[] {
  const isCut = report.gaps.some(({ code }) => code === "cut-off");
  return [
    words.summaryLine(report, zone),
    ...words.readLines(report, zone),
    ...words.gapLines(report),
    ...(isCut ? ["For all rows, use --as csv, --as html or --json without --limit."] : []),
  ];
}

function requestCells(
  request: Pick<ReportRow, "devices" | "title" | "ticket" | "author" | "plannedAgainBy" | "agent">,
): string[] {
  const { devices, title, ticket = "-" } = request;
  return [
    namesText(devices, SHOWN_DEVICES) || "-",
    clipped(title, WIDTHS.title),
    clipped(ticket, WIDTHS.ticket),
    words.authorText(request),
  ];
}
