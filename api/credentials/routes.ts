import type { FastifyInstance } from "fastify";
import { retryCredentials, suspendedCredentials } from "../../server/inventory/credentials/suspended-credentials.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";

export function addCredentialRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/credentials", () => suspendedCredentials(context));
  route(app, "POST /v1/credentials/retry", ({ body, request }) => {
    const retried = retryCredentials(context.credentials, body.reference);
    request.audit = { subject: retried.flatMap(({ references }) => references).join(", ") };
    return retried;
  });
  route(app, "POST /internal/v1/login-permits", async ({ body }) => ({
    permission: await context.credentials.ask(body),
  }));
  route(app, "POST /internal/v1/login-results", ({ body }) => {
    context.credentials.report(body.attempt, body.result);
  });
}
