import { z } from "zod";
import type { RouteTable } from "../route.ts";
import { webhookView } from "./webhooks.ts";

export const systemRoutes = {
  "GET /v1/openapi.json": {
    role: "viewer",
    summary: "Get this OpenAPI document",
    reply: z.record(z.string(), z.unknown()),
  },
  "GET /v1/webhooks": {
    role: "admin",
    summary: "List webhooks and their delivery state",
    reply: z.array(webhookView),
  },
  "POST /v1/webhooks/:name/test": { role: "admin", summary: "Send a test event to a webhook", reply: webhookView },
} as const satisfies RouteTable;
