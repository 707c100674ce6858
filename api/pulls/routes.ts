import type { FastifyInstance } from "fastify";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { startPull, storedPull } from "../../server/operations/pulls/pull-runs.ts";
import { route } from "../http/route.ts";

export function addPullRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "POST /v1/pulls", ({ body, actor }) => startPull(context, body, actor));
  route(app, "GET /v1/pulls/:files", ({ params }) => storedPull(context.store, params.files));
}
