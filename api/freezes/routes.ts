import type { FastifyInstance } from "fastify";
import { listFreezes } from "../../server/delivery/calendars/freeze-views.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { endFreeze } from "../../server/operations/calendars/end-freeze.ts";
import { startFreeze } from "../../server/operations/calendars/start-freeze.ts";
import { route } from "../http/route.ts";

export function addFreezeRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/freezes", () => listFreezes(context.store));
  route(app, "POST /v1/freezes", ({ body, actor }) => startFreeze(context, body, actor));
  route(app, "POST /v1/freezes/end", ({ body, actor }) => endFreeze(context, body, actor));
}
