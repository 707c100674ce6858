import { join, resolve } from "node:path";
import type { DataPaths } from "../../runtime/paths.ts";
import { encryptingKeyId } from "../../runtime/secrets/secrets.ts";
import { digestOf } from "../canonical-json.ts";
import { storedForm } from "../documents/compression.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import type { StoredFile } from "../documents/retained-files.ts";
import { type SealedDocuments, fingerprintOfName } from "../documents/sealed-documents.ts";
import type { FileOperations } from "../disk/files.ts";
import { markerSegment } from "../journal/format-marker.ts";
import type { Journal } from "../journal/journal.ts";
import type { Mutex } from "../mutex.ts";
import { StoreError } from "../store-error.ts";
import {
  type BackupManifest,
  type FileList,
  type FileWriter,
  type ListedFile,
  backupPaths,
  fileWriter,
  listText,
  manifestText,
} from "./backup-files.ts";
import { keysForBackup } from "./backup-keys.ts";
import { copyFolder } from "./folder-files.ts";
import { copySettings } from "./settings-files.ts";

export interface BackupContext {
  readonly journal: Journal;
  readonly documents: DocumentStore;
  readonly sealedDocuments: SealedDocuments;
  readonly source: DataPaths;
  readonly files: FileOperations;
  readonly clock: () => Date;
  readonly currentRevision: () => Promise<number>;
  /** Runs work while nothing is written. */
  readonly exclusive: Mutex["run"];
}

export interface BackupReport {
  readonly folder: string;
  readonly manifest: BackupManifest;
}

/**
 * Copies journal, documents and ciphertexts into `folder`, which must be empty or absent, while writes go on: the
 * backup is of the moment in which this was called. Returns once all is on the disk. Needs: history is not pruned
 * meanwhile. Errors: `not-empty`; `document-damaged` with its digest. A backup that fails leaves the folder empty.
 */
export async function writeBackup(context: BackupContext, folder: string): Promise<BackupReport> {
  const { files } = context;
  const root = resolve(folder);
  if (files.inDatabase?.(root) !== undefined)
    throw new StoreError("not-empty", `${root} is reserved for Tenure's own data; use another directory`, {
      folder: root,
    });
  if ((await files.list(root)).length > 0) {
    throw new StoreError("not-empty", `${root} is not empty; a backup needs an empty directory`, { folder: root });
  }
  await files.makeFolder(root);
  try {
    return await copyInto(context, root);
  } catch (error) {
    // A partial copy would keep its disk full and block the next attempt.
    await Promise.allSettled(Object.values(backupPaths(root)).map((path) => files.remove(path)));
    throw error;
  }
}

async function copyInto(context: BackupContext, root: string): Promise<BackupReport> {
  const { journal, documents, sealedDocuments, files, clock } = context;
  const paths = backupPaths(root);
  const writer = fileWriter(root, files);
  // First, so that the audit log is not ahead of the journal.
  const access = await copyFolder("access", { from: context.source, to: paths }, files, writer);
  const running = await copyFolder("running", { from: context.source, to: paths }, files, writer);
  const settings = await copySettings({ from: context.source, to: paths.settings }, files, writer);
  // A record is appended after the documents that it names, so these documents and younger ones are enough for it.
  const at = await context.exclusive(async () => ({
    time: clock().toISOString(),
    last: journal.last,
    spans: await journal.segments(),
    revision: await context.currentRevision(),
  }));

  const segments: ListedFile[] = [];
  const marker = markerSegment(context.source.journal);
  for (const { name, path, bytes } of [{ ...marker, bytes: await files.size(marker.path) }, ...at.spans]) {
    if (bytes === undefined) continue;
    const content = (await files.read(path)).subarray(0, bytes);
    await writer.write(join(paths.journal, name), content);
    segments.push({ name, bytes: content.byteLength, sha256: digestOf(content) });
  }
  const documentList = await copyAll(documents.list(), {
    writer,
    read: async (name) => storedForm(await documents.get(name)),
    place: (name) => join(paths.documents, name.slice(0, 2), name.slice(2)),
    list: paths.documentList,
  });
  const keys = new Set<string>();
  const secretList = await copyAll(sealedDocuments.list(), {
    writer,
    read: async (name) => {
      const fingerprint = fingerprintOfName(name);
      const ciphertext = await sealedDocuments.get(fingerprint);
      keys.add(encryptingKeyId(fingerprint, ciphertext));
      return ciphertext;
    },
    place: (name) => join(paths.secrets, name),
    list: paths.secretList,
  });

  const manifest: BackupManifest = {
    format: "tenure-backup/1",
    time: at.time,
    records: { first: at.spans[0]?.first ?? at.last.n + 1, last: at.last.n, digest: at.last.digest },
    revision: at.revision,
    secretKeys: [...keys].sort(),
    ...(await keysForBackup(context.source, files)),
    segments,
    documents: documentList,
    secrets: secretList,
    ...(access.length === 0 ? {} : { access }),
    ...(running.length === 0 ? {} : { running }),
    ...(settings.length === 0 ? {} : { settings }),
  };
  // All names are on the disk before the one that says that all is there.
  await writer.finish();
  await writer.write(paths.manifest, Buffer.from(manifestText(manifest), "utf8"));
  await writer.finish();
  return { folder: root, manifest };
}

async function copyAll(
  stored: AsyncGenerator<StoredFile>,
  options: {
    readonly writer: FileWriter;
    readonly read: (name: string) => Promise<Uint8Array>;
    readonly place: (name: string) => string;
    readonly list: string;
  },
): Promise<FileList> {
  const lines: (readonly [string, string])[] = [];
  let bytes = 0;
  for await (const { name } of stored) {
    const content = await options.read(name);
    await options.writer.write(options.place(name), content);
    lines.push([digestOf(content), name]);
    bytes += content.byteLength;
  }
  const text = listText(lines);
  await options.writer.write(options.list, Buffer.from(text, "utf8"));
  return { count: lines.length, bytes, sha256: digestOf(text) };
}
