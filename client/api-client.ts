/** The client of the HTTP API. */
import {
  ACTOR_HEADER,
  IDEMPOTENCY_HEADER,
  AGENT_HEADER,
  EPOCH_HEADER,
  NO_EPOCH,
  VERSION_HEADER,
  TIME_DOUBT_HEADER,
  TIME_ZONE_HEADER,
} from "../contract/api/protocol.ts";
import type { ApiErrorBody } from "../contract/api/common.ts";
import { type ApiClient, type Transport, apiClient } from "../contract/api/client.ts";
import { ServerGroup } from "../runtime/api/server-group.ts";
import { CliError } from "./cli-error.ts";
import { type ServerChoice, serverAccess, unreachable, withLogoutAdvice } from "./remote/server-access.ts";
import { type HttpResponse, httpRequest } from "./remote/http-request.ts";
import { packageVersion } from "../runtime/package-version.ts";

export interface SeenReply {
  /** The server's release. */
  version?: string | undefined;
  /** The server's setting `timeZone`. */
  timeZone?: string | undefined;
  /** Why `--at` may have selected the wrong revision. */
  timeDoubt?: string | undefined;
}

export interface ApiClientOptions extends ServerChoice {
  readonly actor: string;
  readonly agent?: string;
  /** Each reply is noted here. */
  readonly seen?: SeenReply;
}

/** Longer than the API waits for anything itself. */
const TIMEOUT_MS = 90_000;

const AFTER_TAKEOVER = "no server in TENURE_URL leads; a standby takes over within seconds, so repeat the command";

/** Every call rejects with a CliError: the server's error, or `not-running`. */
export function createApiClient(options: ApiClientOptions): ApiClient {
  return apiClient(httpTransport(options));
}

export function httpTransport({ actor, agent, seen = {}, ...server }: ApiClientOptions): Transport {
  const userAgent = `tenure/${packageVersion()}`;
  let group: ServerGroup | undefined;
  return async ({ method, path, body }) => {
    // Read for each request: after a restart, the server has another port and token.
    const access = await serverAccess(server);
    if (group === undefined || access.addresses.length === 1) group = new ServerGroup(access.addresses, epochOf);
    const headers = {
      "user-agent": userAgent,
      ...(access.token === "" ? {} : { authorization: `Bearer ${access.token}` }),
      [ACTOR_HEADER]: encodeURIComponent(actor),
      ...(agent === undefined ? {} : { [AGENT_HEADER]: agent }),
      ...(method === "POST" && { [IDEMPOTENCY_HEADER]: crypto.randomUUID() }),
      ...(body === undefined ? {} : { "content-type": "application/json" }),
    };
    let response: HttpResponse;
    try {
      response = await group.send({
        timeoutMs: TIMEOUT_MS,
        isRepeatable: method === "GET",
        send: async (address, signal) => {
          const reply = await httpRequest(new URL(path, address), { method, headers, signal }, body);
          if (!isDeclined(reply)) return reply;
          // An unread reply would keep its connection, and so this process, alive.
          const text = await reply.text();
          return { ...reply, text: () => Promise.resolve(text) };
        },
        isDeclined,
      });
    } catch (error) {
      throw unreachable(server, access.addresses.join(" or "), error);
    }
    seen.version = response.headers[VERSION_HEADER]?.toString();
    seen.timeZone = response.headers[TIME_ZONE_HEADER]?.toString();
    seen.timeDoubt ??= response.headers[TIME_DOUBT_HEADER]?.toString();
    if (response.status === 401) throw new CliError(await withLogoutAdvice(server, await errorBody(response)));
    if (response.status >= 300) {
      const error = await errorBody(response);
      const isTakeover = error.code === "not-leader" && group.hasStandby && isDeclined(response);
      throw new CliError(isTakeover ? { ...error, remedy: AFTER_TAKEOVER } : error);
    }
    return { text: response.text, json: () => jsonOf(response) };
  };
}

function isDeclined({ headers }: HttpResponse): boolean {
  return headers[EPOCH_HEADER] === NO_EPOCH;
}

async function epochOf(address: string, signal: AbortSignal): Promise<string | undefined> {
  const response = await httpRequest(new URL("/healthz", address), { signal }, undefined);
  await response.text();
  return response.headers[EPOCH_HEADER]?.toString();
}

async function jsonOf(response: HttpResponse): Promise<unknown> {
  try {
    return JSON.parse(await response.text());
  } catch (error) {
    const message = `${response.url.origin} sent an incomplete response, or is not a Tenure server`;
    throw new CliError({ code: "bad-answer", message }, error);
  }
}

async function errorBody(response: HttpResponse): Promise<ApiErrorBody> {
  const text = await response.text();
  try {
    const body = JSON.parse(text) as Partial<ApiErrorBody>;
    if (typeof body.code === "string" && typeof body.message === "string")
      return { ...body, code: body.code, message: body.message };
  } catch {
    // Something else than our API answered there.
  }
  return { code: "bad-answer", message: `the server returned HTTP ${response.status}: ${text.slice(0, 200)}` };
}
