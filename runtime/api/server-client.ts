/**
 * What device workers ask the owner of the graph: documents by digest, ciphertexts of secrets, the fence before a
 * write, and each device's state. They share no disk with it; every answer comes over the owner's API.
 */
import type { Claim, DeviceFacts, FenceQuestion, JobAnswer } from "../../contract/transaction-record.ts";
import type { Lesson } from "../../contract/documents.ts";
import type { ApiAccess } from "./api-access.ts";
import { type Assignment, SUBSCRIPTIONS_PATH, type WorkerReport } from "../../contract/api/devices/watches.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";

export interface SealedName {
  readonly keyId: string;
  readonly hmac: string;
  readonly type: string;
}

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
  /** Durable when it returns. */
  report(claim: Claim, facts: Partial<DeviceFacts>): Promise<JobAnswer>;
  /** Later plans know what the device (its id) taught; durable when it returns. */
  teach(device: string, lesson: Lesson): Promise<void>;
  putCiphertext(name: SealedName, ciphertext: Uint8Array): Promise<void>;
  getCiphertext(name: SealedName): Promise<Uint8Array>;
}

/** The owner did not answer, or refused. Retryable unless `status` is a client error. */
export class OwnerError extends Error {
  readonly status: number | undefined;
  constructor(message: string, status: number | undefined, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "OwnerError";
    this.status = status;
  }
}

const TIMEOUT_MS = 20_000;

const exactly = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** `access` is asked at each call: after a restart the owner has another port and token. */
export function ownerClient(access: () => Promise<ApiAccess | undefined>): ServerClient & SubscriptionClient {
  async function call(
    path: string,
    init: { readonly method: "GET" | "POST" | "PUT"; readonly body?: string | Uint8Array; readonly type?: string },
  ): Promise<Response> {
    const where = await access();
    if (where === undefined) throw new OwnerError("the Tenure server is not listening yet", undefined);
    let response: Response;
    try {
      response = await fetch(`${where.address}/internal/v1${path}`, {
        method: init.method,
        headers: {
          authorization: `Bearer ${where.token}`,
          ...(init.body === undefined ? {} : { "content-type": init.type ?? "application/json" }),
        },
        ...(init.body === undefined
          ? {}
          : { body: typeof init.body === "string" ? init.body : new Uint8Array(init.body) }),
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
    } catch (error) {
      throw new OwnerError("the Tenure server is unreachable", undefined, error);
    }
    if (!response.ok)
      throw new OwnerError(
        `the Tenure server returned ${String(response.status)} for ${path}: ${(await response.text()).slice(0, 300)}`,
        response.status,
      );
    return response;
  }
  async function post<Answer>(path: string, body: object): Promise<Answer> {
    return (await (await call(path, { method: "POST", body: JSON.stringify(body) })).json()) as Answer;
  }
  const sealedPath = (name: SealedName): string =>
    `/ciphertexts/${encodeURIComponent(name.keyId)}/${encodeURIComponent(name.hmac)}`;
  return {
    // Not `text()`: it drops a byte order mark, and the digest is of every byte.
    getDocument: async (digest) =>
      exactly.decode(await (await call(`/documents/${digest}`, { method: "GET" })).arrayBuffer()),
    putDocuments: async (contents) => {
      const response = await call("/documents", { method: "POST", body: JSON.stringify({ contents }) });
      return ((await response.json()) as { readonly digests: readonly string[] }).digests;
    },
    reportSubscriptions: (report) => post(SUBSCRIPTIONS_PATH, report),
    deviceReference: async (device) =>
      (await (await call(`${SUBSCRIPTIONS_PATH}/${device}`, { method: "GET" })).json()) as DeviceReference,
    claim: (device) => post("/claims", device),
    fence: (question) => post("/fence", question),
    report: (claim, facts) => post("/reports", { ...claim, facts }),
    teach: async (device, lesson) => {
      await call(`/devices/${encodeURIComponent(device)}/lessons`, { method: "POST", body: JSON.stringify(lesson) });
    },
    putCiphertext: async (name, ciphertext) => {
      await call(sealedPath(name), { method: "PUT", body: ciphertext, type: "application/octet-stream" });
    },
    getCiphertext: async (name) =>
      new Uint8Array(await (await call(sealedPath(name), { method: "GET" })).arrayBuffer()),
  };
}
