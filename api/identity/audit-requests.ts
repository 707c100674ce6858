/** Records write requests and refused requests in the audit log, before the reply is sent. */
import type { FastifyInstance, FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import type { Logger } from "pino";
import type { AuditEvent } from "../../contract/api/identity/views.ts";
import type { AuditLog } from "../../graph/audit/audit-log.ts";
import { auditNames, auditText } from "../../server/base/identity/audit-text.ts";
import { planOfSubmission } from "../../server/base/new-id.ts";
import type { RequestOutcomes } from "../../server/operations/system/request-outcomes.ts";
import { actionOf } from "./audit-actions.ts";
import { errorAnswer } from "../../server/base/request-error.ts";
import { AuthenticationError } from "../../server/base/identity/caller.ts";
import { actorOf } from "./caller.ts";

declare module "fastify" {
  interface FastifyRequest {
    /** Set by a handler to replace parts of the request's audit entry. */
    audit?: Partial<AuditEvent>;
  }
}

/** A reply that starts a run, or reports on one. */
interface RunReply {
  readonly kind?: string;
  readonly run?: string;
  readonly submission?: string;
}

/** The statuses for which the journal already has the decision or its refusal. */
const JOURNALLED: Readonly<Record<string, readonly number[]>> = {
  "plan.approve": [200, 409],
  "plan.reject": [200, 409],
  "plan.apply": [409],
  "plan.cancel": [409],
  "store.accept-loss": [200],
};

/** Other fields of a body may hold configuration and secrets. */
const RECORDED_FIELDS = ["name", "mode", "direction", "force", "folder", "comment"];
const MAX_ANONYMOUS_PER_MINUTE = 20;

const recorded = new WeakSet<FastifyRequest>();

/** For a reply that must not leave without its entry. Throws if the log cannot be written. */
export async function auditBeforeReply(
  request: FastifyRequest,
  audit: AuditLog,
  parts: Partial<AuditEvent>,
): Promise<void> {
  request.audit = parts;
  await audit.record(requestEvent(request, 200, undefined));
  recorded.add(request);
}

export function auditRequests(app: FastifyInstance, audit: AuditLog, outcomes: RequestOutcomes, logger: Logger): void {
  const started = new WeakMap<FastifyRequest, RunReply>();
  const errors = new WeakMap<FastifyRequest, unknown>();
  // Callers without a credential must not be able to fill the disk.
  const anonymous = new LRUCache<string, number>({ max: 10_000, ttl: 60_000, noUpdateTTL: true });

  app.addHook("onError", (request, _reply, error, done) => {
    errors.set(request, error);
    done();
  });

  let stop: (() => Promise<void>) | undefined;
  app.addHook("onReady", (done) => {
    stop = outcomes.start();
    done();
  });
  app.addHook("onClose", async () => stop?.());

  app.addHook("preSerialization", async (request, _reply, payload: RunReply | null) => {
    const id = payload?.submission === undefined ? payload?.run : planOfSubmission(payload.submission);
    if (payload === null || typeof id !== "string") return payload;
    if (request.method !== "GET") started.set(request, payload);
    // Whoever has seen a result finds it in the log. After a failure, the background task repeats this.
    else if (payload.kind !== "running") await outcomes.record(id).catch(() => undefined);
    return payload;
  });

  app.addHook("onSend", async (request, { statusCode }) => {
    if (recorded.has(request) || !isAudited(request, statusCode)) return;
    const event = requestEvent(request, statusCode, errors.get(request), started.get(request));
    if (JOURNALLED[event.action]?.includes(statusCode)) return;
    if (request.caller === undefined && request.audit?.actor === undefined) {
      const source = `${request.ip} ${event.actor ?? ""}`;
      const count = (anonymous.get(source) ?? 0) + 1;
      anonymous.set(source, count);
      if (count > MAX_ANONYMOUS_PER_MINUTE) return;
    }
    // The request has taken effect, so the caller gets its result in any case.
    await audit
      .record(event)
      .catch((error: unknown) => logger.error({ err: error, event }, "cannot write the audit log"));
  });
}

function isAudited({ method, audit, routeOptions }: FastifyRequest, status: number): boolean {
  const role = routeOptions.config.declaration?.role;
  if (role === undefined) return false;
  if (status === 401 || status === 403 || audit !== undefined) return true;
  return method !== "GET" && method !== "HEAD" && role !== "worker";
}

function requestEvent(request: FastifyRequest, status: number, error: unknown, reply?: RunReply): AuditEvent {
  const failure = errorAnswer(error)?.body;
  const event: AuditEvent = {
    action: actionOf(request.method, request.routeOptions.url ?? ""),
    result: status < 400 ? "ok" : status < 500 ? "refused" : "failed",
    actor: error instanceof AuthenticationError ? error.user : knownActor(request),
    agent: request.caller?.agent,
    subject: Object.values(request.params as Readonly<Record<string, string>>)[0] ?? subjectOf(request.body),
    detail: optionsText(request.body, RECORDED_FIELDS),
    address: request.ip,
    ...request.audit,
    ...startedFields(request, reply),
  };
  return {
    ...event,
    code: failure?.code ?? event.code,
    subject: auditText(event.subject),
    detail: auditText(failure?.message ?? event.detail),
  };
}

/** The fields of a request whose result comes later. */
function startedFields({ body, audit }: FastifyRequest, reply: RunReply | undefined): Partial<AuditEvent> {
  if (reply?.run === undefined) return {};
  const devices = field(body, "devices");
  const started = {
    result: "started",
    run: reply.run,
    devices: auditNames(Array.isArray(devices) ? devices.map(String) : []),
  } as const;
  if (reply.submission === undefined) return started;
  const title = auditText(textField(body, "title"));
  const ticket = auditText(textField(body, "comment"));
  const detail = audit?.detail ?? optionsText(body, ["name", "mode", "direction"]);
  return { ...started, change: planOfSubmission(reply.submission), title, ticket, detail };
}

function field(body: unknown, name: string): unknown {
  return typeof body === "object" && body !== null ? Reflect.get(body, name) : undefined;
}

function textField(body: unknown, name: string): string | undefined {
  const value = field(body, name);
  return typeof value === "string" ? value : undefined;
}

/** A request that adds or edits one device names it in its body. */
function subjectOf(body: unknown): string | undefined {
  return textField(body, "name") ?? textField(body, "device");
}

function optionsText(body: unknown, names: readonly string[]): string | undefined {
  const parts = names.flatMap((name) => {
    const value = field(body, name);
    if (name === "mode" && value === "plan") return [];
    return typeof value === "string" || value === true ? [`${name}: ${String(value)}`] : [];
  });
  return parts.length === 0 ? undefined : parts.join(", ");
}

function knownActor(request: FastifyRequest): string | undefined {
  try {
    return actorOf(request);
  } catch {
    return undefined;
  }
}
