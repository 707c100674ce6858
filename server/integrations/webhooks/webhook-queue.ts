/** Delivers the events of one webhook, in order and at least once. The queue is the audit log and a durable position in it. */
import { digestOf } from "../../../graph/canonical-json.ts";
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { WebhookView } from "../../../contract/api/system/webhooks.ts";
import type { AuditLog } from "../../../graph/audit/audit-log.ts";
import type { FoldedLog } from "../../../graph/disk/folded-log.ts";
import { isForPeople, planEventType } from "./plan-event.ts";
import type { PlanNews } from "./plan-news.ts";
import { type WebhookMessage, sendWebhook } from "./send-webhook.ts";
import type { WebhookSettings } from "./settings.ts";
import { webhookEvent } from "./webhook-event.ts";

/** By webhook name, the id of the last audit entry that was handled. */
export type Positions = Readonly<Record<string, number>>;

/** By webhook name, the receivers that answered 410. A digest stands for the URL, which often holds a secret. */
export type Disabled = Readonly<Record<string, { readonly since: string; readonly urlDigest: string }>>;

export interface QueueContext {
  readonly audit: AuditLog;
  readonly positions: FoldedLog<Positions, { readonly positions: Positions }>;
  readonly disabled: FoldedLog<Disabled, { readonly disabled: Disabled }>;
  /** Resolves when `positions` has an entry for each webhook. */
  readonly positioned?: Promise<void>;
  readonly publicUrl: string | undefined;
  readonly readNews?: ((entry: AuditEntry) => Promise<PlanNews | undefined>) | undefined;
  readonly stop: AbortSignal;
}

const GIVE_UP_AFTER_MS = 3 * 86_400_000;

export class WebhookQueue {
  readonly settings: WebhookSettings;
  readonly #context: QueueContext;
  /** Undefined until the first entry was handled. */
  #handled: number | undefined;
  #error: string | undefined;
  /** The end of the receiver's `Retry-After`. */
  #notBefore = 0;

  constructor(settings: WebhookSettings, context: QueueContext) {
    this.settings = settings;
    this.#context = context;
  }

  get #position(): number {
    return this.#handled ?? this.#context.positions.table[this.settings.name] ?? 0;
  }

  get #disabledSince(): string | undefined {
    const { name, url } = this.settings;
    const entry = this.#context.disabled.table[name];
    return entry?.urlDigest === digestOf(url) ? entry.since : undefined;
  }

  /** Ends a 410 or a `Retry-After`. Delivery continues with the event that was refused. */
  async resume(): Promise<void> {
    await this.#context.disabled.record((all) =>
      Object.hasOwn(all, this.settings.name)
        ? { disabled: Object.fromEntries(Object.entries(all).filter(([name]) => name !== this.settings.name)) }
        : undefined,
    );
    this.#notBefore = 0;
    this.#error = undefined;
  }

  /** Throws at the first event that has to be retried. */
  async deliverPending(): Promise<void> {
    const { audit, positions, positioned } = this.#context;
    await positioned;
    if (this.#disabledSince !== undefined) return;
    for (const entry of await audit.after(this.#position)) {
      if (Date.now() < this.#notBefore) return;
      const message = await this.#messageOf(entry);
      if (message !== undefined) {
        if (!(await this.#deliver(message))) return;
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
      if ((await this.#messageOf(entry)) !== undefined) pending += 1;
    }
    const { name, url, events } = this.settings;
    const disabledSince = this.#disabledSince;
    const error = disabledSince === undefined ? this.#error : "HTTP 410";
    const retryAt = Date.now() < this.#notBefore ? new Date(this.#notBefore).toISOString() : undefined;
    return { name, origin: new URL(url).origin, events, pending, error, disabledSince, retryAt };
  }

  async #messageOf(entry: AuditEntry): Promise<WebhookMessage | undefined> {
    const { events, format } = this.settings;
    const { publicUrl, readNews } = this.#context;
    const isWanted = (name: string | undefined): boolean => events.some((each) => each === name);
    const type = planEventType(entry);
    // An applied plan that is not saved is reported as a failure.
    const mayBeWanted = isWanted(type) || (type === "plan.applied" && isWanted("plan.failed"));
    const news = mayBeWanted ? await readNews?.(entry) : undefined;
    const event = webhookEvent(entry, publicUrl, news);
    if (event === undefined || !isWanted(event.type)) return undefined;
    if (format !== undefined && news !== undefined && !isForPeople(event.type, news)) return undefined;
    // Audit ids alone are used again after a restore.
    return { id: `evt_${entry.id}_${Date.parse(entry.time)}`, event };
  }

  /** False if the event stays in the queue because the webhook is now disabled. */
  async #deliver(message: WebhookMessage): Promise<boolean> {
    const { audit, stop } = this.#context;
    const failure = await sendWebhook(this.settings, message, stop);
    this.#error = failure?.reason;
    if (failure === undefined) return true;
    stop.throwIfAborted();
    if (failure.isGone) {
      await this.#disable();
      return false;
    }
    this.#notBefore = Date.now() + (failure.retryAfterMs ?? 0);
    const { timestamp, text } = message.event;
    if (!failure.isFinal && Date.now() - Date.parse(timestamp) < GIVE_UP_AFTER_MS) throw new Error(failure.reason);
    await audit.record({
      action: "webhook.deliver",
      result: "failed",
      subject: this.settings.name,
      detail: `${failure.reason}; dropped: ${text}`,
    });
    return true;
  }

  async #disable(): Promise<void> {
    const { audit, disabled } = this.#context;
    const { name, url } = this.settings;
    const detail = `HTTP 410; no events are sent until: tenure webhook resume ${name}`;
    // In this order, a crash can repeat the audit entry but not lose it.
    await audit.record({ action: "webhook.disable", result: "failed", subject: name, detail });
    const entry = { since: new Date().toISOString(), urlDigest: digestOf(url) };
    await disabled.record((all) => ({ disabled: { ...all, [name]: entry } }));
  }
}
