/**
 * The HTTP API of the process that owns the graph: the one door for the command line, the console and the device
 * workers. Reads are answered from the graph; changes start workflows and decisions become updates of them, so that
 * nothing depends on this process living on. It never writes desired state itself.
 */
import Fastify, { type FastifyInstance } from "fastify";
import type { ApiErrorBody } from "../contract/api/common.ts";
import { DEFAULT_TIMING, type TransactionTiming } from "../contract/workflows/transaction.ts";
import { SchemaCache } from "../graph/documents/typed-documents.ts";
import type { GraphStore } from "../graph/store.ts";
import type { TemporalPort } from "../runtime/temporal/temporal-port.ts";
import { errorAnswer } from "../server/request-error.ts";
import type { RequestContext } from "../server/request-context.ts";
import { type SystemOptions, addSystemRoutes } from "./system/routes.ts";
import { addDeviceRoutes } from "./devices/routes.ts";
import { addHistoryRoutes } from "./history/routes.ts";
import { addHostRoutes } from "./hosts/routes.ts";
import { addConsoleRoutes } from "./http/console-routes.ts";
import { type WorkerOptions, addWorkerRoutes } from "./workers/routes.ts";
import { addPlanRoutes } from "./plans/routes.ts";
import { addServiceRoutes } from "./services/routes.ts";
import { DEFAULT_MAX_DEVICES } from "../contract/workflows.ts";
import type { AuthSettings } from "../runtime/api/auth-settings.ts";
import { auditRequests } from "./identity/audit-requests.ts";
import { answerBadHttp, answerBadUrl } from "./http/malformed-requests.ts";
import { openApiDocument } from "./http/openapi.ts";
import { checkReplies } from "./http/check-replies.ts";
import { requireDeclarations, route } from "./http/route.ts";
import { variable } from "../runtime/environment.ts";
import { addIdentity } from "./identity/routes.ts";
import { addChangeRoutes } from "./changes/routes.ts";

export interface ApiOptions extends SystemOptions, WorkerOptions {
  readonly store: GraphStore;
  readonly temporal: TemporalPort;
  /** The local token, which clients read from the data directory. */
  readonly token: string;
  /** Accepted on the routes for workers only. */
  readonly workerToken?: string | undefined;
  readonly auth?: AuthSettings;
  readonly version: string;
  readonly scope?: string;
  /** Default `DEFAULT_TIMING`. */
  readonly timing?: TransactionTiming;
  readonly approvalPolicy?: RequestContext["approvalPolicy"];
  /** Default 500 devices. */
  readonly transactionLimit?: number;
  /** The document of the device profiles that were given as files. Left out: none. */
  readonly profiles?: string;
}

const MAX_BODY_BYTES = 16 * 1024 * 1024;

/** The server, not yet listening. Closing it ends what waits; it closes neither the store nor the Temporal client. */
export function createApi(options: ApiOptions): FastifyInstance {
  const { store, temporal, logger, version } = options;
  const closing = new AbortController();
  const context: RequestContext = {
    store,
    temporal,
    version,
    schemas: new SchemaCache((digest) => store.documents.getText(digest)),
    timing: options.timing ?? DEFAULT_TIMING,
    transactionLimit: options.transactionLimit ?? DEFAULT_MAX_DEVICES,
    profiles: options.profiles,
    approvalPolicy: options.approvalPolicy,
    scope: options.scope ?? "",
    closing: closing.signal,
  };
  // Transaction ids and fingerprints are path parameters, longer than the router's default of 100 characters.
  const app = Fastify({
    bodyLimit: MAX_BODY_BYTES,
    routerOptions: { maxParamLength: 512 },
    frameworkErrors: answerBadUrl,
    clientErrorHandler: answerBadHttp,
    forceCloseConnections: "idle",
  });
  app.addHook("preClose", (done) => {
    closing.abort();
    done();
  });
  // A connection that is answered while the server closes would otherwise be kept alive, and the server with it.
  app.addHook("onSend", (_request, reply, _payload, done) => {
    if (closing.signal.aborted) reply.header("connection", "close");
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
    if (answer !== undefined && answer.status < 500) return reply.code(answer.status).send(answer.body);
    logger.error({ err: error, method: request.method, route: request.routeOptions.url }, "request failed");
    const body: ApiErrorBody = answer?.body ?? {
      code: "internal",
      message: "internal error; see the Tenure server's log",
    };
    return reply.code(answer?.status ?? 500).send(body);
  });
  requireDeclarations(app);
  if (variable("TENURE_CHECK_REPLIES") === "1") checkReplies(app);
  addIdentity(app, store, options);
  auditRequests(app, store.audit, logger);
  let openApi: Promise<Record<string, unknown>> | undefined;
  route(app, "GET /v1/openapi.json", () => (openApi ??= openApiDocument(version)));
  addSystemRoutes(app, context, options);
  addDeviceRoutes(app, context, options.watches);
  addServiceRoutes(app, context);
  addChangeRoutes(app, context);
  addPlanRoutes(app, context);
  addHistoryRoutes(app, context, logger);
  addConsoleRoutes(app);
  addHostRoutes(app, context);
  addWorkerRoutes(app, context, options);
  return app;
}
