/** The `webhooks` section of `config.yaml`. */
import { z } from "zod";
import { WEBHOOK_EVENTS } from "../../../contract/api/system/webhooks.ts";
import { CHAT_FORMATS } from "./chat-message.ts";
import { secretReferenceSetting } from "../../../runtime/setting-schemas.ts";

/** Each applied plan would also cause these. */
const NOT_FOR_CHAT: readonly string[] = ["device.changed", "origin.changed"];

const fields = z.strictObject({
  name: z.string().regex(/^[A-Za-z0-9][\w.-]{0,62}$/u, "expected letters, digits, dots, underscores and hyphens"),
  url: z
    .url({ protocol: /^https?$/u, abort: true })
    .refine((url) => !/^\w+:\/\/[^/?#]*@/u.test(url), "must not contain a user name or password"),
  format: z.enum(CHAT_FORMATS).optional(),
  secret: secretReferenceSetting.optional(),
  events: z.array(z.enum(WEBHOOK_EVENTS)).min(1).optional(),
});

const webhookSchema = fields
  .refine(({ format, secret }) => (format ?? secret) !== undefined, {
    path: ["secret"],
    error: `required, unless format is one of ${CHAT_FORMATS.join(", ")}`,
  })
  .transform(({ events, ...webhook }) => {
    const usual = WEBHOOK_EVENTS.filter((type) => webhook.format === undefined || !NOT_FOR_CHAT.includes(type));
    return { ...webhook, events: events ?? usual };
  });

export const webhooksSchema = z
  .array(webhookSchema)
  .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, "two webhooks have the same name")
  .default([]);

export type WebhookSettings = z.infer<typeof webhookSchema>;
