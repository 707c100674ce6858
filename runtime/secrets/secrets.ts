/**
 * Seals configuration secrets. Outside this file and the device session a secret has the form {key id, HMAC}: equal
 * secrets at one place compare equal, digests of plans cover them, and nobody who reads graph, documents or logs learns
 * the text. The ciphertext beside it is decrypted only to write to a device.
 */
import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes } from "node:crypto";
import { type KeyRing, NO_KEY, SecretError, keyIdOf, makeKey, readKeyRing } from "./secret-keys.ts";

export { SecretError };

/** The place and canonical text of a secret leaf. `type` is its YANG built-in type, which stays visible. */
export interface Secret<Type extends string> {
  /** Device id. */
  readonly device: string;
  /** Instance path. */
  readonly path: string;
  readonly type: Type;
  readonly text: string;
}

/** Structurally the model's `SealedValue`; `hmac` is lower-case hex of HMAC-SHA-256 over device, path and text. */
export interface Sealed<Type extends string> {
  readonly kind: "sealed";
  readonly type: Type;
  readonly keyId: string;
  readonly hmac: string;
}

export interface SecretBox {
  /** Key that seals. Keys of earlier boxes in the folder still unseal. */
  readonly keyId: string;
  /** `made`: the data directory had no key, so one was created. Backups omit it. */
  readonly key: "found" | "made";
  /** The same secret at the same place gives the same `hmac`; the ciphertext differs each time. */
  seal<Type extends string>(secret: Secret<Type>): { readonly sealed: Sealed<Type>; readonly ciphertext: Uint8Array };
  /** The text. Throws `SecretError` when the key is absent, or the ciphertext is not that of this sealed value. */
  unseal(
    sealed: Sealed<string>,
    place: { readonly device: string; readonly path: string },
    ciphertext: Uint8Array,
  ): string;
  /** A ciphertext for the same fingerprint under the current key. Throws as `unseal`. */
  reencrypt(fingerprint: Fingerprint, ciphertext: Uint8Array): Uint8Array;
  /** `stored` is the ciphertext named `IDENTITY_KEY`. Until the first rotation there is none, and the oldest key gives it. */
  identityKey(stored: Uint8Array | undefined): IdentityKey;
}

/** Names the lines that only their secret identifies. Unlike a fingerprint, a name outlives a rotation. */
export interface IdentityKey {
  forDevice(device: string): (secret: string) => string;
  /** Under the current secrets key. */
  encrypted(): Uint8Array;
}

export const IDENTITY_KEY = { keyId: "0".repeat(16), hmac: "0".repeat(64) } as const;
const IDENTITY_DIGITS = 16;

type Fingerprint = Pick<Sealed<string>, "keyId" | "hmac">;

interface Key {
  readonly id: string;
  readonly encryption: Uint8Array;
  readonly fingerprint: Uint8Array;
}

/** The first byte of a ciphertext. After a rotation, the id of the encrypting key follows it. */
const FORMAT = { sameKey: 1, rotated: 2 } as const;
/** Added to that byte for a request. */
const REQUEST_FLAG = 0x40;
const ROTATED_HEADER_BYTES = 9;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** The place of a submitted change. No device has this id, so its ciphertext never opens as the value of a leaf. */
export const REQUEST_PLACE = { device: "", path: "/" } as const;

/** Opens the key ring, making the first key if it is empty and none is awaited. Several processes may do so at once. */
export async function openSecretBox(folder: string): Promise<SecretBox> {
  const found = await readKeyRing(folder);
  if (found.keys.length > 0 || found.standIn !== undefined) return secretBoxOf(found);
  await makeKey(folder);
  return { ...secretBoxOf(await readKeyRing(folder)), key: "made" };
}

export function secretBoxOf(ring: KeyRing): SecretBox {
  const keys = ring.standIn === undefined ? ring.keys.map(keyOf) : [{ ...keyOf(ring.standIn), id: NO_KEY }];
  const current = keys.at(-1);
  if (current === undefined) throw new SecretError("key-file", `cannot create a secrets key in ${ring.source}`);
  const keyFor = (sealed: Fingerprint, ciphertext: Uint8Array): Key => {
    const id = encryptingKeyId(sealed, ciphertext);
    const key = keys.find((each) => each.id === id);
    if (key === undefined) throw new SecretError("unknown-key", `secret key ${id} is not in ${ring.source}`);
    return key;
  };

  return {
    keyId: current.id,
    key: "found",
    seal(secret) {
      const hmac = fingerprint(current, secret, secret.text);
      const sealed = { kind: "sealed", type: secret.type, keyId: current.id, hmac } as const;
      return { sealed, ciphertext: encrypt(current, sealed, secret.text, secret.device === REQUEST_PLACE.device) };
    },
    unseal(sealed, place, ciphertext) {
      const key = keyFor(sealed, ciphertext);
      const text = decrypt(key, sealed, ciphertext);
      // The fingerprint binds the place too: a ciphertext copied to another path or device does not open there.
      // That of a retired key cannot be computed again; its ciphertext is bound to the fingerprint only.
      if (key.id === sealed.keyId && fingerprint(key, place, text) !== sealed.hmac) {
        throw new SecretError("not-authentic", `the encrypted value does not belong to ${place.path}`);
      }
      return text;
    },
    reencrypt: (sealed, ciphertext) =>
      encrypt(current, sealed, decrypt(keyFor(sealed, ciphertext), sealed, ciphertext), holdsRequest(ciphertext)),
    identityKey(stored) {
      const text =
        stored === undefined
          ? fingerprint(keys[0] ?? current, { device: "", path: "line identities" }, "")
          : decrypt(keyFor(IDENTITY_KEY, stored), IDENTITY_KEY, stored);
      const key = { fingerprint: Buffer.from(text, "hex") };
      return {
        forDevice: (device) => (secret) => fingerprint(key, { device, path: "" }, secret).slice(0, IDENTITY_DIGITS),
        encrypted: () => encrypt(current, IDENTITY_KEY, text, false),
      };
    },
  };
}

