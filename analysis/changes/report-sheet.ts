/** The change report as the cells of a spreadsheet. */
import type { ChangeReport, ReportRow } from "./change-report.ts";
import { approversText, authorText, detailText, timeIn } from "./report-wording.ts";

export const SHEET_COLUMNS = [
  "time",
  "devices",
  "title",
  "ticket",
  "author",
  "approvers",
  "outcome",
  "detail",
  "change",
  "plan",
  "commit",
  "pull_request",
] as const;

type Cells = Partial<Record<(typeof SHEET_COLUMNS)[number], string | undefined>>;

/** Each gap is a row too, because the file is passed on without the warnings of the command. */
export function sheetRows({ rows, gaps }: ChangeReport, zone: string): readonly (readonly string[])[] {
  const warnings = gaps.map(({ message }): Cells => ({ title: message, outcome: "incomplete" }));
  const all = [...warnings, ...rows.map((row) => cellsOf(row, zone))];
  return all.map((cells) => SHEET_COLUMNS.map((column) => cells[column] ?? ""));
}

function cellsOf(row: ReportRow, zone: string): Cells {
  return {
    ...row,
    time: timeIn(zone, row.time),
    devices: row.devices.join(", "),
    author: authorText(row),
    approvers: approversText(row),
    detail: detailText(row),
    pull_request: row.pullRequest,
  };
}
