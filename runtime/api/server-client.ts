/** A device worker's client of the Tenure server. The two share no disk. */
import { setTimeout as pause } from "node:timers/promises";
import { type ApiRequest, type Transport, apiClient, apiRequest } from "../../contract/api/client.ts";
import { BUILD_HEADER, EPOCH_HEADER, NO_EPOCH } from "../../contract/api/protocol.ts";
import type { DeviceLock, SaveQuestion } from "../../contract/activities/transaction.ts";
import type { Endpoint } from "../../contract/api/routes.ts";
import type { WorkerReport } from "../../contract/api/workers/requests.ts";
import type { Assignment } from "../../contract/api/workers/views.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { Lesson } from "../../contract/documents.ts";
import type { Claim, FenceQuestion, JobAnswer, ReportedFacts } from "../../contract/transaction-record.ts";
import { THIS_BUILD } from "../build-id.ts";
import type { ApiAccess } from "./api-access.ts";
import { ServerGroup } from "./server-group.ts";
import type { LoginAttempt, LoginResult } from "../../contract/api/credentials/requests.ts";
import type { LoginPermission } from "../../contract/api/credentials/views.ts";
import type { OwnChange } from "../../contract/activities/observation.ts";
import type { ReadReport } from "../../contract/read-report.ts";
import type { TracedSession } from "../../model/trace.ts";

type SealedName = Readonly<Record<"keyId" | "hmac", string>>;

export interface SubscriptionClient {
  reportSubscriptions(report: WorkerReport): Promise<Assignment>;
  deviceReference(device: string): Promise<DeviceReference>;
}

export interface ServerClient {
  getDocument(digest: string): Promise<string>;
  /** Durable when it returns; digests in the order of the contents. */
  putDocuments(contents: readonly string[]): Promise<readonly string[]>;
  /** Takes over a device of a transaction from any earlier attempt. */
  claim(device: Omit<Claim, "claim">): Promise<JobAnswer & Pick<Claim, "claim">>;
  /** May this write be sent now? If so, it is journalled. */
  fence(question: FenceQuestion): Promise<JobAnswer>;
  /** Why the device must not be saved with this running configuration. Undefined if it may be. */
  saveRefusal(question: SaveQuestion): Promise<string | undefined>;
  /** Journals that the holder of the lock is about to save outside a transaction. */
  announceSave(lock: DeviceLock): Promise<void>;
  holdsLock(lock: DeviceLock): Promise<boolean>;
  /** Durable when it returns. */
  report(claim: Claim, facts: ReportedFacts): Promise<JobAnswer>;
  /** Records learned behaviour of a device, by id, for later plans. Durable when it returns. */
  recordBehaviour(device: string, learned: Lesson): Promise<void>;
  /** Returns at once: the server records the read in the background. */
  recordRead(report: ReadReport): Promise<void>;
  recordTrace(session: TracedSession): Promise<void>;
  /** What other plans may have written to a device, by id, that desired state did not have at this revision. */
  concurrentChanges(planned: { readonly device: string; readonly revision: number }): Promise<readonly OwnChange[]>;
  /** May this credential be sent now? Waits while other logins are testing it. */
  askLogin(attempt: LoginAttempt): Promise<LoginPermission>;
  reportLogin(attempt: LoginAttempt, result: LoginResult): Promise<void>;
  putCiphertext(name: SealedName, ciphertext: Uint8Array): Promise<void>;
  getCiphertext(name: SealedName): Promise<Uint8Array>;
}

/** The server is unreachable or refused the request. Retryable unless `status` is a client error. */
export class ServerError extends Error {
  readonly status: number | undefined;
  constructor(message: string, status: number | undefined, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "ServerError";
    this.status = status;
  }
}

const TIMEOUT_MS = 20_000;
/** The retries of a device read end before a lease does, and the device would be reported as unreachable. */
const TAKEOVER = { waitMs: 30_000, retryMs: 1000 };
const REPEATABLE_PATH = /^\/internal\/v1\/(documents|ciphertexts|login-permits)\b/u;

const exactly = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

export type WorkerAccess = ApiAccess | { readonly servers: ServerGroup; readonly token: string };

export function serversAt(addresses: readonly string[]): ServerGroup {
  return new ServerGroup(addresses, async (address, signal) => {
    const response = await fetch(`${address}/healthz`, { signal, redirect: "error" });
    await response.arrayBuffer();
    return response.headers.get(EPOCH_HEADER) ?? undefined;
  });
}

interface ServerReply {
  readonly address: string;
  readonly status: number;
  readonly ok: boolean;
  /** The server did nothing, because it does not lead. */
  readonly isDeclined: boolean;
  readonly body: Uint8Array;
}

