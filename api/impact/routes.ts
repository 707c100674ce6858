import type { FastifyInstance } from "fastify";
import { nodeImpact, serviceImpact } from "../../server/intent/impact/impact.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";

export function addImpactRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/devices/:device/impact", ({ params, query }) => nodeImpact(context, params.device, query));
  route(app, "GET /v1/services/:service/impact", ({ params, query }) => serviceImpact(context, params.service, query));
}
