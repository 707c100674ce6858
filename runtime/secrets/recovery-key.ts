/**
 * A backup holds the secrets keys, encrypted to the public half of a recovery key (X25519, HKDF-SHA-256, AES-256-GCM).
 * The server keeps only that half, so it needs no passphrase for a backup and cannot open one.
 */
import {
  type KeyObject,
  createCipheriv,
  createDecipheriv,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hkdfSync,
} from "node:crypto";
import { SecretError } from "./secret-keys.ts";

/** In base64. */
export interface EncryptedKeys {
  /** The public half of a key pair that was used only for these. */
  readonly sender: string;
  readonly tag: string;
  readonly keys: string;
}

const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const GCM = { authTagLength: 16 };

/** Both halves as PEM. */
export function newRecoveryKey(): { readonly publicKey: string; readonly privateKey: string } {
  return generateKeyPairSync("x25519", {
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
}

export function encryptKeys(keys: readonly Buffer[], recoveryPublicKey: string): EncryptedKeys {
  const once = generateKeyPairSync("x25519");
  const sender = once.publicKey.export({ type: "spki", format: "der" });
  const { key, nonce } = agreed(once.privateKey, createPublicKey(recoveryPublicKey), sender);
  const cipher = createCipheriv("aes-256-gcm", key, nonce, GCM);
  const body = Buffer.concat([cipher.update(Buffer.concat(keys)), cipher.final()]);
  return {
    sender: sender.toString("base64"),
    tag: cipher.getAuthTag().toString("base64"),
    keys: body.toString("base64"),
  };
}

/** Oldest first. Error: `not-authentic`. */
export function decryptKeys(encrypted: EncryptedKeys, recoveryPrivateKey: string): readonly Buffer[] {
  try {
    const sender = Buffer.from(encrypted.sender, "base64");
    const publicKey = createPublicKey({ key: sender, type: "spki", format: "der" });
    const { key, nonce } = agreed(createPrivateKey(recoveryPrivateKey), publicKey, sender);
    const decipher = createDecipheriv("aes-256-gcm", key, nonce, GCM);
    decipher.setAuthTag(Buffer.from(encrypted.tag, "base64"));
    const all = Buffer.concat([decipher.update(encrypted.keys, "base64"), decipher.final()]);
    return Array.from({ length: all.length / KEY_BYTES }, (_, at) =>
      all.subarray(at * KEY_BYTES, (at + 1) * KEY_BYTES),
    );
  } catch {
    throw new SecretError(
      "not-authentic",
      "the recovery key does not open this backup. Nothing was restored. Give the key that was set when the backup was made",
    );
  }
}

function agreed(
  privateKey: KeyObject,
  publicKey: KeyObject,
  sender: Buffer,
): { readonly key: Buffer; readonly nonce: Buffer } {
  const shared = diffieHellman({ privateKey, publicKey });
  const bytes = Buffer.from(hkdfSync("sha256", shared, sender, "tenure recovery", KEY_BYTES + NONCE_BYTES));
  return { key: bytes.subarray(0, KEY_BYTES), nonce: bytes.subarray(KEY_BYTES) };
}

export const RECOVERY_KEY_COMMAND = "tenure admin secrets recovery-key FILE";

/** What the report of a backup says about a key that it lacks. */
export function backupKeyLines(backup: {
  readonly secretKeys: readonly string[];
  readonly hasKeys?: boolean | undefined;
}): readonly string[] {
  if (backup.secretKeys.length === 0 || backup.hasKeys === true) return [];
  return [
    `its secrets need the key ${backup.secretKeys.join(", ")}, which is not in the backup; to include it from now on, run: ${RECOVERY_KEY_COMMAND}`,
  ];
}
