/** The sources of `config.yaml`, and what starts their syncs: a request, a schedule or a webhook. */
import { createHmac, timingSafeEqual } from "node:crypto";
import type { ScopedRole } from "../../../model/scoped-roles.ts";
import type { Logger } from "pino";
import type { SyncReport } from "../../../contract/api/sources/views.ts";
import { type ResolvedSecret, resolveSecret } from "../../../runtime/secrets/secret-reference.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError, errorAnswer, notFound } from "../../base/request-error.ts";
import type { SourceSettings } from "./settings.ts";
import { Source } from "./source.ts";
import type { BackgroundTask } from "../../base/background/background-task.ts";

export interface SourceServiceOptions {
  readonly sources: readonly SourceSettings[];
  readonly secretRefs: readonly string[];
  readonly oidcRoles?: readonly ScopedRole[] | undefined;
  readonly logger: Logger;
}

const SECRET_REUSE_MS = 10_000;
const TRANSIENT =
  /^(?:source-(?:unavailable|inconsistent|bad-reply)|\w+-unavailable|unanswered|wrong-state|policies-differ)$/u;

export class SourceService {
  readonly all: readonly Source[];
  readonly #context: RequestContext;
  readonly #logger: Logger;
  readonly #tasks = new Map<Source, BackgroundTask>();
  readonly #scheduledAt = new Map<string, number>();
  readonly #secrets = new Map<string, { readonly until: number; readonly secret: Promise<ResolvedSecret> }>();

  constructor(context: RequestContext, { sources, secretRefs, oidcRoles = [], logger }: SourceServiceOptions) {
    const names = sources.map(({ name }) => name);
    this.#context = context;
    this.#logger = logger;
    this.all = sources.map((settings) => new Source({ context, settings, secretRefs, oidcRoles, names }));
    for (const source of this.all) {
      if (source.settings.webhook === undefined) continue;
      const task = context.tasks.start("source-sync", () => this.#afterWebhook(source), source.settings.name);
      this.#tasks.set(source, task);
      // Webhooks may have been missed while the server was down.
      task.wake(source.settings.webhook.debounce);
    }
  }

  /** Undefined if the source has no schedule. Anyone who reaches Temporal can ask, so it runs at most twice an interval. */
  async scheduled(name: string): Promise<string | undefined> {
    const source = this.all.find(({ settings }) => settings.name === name);
    const every = source?.settings.every;
    if (source === undefined || every === undefined) return undefined;
    if (performance.now() - (this.#scheduledAt.get(name) ?? -Infinity) < every / 2) return "skipped: it ran recently";
    this.#scheduledAt.set(name, performance.now());
    // Only the code, because the result is stored in Temporal.
    const result = await this.#unattended(source, "schedule");
    return typeof result === "string" ? `failed: ${result}` : result.planError ? "failed: cannot plan" : "synced";
  }

  /** The body is only verified. A webhook is a reason to read NetBox, never data. */
  async webhook(name: string, body: Uint8Array, signature: string): Promise<void> {
    const source = this.all.find(({ settings }) => settings.name === name);
    const webhook = source?.settings.webhook;
    if (source === undefined || webhook === undefined) throw noWebhook();
    const secret = await this.#webhookSecret(name, webhook.secret);
    if ("problem" in secret || !isSigned(body, secret.text, signature))
      throw new RequestError(403, { code: "bad-signature", message: "X-Hook-Signature is missing or does not match" });
    this.#tasks.get(source)?.wake(webhook.debounce);
  }

  async close(): Promise<void> {
    this.#context.close();
    await Promise.all([...this.#tasks.values()].map((task) => task.stop()));
    await Promise.all(this.all.map((source) => source.idle()));
  }

  /** Anyone can send a request, so they must not each start a secret's command. */
  #webhookSecret(source: string, reference: string): Promise<ResolvedSecret> {
    const recent = this.#secrets.get(source);
    if (recent !== undefined && performance.now() < recent.until) return recent.secret;
    const secret = resolveSecret(reference).then((read) => {
      if ("problem" in read) this.#logger.warn({ source }, `cannot read the webhook secret: ${read.problem}`);
      return read;
    });
    this.#secrets.set(source, { until: performance.now() + SECRET_REUSE_MS, secret });
    return secret;
  }

  /** NetBox does not repeat a webhook, so this throws if the sync has to be repeated. */
  async #afterWebhook(source: Source): Promise<void> {
    const result = await this.#unattended(source, "webhook");
    if (typeof result === "string" && TRANSIENT.test(result)) throw new Error(result);
    if (typeof result !== "string" && result.plan?.action === "deferred") throw new Error("its plan is deferred");
  }

  /** Returns the code of a failure. */
  async #unattended(source: Source, trigger: "schedule" | "webhook"): Promise<SyncReport | string> {
    const { name } = source.settings;
    try {
      await this.#context.store.graph.opened;
      this.#context.policies?.require();
      // No user name has parentheses.
      const report = await source.sync({ actor: `(source ${name})`, isAttended: false }, trigger);
      const { plan, planError, devices } = report;
      const failed = devices.filter(({ action }) => action === "failed").length;
      const facts = { source: name, trigger, changed: devices.length - failed, failed, plan: plan?.plan };
      if (planError === undefined) this.#logger.info(facts, "source synced");
      else this.#logger.warn({ ...facts, code: planError.code }, "source read, but its changes cannot be planned");
      return report;
    } catch (error) {
      const body = errorAnswer(error)?.body;
      if (body !== undefined) this.#logger.warn({ source: name, trigger, code: body.code }, body.message);
      else if (!this.#context.closing.aborted) this.#logger.error({ err: error, source: name }, "source sync failed");
      return body?.code ?? "internal";
    }
  }
}

export function findSource(service: SourceService | undefined, name: string): Source {
  const source = service?.all.find(({ settings }) => settings.name === name);
  if (source === undefined) throw notFound("unknown-source", `there is no source ${name}`, "tenure source list");
  return source;
}

export function noWebhook(): RequestError {
  return notFound("unknown-source", "there is no source with a webhook at this URL");
}

function isSigned(body: Uint8Array, secret: string, signature: string): boolean {
  const expected = createHmac("sha512", secret).update(body).digest();
  return /^[0-9a-f]{128}$/iu.test(signature) && timingSafeEqual(expected, Buffer.from(signature, "hex"));
}
