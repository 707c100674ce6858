import type { FastifyInstance } from "fastify";
import { ComplianceChecks } from "../../server/compliance/compliance-checks.ts";
import { complianceReport } from "../../server/compliance/compliance-report.ts";
import type { ServerContext } from "../../server/server-context.ts";
import { route } from "../http/route.ts";

export interface ComplianceOptions {
  /** Shares its cache with the metrics and the webhook. */
  readonly compliance?: ComplianceChecks;
}

export function addComplianceRoutes(
  app: FastifyInstance,
  context: ServerContext,
  { compliance }: ComplianceOptions,
): void {
  const checks = compliance ?? new ComplianceChecks(context);
  route(app, "GET /v1/compliance", ({ query }) => complianceReport(checks, query));
}
