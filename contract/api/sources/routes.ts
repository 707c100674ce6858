import { z } from "zod";
import { startedRun, waitQuery } from "../common.ts";
import type { RouteTable } from "../route.ts";
import { runView } from "../system/runs.ts";
import { sourceDetail, sourceSnapshot, sourceView, syncReport } from "./views.ts";

const syncRequest = z.strictObject({
  preview: z.boolean().optional(),
  confirm: z
    .string()
    .regex(/^[0-9a-f]{16}$/u, "expected the code that an earlier sync printed")
    .optional()
    .describe(
      "Accepts a large drop in rows, a held match, or the held changes of protected labels. Needs the role admin.",
    ),
});

export const sourceRoutes = {
  "GET /v1/sources": { role: "viewer", summary: "List the inventory sources", reply: z.array(sourceView) },
  "GET /v1/sources/:source": { role: "viewer", summary: "Get a source and its last sync", reply: sourceDetail },
  "GET /v1/sources/:source/snapshot": {
    role: "viewer",
    summary: "Get the last complete read of a source",
    reply: sourceSnapshot,
  },
  "POST /v1/sources/:source/sync": {
    role: "operator",
    summary: "Read a source, update the inventory and plan the outdated services",
    body: syncRequest,
    status: 202,
    reply: startedRun,
  },
  "GET /v1/runs/sync/:id": {
    role: "viewer",
    summary: "Get the state of a sync",
    query: waitQuery,
    reply: runView(syncReport),
  },
  "POST /v1/sources/:source/webhook": {
    role: "public",
    summary: "Receive a webhook from NetBox",
    description:
      "Needs the header X-Hook-Signature, the HMAC-SHA512 of the body in hex. The content of the body is ignored.",
    status: 202,
    reply: z.object({ accepted: z.boolean() }).meta({ id: "AcceptedWebhook" }),
  },
} as const satisfies RouteTable;
