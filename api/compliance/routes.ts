import type { FastifyInstance } from "fastify";
import { reportHtml } from "../../contract/api/compliance/report/html.ts";
import { reportSheet } from "../../contract/api/compliance/report/sheet.ts";
import { csv } from "../../runtime/csv.ts";
import { ComplianceChecks } from "../../server/intent/compliance/compliance-checks.ts";
import { complianceReport } from "../../server/intent/compliance/compliance-report.ts";
import { submitFix } from "../../server/operations/compliance/fix-rule.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { reportFile } from "../http/report-file.ts";
import { route } from "../http/route.ts";

export interface ComplianceOptions {
  /** Shares its cache with the metrics and the webhook. */
  readonly compliance?: ComplianceChecks;
}

export function addComplianceRoutes(
  app: FastifyInstance,
  context: RequestContext,
  { compliance }: ComplianceOptions,
): void {
  const checks = compliance ?? new ComplianceChecks(context);
  route(app, "GET /v1/compliance", ({ query }) => complianceReport(checks, query));
  route(app, "GET /v1/compliance/file", async (call) =>
    reportFile(context, call, {
      name: "compliance",
      report: await complianceReport(checks, { ...call.query, detail: "all" }),
      csv: (report) => csv(...reportSheet(report, context.timeZone)),
      html: (report) => reportHtml(report, context.timeZone),
    }),
  );
  route(app, "POST /v1/compliance/:rule/fix", ({ params, body: { selector, running, ...change }, actor }) =>
    submitFix(context, { rule: params.rule, selector, running }, { change, actor }),
  );
}
