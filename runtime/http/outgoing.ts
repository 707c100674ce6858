/** Requests to another product's JSON API, such as a Git forge or NetBox. */
import { setTimeout as pause } from "node:timers/promises";
import { connectionProblem, proxiedFetch } from "./proxied-fetch.ts";
import { retryAfterMs } from "./retry-after.ts";
import { REDACTED } from "../../model/redacted.ts";

export type OutgoingFailure =
  /** No connection, a lost one, or HTTP 5xx. */
  | "unreachable"
  | "timeout"
  | "rate-limited"
  /** HTTP 401 or 403. */
  | "unauthorized"
  | "not-found"
  /** Any other HTTP 4xx. */
  | "refused"
  /** Not JSON, too large, or a redirect that is not followed. */
  | "bad-reply";

/** Its message is one line, without credentials or the URL's query. */
export class OutgoingError extends Error {
  readonly kind: OutgoingFailure;
  readonly status: number | undefined;
  readonly retryAfterMs: number | undefined;

  constructor(kind: OutgoingFailure, message: string, status?: number, waitMs?: number) {
    super(message);
    this.name = "OutgoingError";
    this.kind = kind;
    this.status = status;
    this.retryAfterMs = waitMs;
  }
}

export interface JsonRequest {
  /** The product's name, for messages. */
  readonly service: string;
  readonly url: string | URL;
  readonly method?: "GET" | "POST" | "PUT" | "PATCH";
  /** The value of the Authorization header. */
  readonly authorization?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Sent as JSON. */
  readonly body?: unknown;
  /** For each attempt, the reply's body included. Default: 30 s. */
  readonly timeoutMs?: number | undefined;
  /** Default: 32 MiB, after decompression. */
  readonly maxBytes?: number | undefined;
  /** Rejects with the signal's reason instead of an `OutgoingError`. */
  readonly signal?: AbortSignal | undefined;
}

export interface JsonReply {
  readonly status: number;
  readonly headers: Headers;
  readonly json: unknown;
}

interface Reply extends Omit<JsonReply, "json"> {
  readonly text: string;
}

const TIMEOUT_MS = 30_000;
const MAX_BYTES = 32 * 1024 * 1024;
const MAX_REDIRECTS = 3;
const RETRY = { attempts: 3, maxWaitMs: 10_000 };

/** Resolves only for HTTP 2xx with JSON. Waits out a short `Retry-After`, and follows redirects within the origin. */
export async function requestJson(request: JsonRequest): Promise<JsonReply> {
  for (let attempt = 1; ; attempt += 1) {
    const reply = await exchange(request);
    if (reply.status < 300) return { status: reply.status, headers: reply.headers, json: jsonOf(request, reply) };
    const error = refusal(request, reply);
    // After a 5xx a write may have happened.
    const isRepeatable = error.kind === "rate-limited" || (reply.status === 503 && isRead(request));
    const wait = error.retryAfterMs ?? Infinity;
    if (!isRepeatable || wait > RETRY.maxWaitMs || attempt === RETRY.attempts) throw error;
    await pause(wait, undefined, { signal: request.signal });
  }
}

async function exchange(request: JsonRequest): Promise<Reply> {
  const { method = "GET", authorization, body, timeoutMs = TIMEOUT_MS } = request;
  // The error of `Headers` would quote the value.
  if (authorization !== undefined && !/^[ -~]+$/u.test(authorization))
    throw failure(request, "unauthorized", "was not contacted: the token has a line break or a non-ASCII character");
  const headers = {
    accept: "application/json",
    "user-agent": "tenure",
    ...(authorization !== undefined && { authorization }),
    ...(body !== undefined && { "content-type": "application/json" }),
    ...request.headers,
  };
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = request.signal === undefined ? timeout : AbortSignal.any([request.signal, timeout]);
  const init = { method, headers, body: body === undefined ? null : asciiJson(body), signal };
  try {
    for (let url = new URL(request.url), hops = 0; ; hops += 1) {
      const response = await proxiedFetch(url, { ...init, redirect: "manual" });
      const { status } = response;
      if (status < 300 || status >= 400)
        return { status, headers: response.headers, text: await textOf(request, response) };
      await response.body?.cancel();
      const next = URL.parse(response.headers.get("location") ?? "", url.href);
      if (next?.origin !== url.origin || hops === MAX_REDIRECTS || !(isRead(request) || status >= 307))
        throw failure(request, "bad-reply", `redirects to ${next?.origin ?? "an invalid URL"}; check its URL`, status);
      url = next;
    }
  } catch (error) {
    request.signal?.throwIfAborted();
    if (error instanceof OutgoingError) throw error;
    if (timeout.aborted) throw failure(request, "timeout", `did not answer within ${String(timeoutMs / 1000)} s`);
    throw failure(
      request,
      "unreachable",
      `is unreachable: ${quotable(request, connectionProblem(request.url, error))}`,
    );
  }
}

