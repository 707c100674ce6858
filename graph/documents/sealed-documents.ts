import { randomUUID } from "node:crypto";
import { join } from "node:path";
import type { SealedValue } from "../../model/value.ts";
import type { Fingerprint } from "../../plan/device/device-memory.ts";
import { KEY_REMEDY, NO_KEY } from "../../runtime/secrets/secret-keys.ts";
import { encryptingKeyId } from "../../runtime/secrets/secrets.ts";
import { type FileOperations, isMissing, replaceFile } from "../disk/files.ts";
import { StoreError } from "../store-error.ts";
import { type StoredFile, retainedFiles } from "./retained-files.ts";

/**
 * Ciphertexts of configuration secrets, found by what stands in the graph: key id and fingerprint. They are not
 * content-addressed, since each encryption of one secret differs; the first one put stays. Nothing here can decrypt.
 */
export interface SealedDocuments {
  /** Durable when it returns. A ciphertext that stands already for this sealed value is kept. */
  put(sealed: SealedValue, ciphertext: Uint8Array): Promise<void>;
  /** Overwrites a ciphertext atomically, for a key rotation. */
  replace(sealed: Fingerprint, ciphertext: Uint8Array): Promise<void>;
  /** Error `document-missing` when none was put. Authenticity is checked by whoever decrypts (AES-GCM). */
  get(sealed: Pick<SealedValue, "keyId" | "hmac">): Promise<Uint8Array>;
  /** Everything that is stored, named `<keyId>/<hmac>`, in no order. It skips the rest of a key once that is not wanted. */
  list(isWanted?: (keyId: string) => boolean): AsyncGenerator<StoredFile>;
  /** For what nothing names: removes it unless it was put at or after `than` (epoch milliseconds). */
  removeIfOlder(name: string, than: number): Promise<"removed" | "kept">;
}

const SAFE = /^[0-9a-zA-Z_-]{1,128}$/;
const NAME = /^[\w-]{1,128}\/[\w-]{1,128}$/;

/** The fingerprint of a name from `list`. */
export function fingerprintOfName(name: string): Fingerprint {
  const [keyId = "", hmac = ""] = name.split("/");
  return { keyId, hmac };
}

/** Files `<folder>/<keyId>/<hmac>`. */
export function openSealedDocuments(folder: string, files: FileOperations): SealedDocuments {
  function placeOf(sealed: Pick<SealedValue, "keyId" | "hmac">): { readonly folder: string; readonly path: string } {
    if (!SAFE.test(sealed.keyId) || !SAFE.test(sealed.hmac)) {
      throw new StoreError("unknown-document", "an encrypted value has a malformed key id or fingerprint");
    }
    const inner = join(folder, sealed.keyId);
    return { folder: inner, path: join(inner, sealed.hmac) };
  }

  const retained = retainedFiles(files);

  return {
    async put(sealed, ciphertext) {
      if (sealed.keyId === NO_KEY) throw new StoreError("key-conflict", `the secrets key is missing. ${KEY_REMEDY}`);
      const place = placeOf(sealed);
      await files.makeFolder(place.folder);
      await retained.put(place.path, async () => {
        const size = await files.size(place.path);
        if (size === undefined) {
          await replaceFile(files, place.path, join(folder, `tmp-${randomUUID()}`), ciphertext);
        } else {
          if (size !== ciphertext.length) refuseRetiredKey(sealed, await files.read(place.path));
          await retained.freshen(place.path);
        }
      });
      await files.syncFolder(place.folder);
      await files.syncFolder(folder);
    },
    async replace(sealed, ciphertext) {
      const place = placeOf(sealed);
      await replaceFile(files, place.path, join(folder, `tmp-${randomUUID()}`), ciphertext);
      await files.syncFolder(place.folder);
    },
    async get(sealed) {
      const place = placeOf(sealed);
      try {
        return await files.read(place.path);
      } catch (error) {
        if (!isMissing(error)) throw error;
        throw new StoreError(
          "document-missing",
          `no ciphertext for secret ${sealed.keyId}:${sealed.hmac.slice(0, 12)}`,
        );
      }
    },
    async *list(isWanted = () => true) {
      const stored = files.inDatabase?.(folder);
      if (stored !== undefined) {
        for await (const entry of stored.entries())
          if (NAME.test(entry.name) && isWanted(fingerprintOfName(entry.name).keyId)) yield entry;
        return;
      }
      for (const keyId of await files.list(folder)) {
        // A file `tmp-..` that an abrupt end has left is no folder and holds none.
        if (!SAFE.test(keyId) || keyId.startsWith("tmp-")) continue;
        for (const hmac of await files.list(join(folder, keyId))) {
          if (!isWanted(keyId)) break;
          // So is what a restore that was cut short has left.
          if (!SAFE.test(hmac)) continue;
          const path = join(folder, keyId, hmac);
          const [bytes, modified] = await Promise.all([files.size(path), files.modified(path)]);
          if (bytes !== undefined && modified !== undefined) yield { name: `${keyId}/${hmac}`, bytes, modified };
        }
      }
    },
    removeIfOlder(name, than) {
      return retained.removeIfOlder(placeOf(fingerprintOfName(name)).path, than);
    },
  };
}

/** A device worker that kept running through a key rotation would store fingerprints that compare with nothing. */
function refuseRetiredKey(sealed: Fingerprint, stored: Uint8Array): void {
  const current = encryptingKeyId(sealed, stored);
  if (current === sealed.keyId) return;
  throw new StoreError(
    "key-conflict",
    `secrets key ${sealed.keyId} is retired; restart the device workers with key ${current}`,
  );
}
