import { reportSheet } from "../../../contract/api/compliance/report/sheet.ts";
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import { csv } from "../../../runtime/csv.ts";

export function reportCsv(report: ComplianceReport, zone: string): string {
  return csv(...reportSheet(report, zone));
}
