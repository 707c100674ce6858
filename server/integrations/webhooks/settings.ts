/** The `webhooks` section of `config.yaml`. */
import { z } from "zod";
import { WEBHOOK_EVENTS } from "../../../contract/api/system/webhooks.ts";
import { secretReferenceSetting } from "../../../runtime/setting-schemas.ts";

const webhookSchema = z.strictObject({
  name: z.string().regex(/^[A-Za-z0-9][\w.-]{0,62}$/u, "expected letters, digits, dots, underscores and hyphens"),
  url: z
    .url({ protocol: /^https?$/u, abort: true })
    .refine((url) => !/^\w+:\/\/[^/?#]*@/u.test(url), "must not contain a user name or password"),
  secret: secretReferenceSetting,
  events: z
    .array(z.enum(WEBHOOK_EVENTS))
    .min(1)
    .default([...WEBHOOK_EVENTS]),
});

export const webhooksSchema = z
  .array(webhookSchema)
  .refine((all) => new Set(all.map(({ name }) => name)).size === all.length, "two webhooks have the same name")
  .default([]);

export type WebhookSettings = z.infer<typeof webhookSchema>;
