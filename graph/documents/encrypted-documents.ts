/** Documents that may hold a literal secret. They stay encrypted unless a revision makes them desired state. */
import type { SealedValue } from "../../model/value.ts";
import { REQUEST_PLACE, SecretError, openSecretBox } from "../../runtime/secrets/secrets.ts";
import { type Digest, digestOf } from "../canonical-json.ts";
import { StoreError } from "../store-error.ts";
import type { DocumentStore, StoredDocuments } from "./document-store.ts";
import { envelopeBytes, readEnvelope } from "./envelope.ts";
import type { SealedDocuments } from "./sealed-documents.ts";

/** `get` and `getText` decrypt. Error: `document-missing` without the key. */
export interface EncryptedDocuments extends DocumentStore, Pick<StoredDocuments, "isInClear" | "keep"> {
  /** Returns the digest of the text, as `put` does. A prune cannot read it, and keeps `needs` with it. */
  putEncrypted(text: string, needs?: readonly string[]): Promise<Digest>;
  /** Stores an encrypted document in clear text. Does nothing for any other digest. */
  storeInClear(digest: Digest): Promise<void>;
  /** Stores a ciphertext, which stays as long as a document holds the returned value. */
  encrypt(text: string): Promise<SealedValue>;
  decrypt(sealed: SealedValue): Promise<string>;
}

export function encryptedDocuments(
  stored: StoredDocuments,
  ciphertexts: SealedDocuments,
  keyFolder: string,
): EncryptedDocuments {
  async function encrypt(text: string): Promise<SealedValue> {
    const { sealed, ciphertext } = (await openSecretBox(keyFolder)).seal({ ...REQUEST_PLACE, type: "string", text });
    await ciphertexts.put(sealed, ciphertext);
    return sealed;
  }

  async function decrypt(sealed: SealedValue): Promise<string> {
    try {
      return (await openSecretBox(keyFolder)).unseal(sealed, REQUEST_PLACE, await ciphertexts.get(sealed));
    } catch (error) {
      if (!(error instanceof SecretError)) throw error;
      throw new StoreError(
        error.code === "not-authentic" ? "document-damaged" : "document-missing",
        `cannot decrypt a submitted change: ${error.message}. Check the secrets key, or submit the change again`,
      );
    }
  }

  async function get(digest: Digest): Promise<Uint8Array> {
    const bytes = await stored.get(digest);
    const envelope = readEnvelope(digest, bytes);
    if (envelope === undefined) return bytes;
    const plain = Buffer.from(await decrypt(envelope.content));
    if (digestOf(plain) === digest) return plain;
    throw new StoreError("document-damaged", `document ${digest} is corrupt: its digest does not match`, { digest });
  }

  return {
    ...stored,
    encrypt,
    decrypt,
    get,
    async getText(digest) {
      const { buffer, byteOffset, byteLength } = await get(digest);
      return Buffer.from(buffer, byteOffset, byteLength).toString("utf8");
    },
    async putEncrypted(text, needs = []) {
      const digest = digestOf(text);
      if (await stored.isInClear(digest)) return stored.put(text);
      await stored.putAs(digest, envelopeBytes(digest, { content: await encrypt(text), needs }));
      return digest;
    },
    async storeInClear(digest) {
      if ((await stored.has(digest)) && !(await stored.isInClear(digest))) await stored.put(await get(digest));
    },
  };
}