/** Adds the token. Reads the whole body, since the server may fail in the middle of it. */
export function fetchFromLeader(
  access: WorkerAccess,
  path: string,
  {
    method = "GET",
    headers = {},
    body = null,
  }: Pick<RequestInit, "method" | "body"> & { headers?: Record<string, string> },
  timeoutMs: number,
): Promise<ServerReply> {
  const init = { method, body, headers: { ...headers, authorization: `Bearer ${access.token}` } };
  return ("servers" in access ? access.servers : serversAt([access.address])).send({
    timeoutMs,
    // Documents and ciphertexts are named by their content, and a login by its id.
    isRepeatable: method !== "POST" || REPEATABLE_PATH.test(path),
    async send(address, signal): Promise<ServerReply> {
      const response = await fetch(address + path, { ...init, signal });
      const { status, ok } = response;
      const isDeclined = response.headers.get(EPOCH_HEADER) === NO_EPOCH;
      return { address, status, ok, isDeclined, body: new Uint8Array(await response.arrayBuffer()) };
    },
    isDeclined: (reply) => reply.isDeclined,
  });
}

/** `access` is read for each request: a restarted server has another port and token. */
export function serverClient(
  access: () => Promise<WorkerAccess | undefined>,
  takeover = TAKEOVER,
): ServerClient & SubscriptionClient {
  async function send({ method, path, body: json }: ApiRequest, octets?: Uint8Array): Promise<Uint8Array> {
    const body = octets === undefined ? json : new Uint8Array(octets);
    const type = octets === undefined ? "application/json" : "application/octet-stream";
    const headers = { [BUILD_HEADER]: THIS_BUILD.build, ...(body !== undefined && { "content-type": type }) };
    const end = performance.now() + takeover.waitMs;
    const mayWait = (): boolean => REPEATABLE_PATH.test(path) && performance.now() < end;
    for (let attempt = 0; ; attempt += 1) {
      if (attempt > 0) await pause(takeover.retryMs);
      const server = await access();
      if (server === undefined) throw new ServerError("the Tenure server is not listening yet", undefined);
      let reply: ServerReply;
      try {
        reply = await fetchFromLeader(server, path, { method, headers, body: body ?? null }, TIMEOUT_MS);
      } catch (error) {
        if ("servers" in server && server.servers.hasStandby && mayWait()) continue;
        throw new ServerError("the Tenure server is unreachable", undefined, error);
      }
      if (reply.ok) return reply.body;
      if (reply.isDeclined && mayWait()) continue;
      const reason = `${path.replace("/internal/v1", "")}: ${new TextDecoder().decode(reply.body).slice(0, 300)}`;
      throw new ServerError(`the Tenure server returned ${reply.status} for ${reason}`, reply.status);
    }
  }
  const { call, text } = apiClient(async (request) => bodyReaders(await send(request)));
  return {
    getDocument: (digest) => text("GET /internal/v1/documents/:digest", { params: { digest } }),
    putDocuments: async (contents) => (await call("POST /internal/v1/documents", { body: { contents } })).digests,
    reportSubscriptions: (body) => call("POST /internal/v1/subscriptions", { body }),
    deviceReference: (device) => call("GET /internal/v1/subscriptions/:device", { params: { device } }),
    claim: (body) => call("POST /internal/v1/claims", { body }),
    saveRefusal: async (body) => (await call("POST /internal/v1/save-checks", { body })).refusal,
    announceSave: async (body) => {
      await text("POST /internal/v1/save-intents", { body });
    },
    holdsLock: (body) => call("POST /internal/v1/lock-checks", { body }),
    fence: (body) => call("POST /internal/v1/fence", { body }),
    report: (claim, facts) => call("POST /internal/v1/reports", { body: { ...claim, facts } }),
    recordBehaviour: async (device, body) => {
      await text("POST /internal/v1/devices/:device/lessons", { params: { device }, body });
    },
    recordRead: async (body) => {
      await text("POST /internal/v1/reads", { body });
    },
    recordTrace: async (body) => {
      await text("POST /internal/v1/traces", { body });
    },
    concurrentChanges: (body) => call("POST /internal/v1/concurrent-changes", { body }),
    askLogin: async (body) => (await call("POST /internal/v1/login-permits", { body })).permission,
    reportLogin: async (attempt, result) => {
      await text("POST /internal/v1/login-results", { body: { attempt, result } });
    },
    putCiphertext: async (params, ciphertext) => {
      await send(apiRequest("PUT /internal/v1/ciphertexts/:keyId/:hmac" satisfies Endpoint, { params }), ciphertext);
    },
    getCiphertext: (params) =>
      send(apiRequest("GET /internal/v1/ciphertexts/:keyId/:hmac" satisfies Endpoint, { params })),
  };
}

export function bodyReaders(body: Uint8Array): Awaited<ReturnType<Transport>> {
  // It keeps a byte order mark: a document's digest covers every byte.
  const text = (): Promise<string> => Promise.resolve(body).then((bytes) => exactly.decode(bytes));
  return { text, json: async () => JSON.parse(await text()) as unknown };
}
