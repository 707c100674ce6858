/** The secrets keys in a backup. */
import type { DataPaths } from "../../runtime/paths.ts";
import { decryptKeys, encryptKeys } from "../../runtime/secrets/recovery-key.ts";
import { SecretError, readKeyRing } from "../../runtime/secrets/secret-keys.ts";
import type { FileOperations } from "../disk/files.ts";
import { type BackupManifest, readIfThere } from "./backup-files.ts";

/** Empty without a recovery key. */
export async function keysForBackup(
  paths: DataPaths,
  files: FileOperations,
): Promise<Pick<BackupManifest, "encryptedKeys">> {
  const recoveryKey = await readIfThere(files, paths.recoveryKey);
  if (recoveryKey === undefined) return {};
  const { keys } = await readKeyRing(paths.secretKeys);
  return keys.length === 0 ? {} : { encryptedKeys: encryptKeys(keys, new TextDecoder().decode(recoveryKey)) };
}

/** `recoveryKey` is the private half. Errors: `unknown-key`, `not-authentic`. */
export function keysOfBackup({ encryptedKeys }: BackupManifest, recoveryKey: string): readonly Buffer[] {
  if (encryptedKeys !== undefined) return decryptKeys(encryptedKeys, recoveryKey);
  throw new SecretError(
    "unknown-key",
    "this backup was made without a recovery key, and holds no secrets key. Nothing was restored. Repeat without --recovery-key",
  );
}
