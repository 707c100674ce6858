export const WEBHOOK_EVENTS = ["plan.waiting", "plan.applied", "plan.failed", "device.drift"] as const;
export type WebhookEventType = (typeof WEBHOOK_EVENTS)[number];

/** The body of a webhook request. */
export interface WebhookEvent {
  readonly type: WebhookEventType | "test";
  readonly timestamp: string;
  /** One line for chat tools. */
  readonly text: string;
  readonly data: Readonly<
    Partial<Record<"plan" | "state" | "digest" | "author" | "device" | "url", string | undefined>>
  >;
}

/** `GET /v1/webhooks`. */
export interface WebhookView {
  readonly name: string;
  /** Without the path, which often holds a secret. */
  readonly origin: string;
  readonly events: readonly WebhookEventType[];
  readonly pending: number;
  /** Why the latest attempt failed. */
  readonly error?: string | undefined;
}
