/** Delivers the events of one webhook, in order and at least once. The queue is the audit log and a durable position in it. */
import type { AuditEntry } from "../../contract/api/identity/views.ts";
import type { WebhookView } from "../../contract/api/system/webhooks.ts";
import type { AuditLog } from "../../graph/audit/audit-log.ts";
import type { FoldedLog } from "../../graph/disk/folded-log.ts";
import { type WebhookMessage, sendWebhook } from "./send-webhook.ts";
import type { WebhookSettings } from "./settings.ts";
import { webhookEvent } from "./webhook-event.ts";

/** By webhook name, the id of the last audit entry that was handled. */
export type Positions = Readonly<Record<string, number>>;

export interface QueueContext {
  readonly audit: AuditLog;
  readonly positions: FoldedLog<Positions, { readonly positions: Positions }>;
  /** Resolves when `positions` has an entry for each webhook. */
  readonly positioned?: Promise<void>;
  readonly publicUrl: string | undefined;
  readonly stop: AbortSignal;
}

const GIVE_UP_AFTER_MS = 3 * 86_400_000;

export class WebhookQueue {
  readonly settings: WebhookSettings;
  readonly #context: QueueContext;
  /** Undefined until the first entry was handled. */
  #handled: number | undefined;
  #error: string | undefined;

  constructor(settings: WebhookSettings, context: QueueContext) {
    this.settings = settings;
    this.#context = context;
  }

  get #position(): number {
    return this.#handled ?? this.#context.positions.table[this.settings.name] ?? 0;
  }

  /** Throws at the first event that has to be retried. */
  async deliverPending(): Promise<void> {
    const { audit, positions, positioned } = this.#context;
    await positioned;
    for (const entry of await audit.after(this.#position)) {
      const message = this.#messageOf(entry);
      if (message !== undefined) {
        await this.#deliver(message);
        await positions.record((all) => ({ positions: { ...all, [this.settings.name]: entry.id } }));
      }
      this.#handled = entry.id;
    }
  }

  async view(): Promise<WebhookView> {
    await this.#context.positioned;
    let pending = 0;
    for await (const entry of this.#context.audit.before()) {
      if (entry.id <= this.#position) break;
      if (this.#messageOf(entry) !== undefined) pending += 1;
    }
    const { name, url, events } = this.settings;
    return { name, origin: new URL(url).origin, events, pending, error: this.#error };
  }

  #messageOf(entry: AuditEntry): WebhookMessage | undefined {
    const event = webhookEvent(entry, this.#context.publicUrl);
    if (event === undefined || !this.settings.events.some((type) => type === event.type)) return undefined;
    // Audit ids alone are used again after a restore.
    return { id: `evt_${entry.id}_${Date.parse(entry.time)}`, event };
  }

  async #deliver(message: WebhookMessage): Promise<void> {
    const { audit, stop } = this.#context;
    const failure = await sendWebhook(this.settings, message, stop);
    this.#error = failure?.reason;
    if (failure === undefined) return;
    stop.throwIfAborted();
    const { timestamp, text } = message.event;
    if (!failure.isFinal && Date.now() - Date.parse(timestamp) < GIVE_UP_AFTER_MS) throw new Error(failure.reason);
    await audit.record({
      action: "webhook.deliver",
      result: "failed",
      subject: this.settings.name,
      detail: `${failure.reason}; dropped: ${text}`,
    });
  }
}
