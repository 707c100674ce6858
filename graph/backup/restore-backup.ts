import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { type DataPaths, dataPaths } from "../../runtime/paths.ts";
import type { PostgresSettings } from "../backend/backend.ts";
import { isJournalBlocked } from "../backend/binding.ts";
import { claimBackend } from "../backend/open-backend.ts";
import { digestOf } from "../canonical-json.ts";
import { plainForm } from "../documents/compression.ts";
import { openDocumentStore } from "../documents/document-store.ts";
import type { FileOperations } from "../disk/files.ts";
import { listSegments } from "../journal/segment.ts";
import { noticeLoss } from "../losses/loss-log.ts";
import { StoreError } from "../store-error.ts";
import { type BackupManifest, backupBroken, backupPaths, fileWriter } from "./backup-files.ts";
import { addKeys } from "../../runtime/secrets/secret-keys.ts";
import { keysOfBackup } from "./backup-keys.ts";
import { type ProvenBackup, verifyBackup } from "./verify-backup.ts";
import { COPIED_FOLDERS, readFolderFile } from "./folder-files.ts";
import { readSettingsFile } from "./settings-files.ts";

export interface RestoreOptions {
  /** Folder of the backup. */
  readonly from: string;
  readonly dataFolder: string;
  /** Restores into this database. */
  readonly postgres?: PostgresSettings | undefined;
  readonly files: FileOperations;
  readonly clock: () => Date;
  /** Who thereby accepts the loss of all later data. */
  readonly actor?: string;
  /** Otherwise the next server revokes all personal tokens. */
  readonly keepsTokens?: true | undefined;
  /** The private half, as PEM. With it, the secrets keys are restored too. */
  readonly recoveryKey?: string | undefined;
  /** The next server starts paused. */
  readonly isPaused?: true;
}

/**
 * Puts a backup into a data folder that has neither journal nor graph, which nobody may own meanwhile. The backup is
 * read whole before anything is written; the journal appears last and at once, so that a restore that is cut short
 * leaves a folder without one, and can be done again. The graph is built when the folder is opened. Errors:
 * `backup-broken`, `not-empty`, `already-open`.
 */
export async function restoreBackup(options: RestoreOptions): Promise<BackupManifest> {
  const backup = await verifyBackup(options.from, options.files);
  const paths = dataPaths(options.dataFolder);
  const keys = options.recoveryKey === undefined ? [] : keysOfBackup(backup.manifest, options.recoveryKey);
  // Before the lock too: nothing is made in a folder that is in use.
  if (!(await isJournalBlocked(paths, options.files))) await refuseUsed(paths, options.files);
  const claim = await claimBackend(options);
  try {
    await refuseUsed(paths, claim.files);
    if (options.actor !== undefined) {
      const evidence = `a backup was restored; everything after its record ${String(backup.manifest.records.last)} is lost`;
      const { actor: restoredBy, keepsTokens, isPaused } = options;
      await noticeLoss(paths, claim.files, [evidence], { restoredBy, keepsTokens, isPaused });
    }
    await addKeys(paths.secretKeys, keys);
    await copyInto(paths, backup, claim.files);
    return backup.manifest;
  } finally {
    await claim.release();
  }
}

async function refuseUsed(paths: DataPaths, files: FileOperations): Promise<void> {
  const segments = await listSegments(paths.journal, files);
  const sizes = await Promise.all(segments.map((segment) => files.size(segment.path)));
  const journal = sizes.some((size) => size !== undefined && size > 0);
  // A graph without its journal may be all that is left of something.
  const graph = (await files.size(join(paths.graph, "graph.lbug"))) !== undefined;
  if (!journal && !(graph && segments.length === 0)) return;
  if (journal && files.inDatabase?.(paths.journal) !== undefined)
    throw new StoreError("wrong-storage", "the PostgreSQL database already holds data. Restore into an empty database");
  throw new StoreError("not-empty", `${paths.folder} already contains a ${journal ? "journal" : "graph"}`, {
    folder: paths.folder,
  });
}

/** What is read here was proved a moment ago; it is proved again, since a file may change between two reads. */
async function copyInto(paths: DataPaths, backup: ProvenBackup, files: FileOperations): Promise<void> {
  const source = backupPaths(backup.folder);
  const documents = await openDocumentStore(paths.documents, files);
  for (const document of backup.documents) {
    const stored = await files.read(join(source.documents, document.slice(0, 2), document.slice(2)));
    const bytes = await plainForm(stored, document);
    if (bytes === undefined) throw backupBroken(`document ${document} of the backup is corrupt`, { document });
    await documents.putAs(document, bytes);
  }
  const writer = fileWriter(paths.folder, files);
  for (const { name, sha256 } of backup.secrets) {
    const bytes = await files.read(join(source.secrets, name));
    if (digestOf(bytes) !== sha256) throw backupBroken(`ciphertext ${name} of the backup is corrupt`, { file: name });
    await writer.write(join(paths.sealedDocuments, name), bytes);
  }
  for (const file of backup.manifest.settings ?? []) {
    const target = join(paths.folder, file.name);
    if ((await files.size(target)) === undefined)
      await writer.write(target, await readSettingsFile(source.settings, file, files));
  }
  for (const folder of COPIED_FOLDERS) {
    await setAside(paths[folder], files);
    for (const file of backup.manifest[folder] ?? [])
      await writer.write(join(paths[folder], file.name), await readFolderFile(source, folder, file, files));
  }
  const incoming = `${paths.journal}.incoming`;
  await files.remove(incoming);
  await files.makeFolder(incoming);
  for (const { name, sha256 } of backup.manifest.segments) {
    const bytes = await files.read(join(source.journal, name));
    if (digestOf(bytes) !== sha256) throw backupBroken(`segment ${name} of the backup is corrupt`, { file: name });
    await writer.write(join(incoming, name), bytes);
  }
  await writer.finish();
  // What stands there holds no record. The graph beside it goes too: it is built from what comes.
  await files.remove(paths.journal);
  await files.remove(paths.graph);
  await files.rename(incoming, paths.journal);
  await files.syncFolder(paths.folder);
}

/** An audit log or versions that outlived their journal do not match the restored one, but are still evidence. */
async function setAside(folder: string, files: FileOperations): Promise<void> {
  if ((await files.list(folder)).length > 0) await files.rename(folder, `${folder}.before-restore-${randomUUID()}`);
}
