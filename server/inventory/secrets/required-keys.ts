/** The secrets keys that the stored data needs. Servers that share a database must share them, and it lists their ids. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import { type FileOperations, replaceFile } from "../../../graph/disk/files.ts";
import { fingerprintOfName, openSealedDocuments } from "../../../graph/documents/sealed-documents.ts";
import type { DataPaths } from "../../../runtime/paths.ts";
import {
  KEYS_VARIABLE,
  SecretError,
  keyIdOf,
  readKeyRing,
  setKeyAwaited,
} from "../../../runtime/secrets/secret-keys.ts";
import { IDENTITY_KEY, encryptingKeyId, holdsRequest, openSecretBox } from "../../../runtime/secrets/secrets.ts";
import { secretVariable } from "../../../runtime/environment.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";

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
      `Set ${KEYS_VARIABLE} to the output of \`tenure secrets export-key\` on a server that has it. ` +
      "If the key is lost, run: tenure admin secrets accept-loss",
  );
}

/** Call before this server encrypts anything. Makes the first key of a new database. Error: `unknown-key`. */
export async function requireCurrentKey(paths: DataPaths, files: FileOperations): Promise<void> {
  if (files.inDatabase?.(idsFile(paths)) === undefined) return;
  const required = await refuseMissingKeys(paths, files);
  await setKeyAwaited(paths.secretKeys, false);
  await setRequiredKeys(paths, files, [...required, (await openSecretBox(paths.secretKeys)).keyId]);
}

/** Does nothing for a data directory. */
export async function setRequiredKeys(paths: DataPaths, files: FileOperations, ids: readonly string[]): Promise<void> {
  await files.inDatabase?.(idsFile(paths))?.replace(Buffer.from([...new Set(ids)].join("\n")));
}

/**
 * Without a list, the ciphertexts name their keys. A sample reads one for each key that made fingerprints, which is
 * enough except in the middle of a rotation.
 */
export async function requiredIds(
  paths: DataPaths,
  files: FileOperations,
  isSample = false,
): Promise<readonly string[]> {
  const listed = await readIfThere(files, idsFile(paths));
  if (listed !== undefined) return new TextDecoder().decode(listed).match(/\S+/gu) ?? [];
  const sealed = openSealedDocuments(paths.sealedDocuments, files);
  const ids = new Set<string>();
  const sampled = new Set<string>();
  for await (const { name } of sealed.list((keyId) => !sampled.has(keyId))) {
    const fingerprint = fingerprintOfName(name);
    const ciphertext = await sealed.get(fingerprint);
    if (holdsRequest(ciphertext)) continue;
    ids.add(encryptingKeyId(fingerprint, ciphertext));
    if (isSample) sampled.add(fingerprint.keyId);
  }
  const lost = await lostKeyIds(paths, files);
  return [...ids].filter((id) => !lost.includes(id));
}

/** The keys that the stored secrets need, and that are neither present nor declared lost. */
export async function missingKeyIds(paths: DataPaths, files: FileOperations): Promise<readonly string[]> {
  const required = await requiredIds(paths, files, true);
  if (required.length === 0) return [];
  const hasRing = existsSync(paths.secretKeys) || secretVariable(KEYS_VARIABLE) !== undefined;
  const present = hasRing ? (await readKeyRing(paths.secretKeys)).keys.map(keyIdOf) : [];
  return required.filter((id) => !present.includes(id));
}

/** Call before anything can create a key. Returns the ids of the missing ones. */
export async function awaitMissingKeys(paths: DataPaths, files: FileOperations): Promise<readonly string[]> {
  const missing = await missingKeyIds(paths, files);
  await setKeyAwaited(paths.secretKeys, missing.length > 0);
  return missing;
}

/** Gives up the missing keys, so that a new one can be created. Returns their ids. */
export async function declareKeysLost(paths: DataPaths, files: FileOperations): Promise<readonly string[]> {
  const missing = await missingKeyIds(paths, files);
  const sealed = openSealedDocuments(paths.sealedDocuments, files);
  const identityKey = await unlessPruned(sealed.get(IDENTITY_KEY));
  // Every read of a CLI device decrypts it.
  if (identityKey !== undefined && missing.includes(encryptingKeyId(IDENTITY_KEY, identityKey)))
    await sealed.removeIfOlder(`${IDENTITY_KEY.keyId}/${IDENTITY_KEY.hmac}`, Number.MAX_SAFE_INTEGER);
  const lost = [...(await lostKeyIds(paths, files)), ...missing];
  await files.makeFolder(paths.access);
  await replaceFile(files, lostFile(paths), `${lostFile(paths)}.tmp`, Buffer.from(lost.join("\n")));
  await setRequiredKeys(
    paths,
    files,
    (await requiredIds(paths, files)).filter((id) => !lost.includes(id)),
  );
  await setKeyAwaited(paths.secretKeys, false);
  return missing;
}

export async function lostKeyIds(paths: DataPaths, files: FileOperations): Promise<readonly string[]> {
  return new TextDecoder().decode(await readIfThere(files, lostFile(paths))).match(/\S+/gu) ?? [];
}

function lostFile({ access }: DataPaths): string {
  return join(access, "lost-key-ids");
}

function idsFile({ access }: DataPaths): string {
  return join(access, "secrets-key-ids");
}
