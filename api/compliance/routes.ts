import type { FastifyInstance } from "fastify";
import { ComplianceChecks } from "../../server/intent/compliance/compliance-checks.ts";
import { complianceReport } from "../../server/intent/compliance/compliance-report.ts";
import { submitFix } from "../../server/operations/compliance/fix-rule.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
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
  route(app, "POST /v1/compliance/:rule/fix", ({ params, body: { selector, running, ...change }, actor }) =>
    submitFix(context, { rule: params.rule, selector, running }, { change, actor }),
  );
}
