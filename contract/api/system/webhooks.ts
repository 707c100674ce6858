import { z } from "zod";
import type { Output } from "../schema.ts";

export const WEBHOOK_EVENTS = [
  "plan.waiting",
  "plan.applied",
  "plan.failed",
  "plan.spoiled",
  "plan.overdue",
  "procedure.waiting",
  "procedure.unreverted",
  "device.drift",
  "device.changed",
  "compliance.violation",
  "origin.changed",
] as const;
export type WebhookEventType = (typeof WEBHOOK_EVENTS)[number];

/** The body of a webhook request. */
export interface WebhookEvent {
  readonly type: WebhookEventType | "test";
  readonly timestamp: string;
  /** One line for chat tools, without markup. The fields of `data` are not escaped. */
  readonly text: string;
  readonly data: Readonly<
    Partial<Record<"plan" | "state" | "digest" | "author" | "device" | "reason" | "url", string | undefined>> &
      Partial<Record<"change" | "status" | "title" | "comment" | "cause", string | undefined>> &
      Partial<Record<"requestedBy" | "deviceCount", string | undefined>> &
      Partial<Record<"version" | "since" | "added" | "removed" | "authorKind", string | undefined>> &
      Partial<Record<"rule" | "severity" | "count" | "devices" | "revision", string | undefined>> &
      Partial<
        Record<
          "origin" | "commit" | "unapplied" | "unappliedCount" | "services" | "serviceCount" | "definitions",
          string | undefined
        >
      >
  >;
}

export const webhookView = z
  .object({
    name: z.string(),
    origin: z.string().describe("The receiver's URL without its path, which often holds a secret."),
    events: z.array(z.enum(WEBHOOK_EVENTS)),
    pending: z.int(),
    error: z.string().optional().describe("Why the latest attempt failed."),
    disabledSince: z.string().optional().describe("When the receiver answered 410. Nothing is sent until a resume."),
    retryAt: z.string().optional().describe("The end of the receiver's Retry-After."),
  })
  .meta({ id: "Webhook" });
export type WebhookView = Output<typeof webhookView>;
