import { randomUUID } from "node:crypto";
import type { WebhookEvent, WebhookView } from "../../../contract/api/system/webhooks.ts";
import { conflict, notFound } from "../../base/request-error.ts";
import { sendWebhook } from "./send-webhook.ts";
import type { WebhookQueue } from "./webhook-queue.ts";

export async function testWebhook(
  queues: readonly WebhookQueue[],
  name: string,
  closing: AbortSignal,
): Promise<WebhookView> {
  const queue = webhookNamed(queues, name);
  const event: WebhookEvent = {
    type: "test",
    timestamp: new Date().toISOString(),
    text: "Test event from Tenure.",
    data: {},
  };
  const failure = await sendWebhook(queue.settings, { id: `test_${randomUUID()}`, event }, closing);
  if (failure !== undefined) throw conflict("webhook-failed", `webhook ${name} failed: ${failure.reason}`);
  return queue.view();
}

export function webhookNamed(queues: readonly WebhookQueue[], name: string): WebhookQueue {
  const queue = queues.find(({ settings }) => settings.name === name);
  if (queue === undefined) throw notFound("unknown-webhook", `there is no webhook ${name}`, "tenure webhook list");
  return queue;
}
