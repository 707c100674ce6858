/** Signs the requests that the server sends to Temporal, and recognizes them when workflows bring them back. */
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import { join } from "node:path";
import type { WorkflowRequest } from "../../contract/activities/admission.ts";
import { Message } from "../../contract/messages.ts";
import { unscoped } from "../../contract/temporal/temporal-scope.ts";
import type { TemporalPort } from "../../runtime/temporal/temporal-port.ts";
import { readIfThere } from "../backup/backup-files.ts";
import { type FileOperations, replaceFile } from "../disk/files.ts";

const KEY_BYTES = 32;

export class RequestSigner {
  readonly #key: Uint8Array;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  /** Returns the arguments with a signature. The `nonce` limits where or when a copy of it is valid. */
  sign<Args extends object>(request: WorkflowRequest & { readonly args: Args }, nonce: string): Args {
    return { ...request.args, signature: this.#signature(request, nonce) };
  }

  /** Returns the nonce if the signature is valid. */
  verify({ id, name, args }: WorkflowRequest): string | undefined {
    if (typeof args !== "object" || args === null || !("signature" in args)) return undefined;
    const { signature, ...signed } = args;
    if (typeof signature !== "string") return undefined;
    const nonce = signature.slice(signature.indexOf(".") + 1);
    const [given, expected] = [Buffer.from(signature), Buffer.from(this.#signature({ id, name, args: signed }, nonce))];
    return given.length === expected.length && timingSafeEqual(given, expected) ? nonce : undefined;
  }

  /** Temporal carries payloads as JSON text, which keeps the order of members. */
  #signature({ id, name, args }: WorkflowRequest, nonce: string): string {
    const mac = createHmac("sha256", this.#key).update(JSON.stringify([unscoped(id), name, nonce, args]));
    return `${mac.digest("base64url")}.${nonce}`;
  }
}

/** The key is not backed up: losing it fails only the requests that are in flight. */
export async function openRequestSigner(folder: string, files: FileOperations): Promise<RequestSigner> {
  const path = join(folder, "signing-key");
  const stored = await readIfThere(files, path);
  if (stored?.length === KEY_BYTES) return new RequestSigner(stored);
  const key = randomBytes(KEY_BYTES);
  await files.makeFolder(folder);
  await replaceFile(files, path, `${path}.tmp`, key);
  await files.syncFolder(folder);
  return new RequestSigner(key);
}

/** Signs only while `isEnabled`, so that a signature always stands for an authenticated name. */
export function withSignatures(temporal: TemporalPort, signer: RequestSigner, isEnabled: () => boolean): TemporalPort {
  const sign: RequestSigner["sign"] = (request, nonce) => (isEnabled() ? signer.sign(request, nonce) : request.args);
  return {
    ...temporal,
    start: (request) => {
      const input = sign({ id: request.id, name: request.workflow, args: request.input }, String(Date.now()));
      return temporal.start({ ...request, input } as typeof request);
    },
    update: (request) => temporal.update({ ...request, args: sign(request, request.updateId) }),
    approvalSignal: (id, args) => temporal.approvalSignal(id, sign({ id, name: Message.approve, args }, "signal")),
  };
}
