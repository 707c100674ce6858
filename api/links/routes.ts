import type { FastifyInstance } from "fastify";
import { deviceLinks } from "../../server/intent/links/link-views.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";

export function addLinkRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/devices/:device/links", ({ params }) => deviceLinks(context, params.device));
}
