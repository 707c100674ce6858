/** Servers that share a database must share their secrets keys. The database holds the ids of these keys, never a key. */
import { join } from "node:path";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import type { FileOperations } from "../../../graph/disk/files.ts";
import { fingerprintOfName, openSealedDocuments } from "../../../graph/documents/sealed-documents.ts";
import type { DataPaths } from "../../../runtime/paths.ts";
import { KEYS_VARIABLE, SecretError, keyIdOf, readKeyRing } from "../../../runtime/secrets/secret-keys.ts";
import { encryptingKeyId, holdsRequest, openSecretBox } from "../../../runtime/secrets/secrets.ts";

/** Returns the ids of the required keys. Only reads, so a standby may call it. Error: `unknown-key`. */
export async function refuseMissingKeys(paths: DataPaths, files: FileOperations): Promise<readonly string[]> {
  if (files.inDatabase?.(idsFile(paths)) === undefined) return [];
  const required = await requiredIds(paths, files);
  const { keys, source } = await readKeyRing(paths.secretKeys);
  const missing = required.filter((id) => !keys.map(keyIdOf).includes(id));
  if (missing.length === 0) return required;
  throw new SecretError(
    "unknown-key",
    `the data in PostgreSQL needs secrets key ${missing.join(", ")}, which is not in ${source}. ` +
      `Set ${KEYS_VARIABLE} to the output of \`tenure secrets export-key\` on a server that has it`,
  );
}

/** Call before this server encrypts anything. Makes the first key of a new database. Error: `unknown-key`. */
export async function requireCurrentKey(paths: DataPaths, files: FileOperations): Promise<void> {
  if (files.inDatabase?.(idsFile(paths)) === undefined) return;
  const required = await refuseMissingKeys(paths, files);
  await setRequiredKeys(paths, files, [...required, (await openSecretBox(paths.secretKeys)).keyId]);
}

/** Does nothing for a data directory. */
export async function setRequiredKeys(paths: DataPaths, files: FileOperations, ids: readonly string[]): Promise<void> {
  await files.inDatabase?.(idsFile(paths))?.replace(Buffer.from([...new Set(ids)].join("\n")));
}

/** After a move or a restore there is no list yet, and the ciphertexts name their keys. */
export async function requiredIds(paths: DataPaths, files: FileOperations): Promise<readonly string[]> {
  const listed = await readIfThere(files, idsFile(paths));
  if (listed !== undefined) return new TextDecoder().decode(listed).match(/\S+/gu) ?? [];
  const sealed = openSealedDocuments(paths.sealedDocuments, files);
  const ids = new Set<string>();
  for await (const { name } of sealed.list()) {
    const fingerprint = fingerprintOfName(name);
    const ciphertext = await sealed.get(fingerprint);
    if (!holdsRequest(ciphertext)) ids.add(encryptingKeyId(fingerprint, ciphertext));
  }
  return [...ids];
}

function idsFile({ access }: DataPaths): string {
  return join(access, "secrets-key-ids");
}
