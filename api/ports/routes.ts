import type { FastifyInstance } from "fastify";
import { submitPortEdit } from "../../server/delivery/changes/port-edit.ts";
import { devicePorts } from "../../server/intent/ports/device-ports.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";

export function addPortRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/devices/:device/ports", ({ params }) => devicePorts(context, params.device));
  route(app, "POST /v1/devices/:device/ports", ({ params, body, actor }) =>
    submitPortEdit(context, params.device, body, actor),
  );
}
