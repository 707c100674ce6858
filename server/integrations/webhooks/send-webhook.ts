/** One delivery attempt, signed as the Standard Webhooks specification describes. */
import { Webhook } from "standardwebhooks";
import type { WebhookEvent } from "../../../contract/api/system/webhooks.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { connectionProblem, proxiedFetch } from "../../../runtime/http/proxied-fetch.ts";
import { retryAfterMs } from "../../../runtime/http/retry-after.ts";
import { resolveSecret } from "../../../runtime/secrets/secret-reference.ts";
import { chatMessage } from "./chat-message.ts";
import type { WebhookSettings } from "./settings.ts";

export interface WebhookMessage {
  /** The same in every attempt. */
  readonly id: string;
  readonly event: WebhookEvent;
}

export interface DeliveryFailure {
  readonly reason: string;
  /** The receiver rejects this event's content, so a retry cannot help. */
  readonly isFinal: boolean;
  /** HTTP 410: the receiver wants no more events. */
  readonly isGone?: boolean;
  /** The wait that the receiver asked for, at most an hour. */
  readonly retryAfterMs?: number;
}

const TIMEOUT_MS = 15_000;
const MAX_RETRY_AFTER_MS = 3_600_000;
const FINAL_STATUSES: readonly number[] = [413, 422];

export async function sendWebhook(
  { url, secret, format }: WebhookSettings,
  { id, event }: WebhookMessage,
  stop: AbortSignal,
): Promise<DeliveryFailure | undefined> {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  try {
    const body = JSON.stringify(format === undefined ? event : chatMessage(format, event));
    const signature = secret === undefined ? {} : signatureHeaders(await signerOf(secret), id, body);
    const headers = { "content-type": "application/json", ...signature };
    const response = await proxiedFetch(url, {
      method: "POST",
      headers,
      body,
      redirect: "manual",
      signal: AbortSignal.any([stop, timeout]),
    });
    await response.body?.cancel();
    if (response.ok) return undefined;
    return {
      reason: `HTTP ${response.status}`,
      isFinal: FINAL_STATUSES.includes(response.status),
      isGone: response.status === 410,
      retryAfterMs: Math.min(retryAfterMs(response.headers) ?? 0, MAX_RETRY_AFTER_MS),
    };
  } catch (error) {
    if (timeout.aborted) return { reason: `no response within ${TIMEOUT_MS / 1000} s`, isFinal: false };
    return { reason: error instanceof TypeError ? connectionProblem(url, error) : errorMessage(error), isFinal: false };
  }
}

function signatureHeaders(signer: Webhook, id: string, body: string): Record<string, string> {
  const now = new Date();
  return {
    "webhook-id": id,
    "webhook-timestamp": String(Math.floor(now.getTime() / 1000)),
    "webhook-signature": signer.sign(id, now, body),
  };
}

export async function signerOf(reference: string): Promise<Webhook> {
  const secret = await resolveSecret(reference);
  if ("problem" in secret) throw new Error(`webhook secret ${reference}: ${secret.problem}`);
  if (/^(whsec_)?([A-Za-z0-9+/]{4}){8,}([A-Za-z0-9+/]{3}=|[A-Za-z0-9+/]{2}==)?$/u.test(secret.text))
    return new Webhook(secret.text);
  throw new Error(
    `webhook secret ${reference}: expected 24 or more bytes in base64. Create one with: openssl rand -base64 32`,
  );
}
