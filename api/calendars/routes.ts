import type { FastifyInstance } from "fastify";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { calendarPeriod } from "../../server/operations/calendars/calendar-period.ts";
import { route } from "../http/route.ts";

export function addCalendarRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/calendar", ({ query }) => calendarPeriod(context, query));
}
