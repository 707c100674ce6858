/** The unmanaged nodes of a version, which are encrypted as a whole: nobody knows which of their values are secrets. */
import type { UnmanagedText } from "../../../codec/unmanaged-content.ts";
import type { StoredConfiguration } from "../../../graph/running/segment.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { Sealed, SecretBox } from "../../../runtime/secrets/secrets.ts";
import type { SealOptions } from "../secrets/encrypt-tree.ts";

/** The place that the ciphertexts are bound to. No leaf has this path. */
const PLACE = "unmanaged";
/** The server takes ciphertexts of up to 1 MiB. A part does not end within a character. */
const PART = /.{1,200000}/gsu;

/** Undefined if there are none. The ciphertexts are durable on the server when this returns. */
export async function encryptUnmanaged(
  texts: readonly UnmanagedText[],
  { device, box, owner }: Omit<SealOptions, "isSecret">,
): Promise<Sealed<"string">[] | undefined> {
  if (texts.length === 0) return undefined;
  const parts: Sealed<"string">[] = [];
  for (const [text] of JSON.stringify(texts).matchAll(PART)) {
    const { sealed, ciphertext } = box.seal({ device, path: PLACE, type: "string", text });
    await owner.putCiphertext(sealed, ciphertext);
    parts.push(sealed);
  }
  return parts;
}

/** In clear text. */
export async function unmanagedTexts(
  { sealedDocuments }: GraphStore,
  box: SecretBox,
  { device, unmanaged = [] }: StoredConfiguration,
): Promise<readonly UnmanagedText[]> {
  let json = "";
  for (const part of unmanaged) json += box.unseal(part, { device, path: PLACE }, await sealedDocuments.get(part));
  return json === "" ? [] : (JSON.parse(json) as UnmanagedText[]);
}