/** Gitea garbles a UTF-8 character that arrives in two TCP segments. */
function asciiJson(body: unknown): string {
  const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(body).replace(/[^ -~]/gu, (character) => character.split("").map(escaped).join(""));
}

async function textOf(request: JsonRequest, { body, status }: Response): Promise<string> {
  const { maxBytes = MAX_BYTES } = request;
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    size += chunk.byteLength;
    if (size > maxBytes) throw failure(request, "bad-reply", `sent more than ${String(maxBytes)} bytes`, status);
    chunks.push(chunk);
  }
  return new TextDecoder().decode(Buffer.concat(chunks));
}

function jsonOf(request: JsonRequest, { status, text }: Reply): unknown {
  try {
    return JSON.parse(text);
  } catch {
    const what = isHtml(text) ? "an HTML page instead of JSON; check its URL and any sign-in proxy" : "invalid JSON";
    throw failure(request, "bad-reply", `answered with ${what}`, status);
  }
}

function refusal(request: JsonRequest, { status, headers, text }: Reply): OutgoingError {
  const wait = retryAfterMs(headers) ?? quotaResetMs(headers);
  const explanation = isHtml(text) ? "an HTML page" : quotable(request, explanationIn(text));
  const answer = `HTTP ${String(status)}${explanation === "" ? "" : `: ${explanation}`}`;
  // GitHub reports its rate limits with 403 too.
  if (status === 429 || (status === 403 && (wait !== undefined || /rate limit/iu.test(explanation)))) {
    const when = wait === undefined ? "later" : `in ${String(Math.ceil(wait / 1000))} s`;
    return failure(request, "rate-limited", `is limiting the request rate; try again ${when}`, status, wait);
  }
  if (status >= 500) return failure(request, "unreachable", `is unavailable: ${answer}`, status, wait);
  if (status === 401 || status === 403) return failure(request, "unauthorized", `denied access: ${answer}`, status);
  // A web server's own error page says nothing about the object.
  if (isHtml(text)) return failure(request, "bad-reply", `answered with ${answer}; check its URL`, status);
  return failure(request, status === 404 ? "not-found" : "refused", `answered with ${answer}`, status);
}

function quotaResetMs(headers: Headers): number | undefined {
  const reset = headers.get("x-ratelimit-reset") ?? "";
  const isSpent = headers.get("x-ratelimit-remaining") === "0" && /^\d{1,12}$/u.test(reset);
  return isSpent ? Math.max(0, Number(reset) * 1000 - Date.now()) : undefined;
}

function explanationIn(text: string): string {
  try {
    const reply = JSON.parse(text) as Record<string, unknown>;
    // NetBox lists its complaints by parameter.
    const complaints = Object.entries(reply).flatMap(([name, list]) =>
      Array.isArray(list) && typeof list[0] === "string" ? [`${name}: ${list[0]}`] : [],
    );
    const found = reply["message"] ?? reply["detail"] ?? reply["error"] ?? complaints.join(" ");
    return typeof found === "string" ? found : JSON.stringify(found);
  } catch {
    return "";
  }
}

/** Some servers repeat the token that they refuse. */
function quotable({ authorization }: JsonRequest, text: string): string {
  const token = authorization?.trim().split(" ").at(-1) ?? "";
  const redacted = token === "" ? text : text.replaceAll(token, REDACTED);
  return redacted
    .replace(/[\p{C}\s]+/gu, " ")
    .trim()
    .slice(0, 200);
}

function failure(
  { service, url, method = "GET" }: JsonRequest,
  kind: OutgoingFailure,
  what: string,
  ...reply: [status?: number, waitMs?: number | undefined]
): OutgoingError {
  const { origin, pathname } = new URL(url);
  return new OutgoingError(kind, `${service} ${what} (${method} ${origin}${pathname})`, ...reply);
}

function isRead({ method = "GET" }: JsonRequest): boolean {
  return method === "GET";
}

function isHtml(text: string): boolean {
  return /^\s*</u.test(text);
}
