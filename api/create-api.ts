/** The HTTP server for the CLI, the console, other programs and the workers. Its handlers call `server/`. */
import Fastify, { type FastifyInstance } from "fastify";
import type { ApiErrorBody } from "../contract/api/common.ts";
import { internalErrorText } from "../server/intent/defects/compute.ts";
import { errorAnswer } from "../server/base/request-error.ts";
import type { RequestContext } from "../server/inventory/request-context.ts";
import { type SystemOptions, addSystemRoutes } from "./system/routes.ts";
import { type ComplianceOptions, addComplianceRoutes } from "./compliance/routes.ts";
import { addPolicyRoutes } from "./system/policy-routes.ts";
import { addCiRoutes } from "./ci/routes.ts";
import { addDeviceRoutes } from "./devices/routes.ts";
import { addFreezeRoutes } from "./freezes/routes.ts";
import { addCalendarRoutes } from "./calendars/routes.ts";
import { addHistoryRoutes } from "./history/routes.ts";
import { addReportRoutes } from "./reports/routes.ts";
import { addRunningRoutes } from "./running/routes.ts";
import { addExportRoutes } from "./export/routes.ts";
import { addImpactRoutes } from "./impact/routes.ts";
import { addHostRoutes } from "./hosts/routes.ts";
import { addConsoleRoutes } from "./http/console-routes.ts";
import { type WorkerOptions, addWorkerRoutes } from "./workers/routes.ts";
import { addPlanRoutes } from "./plans/routes.ts";
import { addQueryRoutes } from "./queries/routes.ts";
import { type SourceOptions, addSourceRoutes } from "./sources/routes.ts";
import { addLinkRoutes } from "./links/routes.ts";
import { addPortRoutes } from "./ports/routes.ts";
import { addPullRoutes } from "./pulls/routes.ts";
import { addServiceRoutes } from "./services/routes.ts";
import type { AuthSettings } from "../runtime/api/auth-settings.ts";
import { guardGuessedSecrets } from "./identity/guard-guessed-secrets.ts";
import { guardScopes } from "./identity/guard-scopes.ts";
import { auditRequests } from "./identity/audit-requests.ts";
import { answerBadHttp, answerBadUrl } from "./http/malformed-requests.ts";
import { gateOnGraph } from "./http/graph-gate.ts";
import { gateOnClaim } from "./http/leader-gate.ts";
import { gateOnRelease } from "./http/release-gate.ts";
import { addVersionHeader } from "./http/version-header.ts";
import { gateOnLoss } from "./http/loss-gate.ts";
import { openApiDocument } from "./http/openapi.ts";
import { checkReplies } from "./http/check-replies.ts";
import { requireDeclarations, route } from "./http/route.ts";
import { variable } from "../runtime/environment.ts";
import { addIdentity } from "./identity/routes.ts";
import { type Subject, shownReply } from "../server/integrations/agents/redact-reply.ts";
import { addCredentialRoutes } from "./credentials/routes.ts";
import { addChangeRoutes } from "./changes/routes.ts";
import { gateOnSpace } from "./http/space-gate.ts";
import { addTimeDoubtHeader } from "./history/time-doubt.ts";
import { CiService } from "../server/integrations/ci/ci-service.ts";
import { INPUT_LIMITS } from "../model/input-limits.ts";
import { RequestOutcomes } from "../server/operations/system/request-outcomes.ts";
import type { MaintenanceOptions } from "../server/operations/history/maintenance.ts";
import { addTimeZone } from "./http/time-zone.ts";
import { RepeatedRequests } from "../server/operations/system/repeated-requests.ts";

export interface ApiOptions extends SourceOptions, SystemOptions, WorkerOptions, ComplianceOptions, MaintenanceOptions {
  readonly context: RequestContext;
  /** The local token, which clients read from the data directory. */
  readonly token: string;
  /** Accepted on the routes for workers only. */
  readonly workerToken?: string | undefined;
  readonly auth?: AuthSettings;
}

const MAX_BODY_BYTES = INPUT_LIMITS.load.bytes;
/** States of the server that fail many requests, and that monitoring shows. */
const UNLOGGED: ReadonlySet<string> = new Set(["graph-unavailable", "no-space"]);

