/** Encrypts and authenticates what passes through Temporal, with AES-256-GCM. Decrypting never throws. */
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import type { Payload, ProtoFailure } from "@temporalio/common";
import proto from "@temporalio/proto";
import { cutText } from "../../../contract/temporal/cut-outcomes.ts";
import type { PayloadKey } from "../../../contract/temporal/payload-key.ts";
import type { Place } from "./places.ts";

const { Payloads } = proto.temporal.api.common.v1;
const { Failure } = proto.temporal.api.failure.v1;

/** The metadata that marks an encrypted payload. Its value is the note. */
export const ENCRYPTED = "tenure-encrypted";
/** Any SDK can decode this encoding, and so can still list and describe workflows and schedules. */
const ENCODING = Buffer.from("binary/plain");
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const HIDDEN_MESSAGE = "encrypted by Tenure";
const UNVERIFIED_CHARACTERS = 500;

export type PayloadList = readonly Payload[] | null | undefined;

export interface Decrypted<Value> {
  readonly value: Value;
  /** Authenticated, but not encrypted: a fact that not every reader knows in advance. */
  readonly note: string;
}

interface Timestamp {
  readonly seconds?: unknown;
  readonly nanos?: number | null;
}

export function epochMs(time: Timestamp | null | undefined): number {
  return Number(time?.seconds) * 1000 + Math.floor((time?.nanos ?? 0) / 1e6);
}

export class PayloadCodec {
  readonly #key: Buffer;
  readonly #since: number;

  constructor({ key, since }: PayloadKey) {
    this.#key = Buffer.from(key, "base64");
    this.#since = since;
  }

  /** `time` must come from Temporal's server, which a client cannot set. */
  predatesKey(time: Timestamp | null | undefined): boolean {
    return epochMs(time) < this.#since;
  }

  encryptBytes(place: Place, bytes: Uint8Array, note = ""): Buffer {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv("aes-256-gcm", this.#key, nonce).setAAD(authenticatedData(place, note));
    return Buffer.concat([nonce, cipher.update(bytes), cipher.final(), cipher.getAuthTag()]);
  }

  decryptBytes(place: Place, data: Uint8Array, note = ""): Buffer | undefined {
    if (data.length < NONCE_BYTES + TAG_BYTES) return undefined;
    const decipher = createDecipheriv("aes-256-gcm", this.#key, data.subarray(0, NONCE_BYTES));
    decipher.setAAD(authenticatedData(place, note)).setAuthTag(data.subarray(-TAG_BYTES));
    try {
      return Buffer.concat([decipher.update(data.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]);
    } catch {
      return undefined;
    }
  }

  /** A list becomes one payload, so that no member can be dropped. An empty list is authenticated too. */
  encrypt(place: Place, payloads: PayloadList, note = ""): Payload {
    return this.#wrap(place, Payloads.encode({ payloads: [...(payloads ?? [])] }).finish(), note);
  }

  decrypt(place: Place, payloads: PayloadList): Decrypted<Payload[]> | undefined {
    const found = this.#unwrap(place, payloads);
    return found && { value: Payloads.decode(found.value).payloads, note: found.note };
  }

  /** Only what Temporal's retry policy needs stays readable. */
  encryptFailure(place: Place, failure: ProtoFailure, note = ""): ProtoFailure {
    const payload = this.#wrap([...place, "failure"], Failure.encode(withoutStacks(failure)).finish(), note);
    return {
      message: HIDDEN_MESSAGE,
      applicationFailureInfo: { ...failure.applicationFailureInfo, details: { payloads: [payload] } },
    };
  }

  decryptFailure(place: Place, failure: ProtoFailure | null | undefined): Decrypted<ProtoFailure> | undefined {
    const found = this.#unwrap([...place, "failure"], failure?.applicationFailureInfo?.details?.payloads);
    return found && { value: Failure.decode(found.value), note: found.note };
  }

  #wrap(place: Place, bytes: Uint8Array, note: string): Payload {
    const metadata = { encoding: ENCODING, [ENCRYPTED]: Buffer.from(note) };
    return { metadata, data: this.encryptBytes(place, bytes, note) };
  }

  #unwrap(place: Place, payloads: PayloadList): Decrypted<Buffer> | undefined {
    const [payload] = payloads ?? [];
    const marker = payload?.metadata?.[ENCRYPTED];
    if (payloads?.length !== 1 || marker === undefined || !payload?.data) return undefined;
    const note = Buffer.from(marker).toString();
    const value = this.decryptBytes(place, payload.data, note);
    return value && { value, note };
  }
}

function authenticatedData(place: Place, note: string): Buffer {
  return Buffer.from(JSON.stringify([place, note]));
}

/** Temporal drops the details of a large failure while it retries. The worker's log has the stack. */
function withoutStacks(failure: ProtoFailure): ProtoFailure {
  return { ...failure, stackTrace: "", cause: failure.cause ? withoutStacks(failure.cause) : null };
}

/** To a workflow, this is an attempt that ended without an answer. */
export function lostFailure(message: string): ProtoFailure {
  return { message, applicationFailureInfo: { type: "Lost" } };
}

export const FORGED_RESULT: ProtoFailure = lostFailure(
  "a client without Tenure's key sent the result to Temporal, so it was discarded",
);

/**
 * Temporal reports time-outs, cancellations and terminations in clear text, and wraps the failure of an activity or
 * child. Any other failure that `decrypt` refuses loses its type and details, so that no decision depends on them.
 */
export function verifiedFailure(
  failure: ProtoFailure,
  decrypt: (failure: ProtoFailure) => ProtoFailure | undefined,
): ProtoFailure {
  const authentic = decrypt(failure);
  if (authentic !== undefined) return authentic;
  const { activityFailureInfo, childWorkflowExecutionFailureInfo, timeoutFailureInfo, cause } = failure;
  const message = cutText(failure.message ?? "", UNVERIFIED_CHARACTERS);
  const common = { message, cause: cause ? verifiedFailure(cause, decrypt) : null };
  if (activityFailureInfo) return { ...common, activityFailureInfo };
  if (childWorkflowExecutionFailureInfo) return { ...common, childWorkflowExecutionFailureInfo };
  if (timeoutFailureInfo)
    return { ...common, timeoutFailureInfo: { ...timeoutFailureInfo, lastHeartbeatDetails: null } };
  if (failure.canceledFailureInfo) return { ...common, canceledFailureInfo: {} };
  if (failure.terminatedFailureInfo) return { ...common, terminatedFailureInfo: {} };
  return lostFailure(`${message} (unverified)`);
}