/** The key that decrypts a ciphertext. */
export function encryptingKeyId({ keyId }: Fingerprint, ciphertext: Uint8Array): string {
  const isRotated = ((ciphertext[0] ?? 0) & ~REQUEST_FLAG) === FORMAT.rotated;
  return isRotated ? Buffer.from(ciphertext).toString("hex", 1, ROTATED_HEADER_BYTES) : keyId;
}

/** Desired state never needs such a ciphertext, so the loss of its key must block nothing. */
export function holdsRequest(ciphertext: Uint8Array): boolean {
  return ((ciphertext[0] ?? 0) & REQUEST_FLAG) !== 0;
}

/** The authenticated data differs by format, so that a changed header cannot skip the check of the place. */
function framing(
  key: Key,
  { keyId, hmac }: Fingerprint,
  isRequest: boolean,
): { readonly header: Buffer; readonly authenticated: Buffer } {
  const flag = isRequest ? REQUEST_FLAG : 0;
  const [header, name] =
    key.id === keyId
      ? [Buffer.of(FORMAT.sameKey | flag), Buffer.from(hmac, "hex")]
      : [Buffer.of(FORMAT.rotated | flag, ...Buffer.from(key.id, "hex")), Buffer.from(`${keyId}:${hmac}`)];
  return { header, authenticated: isRequest ? Buffer.concat([header, name]) : name };
}

function encrypt(key: Key, sealed: Fingerprint, text: string, isRequest: boolean): Uint8Array {
  const { header, authenticated } = framing(key, sealed, isRequest);
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv("aes-256-gcm", key.encryption, nonce, { authTagLength: TAG_BYTES });
  cipher.setAAD(authenticated);
  const body = Buffer.concat([cipher.update(text, "utf8"), cipher.final()]);
  return Buffer.concat([header, nonce, cipher.getAuthTag(), body]);
}

function decrypt(key: Key, sealed: Fingerprint, ciphertext: Uint8Array): string {
  const { header, authenticated } = framing(key, sealed, holdsRequest(ciphertext));
  const bytes = ciphertext.subarray(header.length);
  const bodyStart = NONCE_BYTES + TAG_BYTES;
  if (bytes.length < bodyStart || ciphertext[0] !== header[0])
    throw new SecretError("not-authentic", "unknown ciphertext format");
  try {
    const decipher = createDecipheriv("aes-256-gcm", key.encryption, bytes.subarray(0, NONCE_BYTES), {
      authTagLength: TAG_BYTES,
    });
    decipher.setAAD(authenticated);
    decipher.setAuthTag(bytes.subarray(NONCE_BYTES, bodyStart));
    return Buffer.concat([decipher.update(bytes.subarray(bodyStart)), decipher.final()]).toString("utf8");
  } catch {
    throw new SecretError("not-authentic", "the ciphertext is corrupt, or belongs to another secret");
  }
}

/** Length-prefixed parts, so that no two places and texts run together to the same input. */
function fingerprint(
  key: Pick<Key, "fingerprint">,
  place: { readonly device: string; readonly path: string },
  text: string,
): string {
  const hmac = createHmac("sha256", key.fingerprint);
  for (const part of [place.device, place.path, text]) {
    const bytes = Buffer.from(part, "utf8");
    const length = Buffer.alloc(4);
    length.writeUInt32BE(bytes.length);
    hmac.update(length).update(bytes);
  }
  return hmac.digest("hex");
}

function keyOf(bytes: Uint8Array): Key {
  const derive = (use: string) => new Uint8Array(hkdfSync("sha256", bytes, new Uint8Array(0), `tenure ${use}`, 32));
  return { id: keyIdOf(bytes), encryption: derive("encryption"), fingerprint: derive("fingerprint") };
}
