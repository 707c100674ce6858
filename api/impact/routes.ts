import type { FastifyInstance } from "fastify";
import { nodeImpact, serviceImpact } from "../../server/impact/impact.ts";
import type { RequestContext } from "../../server/request-context.ts";
import type { ServerContext } from "../../server/server-context.ts";
import { route } from "../http/route.ts";

export function addImpactRoutes(app: FastifyInstance, request: RequestContext, control?: ServerContext): void {
  const context = { ...request, profileOf: control?.profileOf.bind(control) };
  route(app, "GET /v1/devices/:device/impact", ({ params, query }) => nodeImpact(context, params.device, query));
  route(app, "GET /v1/services/:service/impact", ({ params, query }) => serviceImpact(context, params.service, query));
}
