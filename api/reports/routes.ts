import type { FastifyInstance } from "fastify";
import { changeReportHtml } from "../../analysis/changes/report-html.ts";
import { SHEET_COLUMNS, sheetRows } from "../../analysis/changes/report-sheet.ts";
import { csv } from "../../runtime/csv.ts";
import { changeReport } from "../../server/delivery/reports/change-report.ts";
import { listUnfinished } from "../../server/delivery/reports/unfinished-list.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { reportFile } from "../http/report-file.ts";
import { route } from "../http/route.ts";

export function addReportRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/changes", async ({ query }) => ({ changes: await listUnfinished(context, query) }));
  route(app, "GET /v1/change-report", ({ query }) => changeReport(context, query));
  route(app, "GET /v1/change-report/file", async (call) =>
    reportFile(context, call, {
      name: "changes",
      report: await changeReport(context, call.query),
      csv: (report) => csv(SHEET_COLUMNS, sheetRows(report, context.timeZone)),
      html: (report) => changeReportHtml(report, context.timeZone),
    }),
  );
}
