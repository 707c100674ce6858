import type { FastifyInstance } from "fastify";
import { changeReportHtml } from "../../analysis/changes/report-html.ts";
import { SHEET_COLUMNS, sheetRows } from "../../analysis/changes/report-sheet.ts";
import { csv } from "../../runtime/csv.ts";
import { changeReport } from "../../server/delivery/reports/change-report.ts";
import { listUnfinished } from "../../server/delivery/reports/unfinished-list.ts";
import { redactedReply } from "../../server/integrations/agents/redact-reply.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";

export function addReportRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/changes", async ({ query }) => ({ changes: await listUnfinished(context, query) }));
  route(app, "GET /v1/change-report", ({ query }) => changeReport(context, query));
  route(app, "GET /v1/change-report/file", async ({ query, reply, request }) => {
    const whole = await changeReport(context, query);
    // The hook that redacts an agent's replies does not see a text.
    const report =
      request.caller?.agent === undefined ? whole : ((await redactedReply(context, whole, {})) as typeof whole);
    reply.header("content-disposition", `attachment; filename="changes.${query.as}"`);
    if (query.as === "csv") return csv(SHEET_COLUMNS, sheetRows(report, context.timeZone));
    reply.type("text/html; charset=utf-8");
    return changeReportHtml(report, context.timeZone);
  });
}
