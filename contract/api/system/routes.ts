import { z } from "zod";
import { selectorQuery } from "../devices/requests.ts";
import type { RouteTable } from "../route.ts";
import { devicesNotInGit } from "./origins.ts";
import { acceptedLoss, healthView, policyAcceptance, policyReload, readiness, statusView } from "./views.ts";
import { webhookView } from "./webhooks.ts";

export const systemRoutes = {
  "GET /": { role: "public", summary: "Redirect to the console", status: 302 },
  "GET /console": { role: "public", summary: "Redirect to the console", status: 302 },
  "GET /console/*": { role: "public", summary: "Get a page or file of the console" },
  "GET /cli/install.mjs": {
    role: "public",
    summary: "Get a Node script that installs the CLI of this release",
    media: ["text/javascript"],
  },
  "GET /healthz": { role: "public", summary: "Check liveness", reply: z.object({ status: z.literal("ok") }) },
  "GET /readyz": { role: "public", summary: "Check readiness; the status is 503 if a check fails", reply: readiness },
  "GET /metrics": { role: "viewer", summary: "Get Prometheus metrics", media: ["text/plain; version=0.0.4"] },
  "GET /v1/health": { role: "viewer", summary: "Get the server version and current revision", reply: healthView },
  "GET /v1/status": {
    role: "viewer",
    summary: "Get open plans, locks and device sync status",
    query: selectorQuery.extend({
      shares: z
        .enum(["true", "false"])
        .optional()
        .describe(
          "Also count how completely each origin states its devices. That costs a put for each changed device.",
        ),
    }),
    reply: statusView,
  },
  "GET /v1/not-in-git": {
    role: "viewer",
    summary: "List the devices with changes that Git lacks",
    reply: devicesNotInGit,
  },
  "POST /v1/store/accept-loss": {
    role: "admin",
    summary: "Accept a loss of stored data, end the open plans and read all devices",
    body: z.strictObject({
      comment: z.string().max(500).optional(),
      keepTokens: z.literal(true).optional().describe("By default, all personal tokens are revoked."),
    }),
    reply: acceptedLoss,
  },
  "POST /v1/store/accept-clock": {
    role: "admin",
    summary: "Confirm that the server's clock is right, and clear the alerts about it",
    reply: z.object({ time: z.string().describe("The time on the server's clock.") }).meta({ id: "AcceptedClock" }),
  },
  "POST /v1/store/resume": {
    role: "admin",
    summary: "Put a restored server into service",
    reply: z.object({ wasPaused: z.boolean() }).meta({ id: "ResumedServer" }),
  },
  "GET /v1/openapi.json": {
    role: "viewer",
    summary: "Get this OpenAPI document",
    reply: z.record(z.string(), z.unknown()),
  },
  "POST /v1/policy/:digest/accept": {
    role: "admin",
    summary: "Put the leader's policies into effect",
    reply: policyAcceptance,
  },
  "POST /v1/policy/reload": {
    role: "admin",
    summary: "Load the approval policy again",
    description:
      "It reads the section `approval` of config.yaml, and its policy file. An invalid file changes nothing.",
    reply: policyReload,
  },
  "GET /v1/webhooks": {
    role: "admin",
    summary: "List webhooks and their delivery state",
    reply: z.array(webhookView),
  },
  "POST /v1/webhooks/:name/test": { role: "admin", summary: "Send a test event to a webhook", reply: webhookView },
  "POST /v1/webhooks/:name/resume": { role: "admin", summary: "Resume delivery to a webhook", reply: webhookView },
} as const satisfies RouteTable;
