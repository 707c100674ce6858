import type { FastifyInstance } from "fastify";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { pullFiles } from "../../server/operations/pulls/pull-files.ts";
import { route } from "../http/route.ts";

export function addPullRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "POST /v1/pulls", ({ body, actor }) => pullFiles(context, body, actor));
}
