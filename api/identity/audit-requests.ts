/** Records write requests and refused requests in the audit log, before the reply is sent. */
import type { FastifyInstance, FastifyRequest } from "fastify";
import { LRUCache } from "lru-cache";
import type { Logger } from "pino";
import type { AuditEvent } from "../../contract/api/identity/views.ts";
import type { AuditLog } from "../../graph/audit/audit-log.ts";
import { errorAnswer } from "../../server/base/request-error.ts";
import { AuthenticationError } from "../../server/base/identity/caller.ts";
import { actorOf } from "./caller.ts";

declare module "fastify" {
  interface FastifyRequest {
    /** Set by a handler to replace parts of the request's audit entry. */
    audit?: Partial<AuditEvent>;
  }
}

/** The statuses for which the journal already has the decision or its refusal. */
const JOURNALLED: Readonly<Record<string, readonly number[]>> = {
  "plan.approve": [200, 409],
  "plan.reject": [200, 409],
  "plan.withdraw": [200, 409],
  "plan.apply": [409],
  "plan.cancel": [409],
  "store.accept-loss": [200],
};

const MAX_TEXT = 500;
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

export function auditRequests(app: FastifyInstance, audit: AuditLog, logger: Logger): void {
  const errors = new WeakMap<FastifyRequest, unknown>();
  // Callers without a credential must not be able to fill the disk.
  const anonymous = new LRUCache<string, number>({ max: 10_000, ttl: 60_000, noUpdateTTL: true });

  app.addHook("onError", (request, _reply, error, done) => {
    errors.set(request, error);
    done();
  });

  app.addHook("onSend", async (request, { statusCode }) => {
    if (recorded.has(request) || !isAudited(request, statusCode)) return;
    const event = requestEvent(request, statusCode, errors.get(request));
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

function requestEvent(request: FastifyRequest, status: number, error: unknown): AuditEvent {
  const failure = errorAnswer(error)?.body;
  const event: AuditEvent = {
    action: actionOf(request),
    result: status < 400 ? "ok" : status < 500 ? "refused" : "failed",
    actor: error instanceof AuthenticationError ? error.user : knownActor(request),
    agent: request.caller?.agent,
    subject: Object.values(request.params as Readonly<Record<string, string>>)[0] ?? subjectOf(request.body),
    detail: optionsText(request.body),
    address: request.ip,
    ...request.audit,
  };
  return {
    ...event,
    code: failure?.code,
    subject: storable(event.subject),
    detail: storable(failure?.message ?? event.detail),
  };
}

/** `POST /v1/devices/:device/pause` is `device.pause`, and `POST /v1/plans` is `plan.create`. */
function actionOf({ method, routeOptions: { url = "" } }: FastifyRequest): string {
  const [collection = "", ...rest] = url.split("/").filter((part) => /^[a-z-]+$/u.test(part));
  const operation = method === "POST" ? (rest.length === 0 ? ["create"] : []) : [method.toLowerCase()];
  return [collection.replace(/(?<!u)s$/u, ""), ...rest, ...operation].join(".");
}

/** A request that adds or edits one device names it in its body. */
function subjectOf(body: unknown): string | undefined {
  if (typeof body !== "object" || body === null) return undefined;
  return ["name", "device"].map((name): unknown => Reflect.get(body, name)).find((value) => typeof value === "string");
}

/** Only these fields of a body are recorded: others may hold configuration and secrets. */
function optionsText(body: unknown): string | undefined {
  if (typeof body !== "object" || body === null) return undefined;
  const parts = ["name", "mode", "direction", "force", "folder", "comment"].flatMap((name) => {
    const value: unknown = Reflect.get(body, name);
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

function storable(text: string | undefined): string | undefined {
  return text
    ?.replace(/tenure_[\w-]{43}/gu, "(token)")
    .slice(0, MAX_TEXT)
    .replace(/\p{Cs}/gu, "\uFFFD");
}
