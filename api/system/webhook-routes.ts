import { randomUUID } from "node:crypto";
import type { FastifyInstance } from "fastify";
import type { WebhookEvent } from "../../contract/api/system/webhooks.ts";
import { conflict, notFound } from "../../server/request-error.ts";
import { route } from "../http/route.ts";
import { sendWebhook } from "../../server/webhooks/send-webhook.ts";
import type { WebhookQueue } from "../../server/webhooks/webhook-queue.ts";

export function addWebhookRoutes(app: FastifyInstance, queues: readonly WebhookQueue[], closing: AbortSignal): void {
  route(app, "GET /v1/webhooks", () => Promise.all(queues.map((queue) => queue.view())));

  route(app, "POST /v1/webhooks/:name/test", async ({ params: { name } }) => {
    const queue = queues.find(({ settings }) => settings.name === name);
    if (queue === undefined) throw notFound("unknown-webhook", `there is no webhook ${name}`, "tenure webhook list");
    const event: WebhookEvent = {
      type: "test",
      timestamp: new Date().toISOString(),
      text: "Test event from Tenure.",
      data: {},
    };
    const failure = await sendWebhook(queue.settings, { id: `test_${randomUUID()}`, event }, closing);
    if (failure !== undefined) throw conflict("webhook-failed", `webhook ${name} failed: ${failure.reason}`);
    return queue.view();
  });
}
