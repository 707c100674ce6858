/** The folders whose files a backup copies as they are: the logs and accepted policies of `access/`, and running history. */
import { join } from "node:path";
import { digestOf } from "../canonical-json.ts";
import type { FileOperations } from "../disk/files.ts";
import { RUNNING_FILE, deviceOfHead } from "../running/segment.ts";
import { type FileWriter, type ListedFile, backupBroken, readIfThere } from "./backup-files.ts";

const COPIED = {
  access:
    /^(users|clock|origins|origin-files|superseded|pull-requests|compliance|announced|webhooks-disabled|audit-\d+)\.jsonl$|^policies\.json$|^lost-key-ids$/u,
  running: RUNNING_FILE,
} as const;

type Folder = keyof typeof COPIED;
type Paths = Readonly<Record<Folder, string>>;

export const COPIED_FOLDERS: readonly Folder[] = ["access", "running"];

/**
 * Writes may continue. An incomplete last line of a log is ignored when the copy is opened. A full segment of versions
 * is written before the head that needs it, so the folder is listed again after the heads are copied.
 */
export async function copyFolder(
  folder: Folder,
  { from, to }: { readonly from: Paths; readonly to: Paths },
  files: FileOperations,
  writer: FileWriter,
): Promise<readonly ListedFile[]> {
  const listed: ListedFile[] = [];
  for (const isHead of [true, false]) {
    for (const name of await files.list(from[folder])) {
      if (!COPIED[folder].test(name) || isHead !== (deviceOfHead(name) !== undefined)) continue;
      const content = await files.read(join(from[folder], name));
      await writer.write(join(to[folder], name), content);
      listed.push({ name, bytes: content.byteLength, sha256: digestOf(content) });
    }
  }
  return listed;
}

/** Error: `backup-broken`. */
export async function readFolderFile(
  backup: Paths,
  folder: Folder,
  { name, sha256 }: ListedFile,
  files: FileOperations,
): Promise<Uint8Array> {
  const content = COPIED[folder].test(name) ? await readIfThere(files, join(backup[folder], name)) : undefined;
  if (content !== undefined && digestOf(content) === sha256) return content;
  throw backupBroken(`${folder}/${name} of the backup is missing or was changed`, { file: name });
}
