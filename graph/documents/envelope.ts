/** What is stored under the digest of an encrypted document. Backup, restore, prune and check handle it without a key. */
import type { SealedValue } from "../../model/value.ts";
import { type Digest, digestOf } from "../canonical-json.ts";

export interface Envelope {
  readonly content: SealedValue;
  /** The documents and ciphertexts that a prune must keep with it. */
  readonly needs: readonly string[];
}

/** No document can start with its own digest. */
function firstLine(digest: Digest): Buffer {
  return Buffer.from(`tenure-encrypted/1 ${digest}\n`);
}

export function envelopeBytes(digest: Digest, envelope: Envelope): Uint8Array {
  const json = JSON.stringify(envelope);
  return Buffer.concat([firstLine(digest), Buffer.from(`${json}\n${digestOf(json)}`)]);
}

/** Undefined unless the bytes are an intact envelope of this digest. */
export function readEnvelope(digest: Digest, bytes: Uint8Array): Envelope | undefined {
  const start = firstLine(digest);
  if (!start.equals(bytes.subarray(0, start.length))) return undefined;
  const [json = "", checksum] = Buffer.from(bytes.subarray(start.length)).toString().split("\n");
  return digestOf(json) === checksum ? (JSON.parse(json) as Envelope) : undefined;
}