/** The server, not yet listening. Closing it ends what waits; it closes neither the store nor the Temporal client. */
export function createApi(options: ApiOptions): FastifyInstance {
  const { context, logger } = options;
  const { store, version } = context;
  // Transaction ids and fingerprints are path parameters, longer than the router's default of 100 characters.
  const app = Fastify({
    bodyLimit: MAX_BODY_BYTES,
    routerOptions: { maxParamLength: 512 },
    frameworkErrors: answerBadUrl,
    clientErrorHandler: answerBadHttp,
    forceCloseConnections: "idle",
  });
  app.addHook("preClose", (done) => {
    context.close();
    done();
  });
  // A connection that is answered while the server closes would otherwise be kept alive, and the server with it.
  app.addHook("onSend", (_request, reply, _payload, done) => {
    if (context.closing.aborted) reply.header("connection", "close");
    reply.header("x-content-type-options", "nosniff");
    if (!reply.hasHeader("cache-control")) reply.header("cache-control", "no-store");
    if (reply.statusCode === 401) reply.header("www-authenticate", "Bearer");
    done();
  });
  app.addHook("onResponse", (request, reply, done) => {
    // The route's pattern and not the address: paths of configuration stay out of the log.
    logger.debug(
      {
        method: request.method,
        route: request.routeOptions.url,
        status: reply.statusCode,
        ms: Math.round(reply.elapsedTime),
      },
      "request",
    );
    done();
  });
  app.setNotFoundHandler((request, reply) => {
    const body: ApiErrorBody = {
      code: "unknown-route",
      message: `unknown route ${request.method} ${request.url.split("?")[0] ?? ""}`,
    };
    return reply.code(404).send(body);
  });
  app.setErrorHandler((error, request, reply) => {
    const answer = errorAnswer(error);
    reply.type("application/json; charset=utf-8");
    if (answer !== undefined && (answer.status < 500 || UNLOGGED.has(answer.body.code)))
      return reply.code(answer.status).send(answer.body);
    logger.error({ err: error, method: request.method, route: request.routeOptions.url }, "request failed");
    const { service, device } = (request.params ?? {}) as Partial<Record<"service" | "device", string>>;
    const requested = {
      services: service === undefined ? [] : [service],
      devices: device === undefined ? [] : [device],
    };
    const body: ApiErrorBody = answer?.body ?? { code: "internal", message: internalErrorText(error, requested) };
    return reply.code(answer?.status ?? 500).send(body);
  });
  addVersionHeader(app, version);
  addTimeZone(app, context.timeZone);
  requireDeclarations(app);
  app.decorate("repeatedRequests", new RepeatedRequests(context));
  if (variable("TENURE_CHECK_REPLIES") === "1") checkReplies(app);
  gateOnClaim(app, store.claim);
  gateOnRelease(app, context);
  addIdentity(app, store, options, context.timeZone);
  const outcomes = new RequestOutcomes(context);
  auditRequests(app, store.audit, outcomes, logger);
  gateOnGraph(app, store);
  gateOnLoss(app, store);
  guardScopes(app, context, options);
  guardGuessedSecrets(app, context);
  gateOnSpace(app, store);
  app.addHook("preSerialization", async ({ caller, params, routeOptions }, { statusCode }, payload) =>
    caller === undefined || statusCode >= 400 || routeOptions.config.declaration?.role === "worker"
      ? payload
      : await shownReply(context, caller.agent !== undefined, payload, {
          ...(params as Subject),
          route: routeOptions.url,
        }),
  );
  let openApi: Promise<Record<string, unknown>> | undefined;
  route(app, "GET /v1/openapi.json", () => (openApi ??= openApiDocument(version)));
  addTimeDoubtHeader(app, store);
  addPolicyRoutes(app, context.policies);
  const ci = new CiService(context);
  const origins = addCiRoutes(app, context, ci, outcomes);
  addSystemRoutes(app, context, origins, options);
  addDeviceRoutes(app, context, options);
  addCredentialRoutes(app, context);
  addServiceRoutes(app, context);
  addPortRoutes(app, context);
  addLinkRoutes(app, context);
  addPullRoutes(app, context);
  addComplianceRoutes(app, context, options);
  addChangeRoutes(app, context);
  addSourceRoutes(app, context, outcomes, options);
  addPlanRoutes(app, context, ci);
  addFreezeRoutes(app, context);
  addCalendarRoutes(app, context);
  addHistoryRoutes(app, context, outcomes, options);
  addRunningRoutes(app, context);
  addReportRoutes(app, context);
  addImpactRoutes(app, context);
  addExportRoutes(app, context);
  addQueryRoutes(app, context);
  addConsoleRoutes(app);
  addHostRoutes(app, context);
  addWorkerRoutes(app, context, options);
  return app;
}
