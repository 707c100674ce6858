import type { FastifyInstance } from "fastify";
import { expectedText, exportedDevices } from "../../server/export/exported-texts.ts";
import type { ServerContext } from "../../server/server-context.ts";
import { route } from "../http/route.ts";

export function addExportRoutes(app: FastifyInstance, context: ServerContext): void {
  route(app, "GET /v1/running/devices", () => exportedDevices(context));
  route(app, "GET /v1/plans/:plan/expected/:device", ({ params }) => expectedText(context, params.plan, params.device));
}
