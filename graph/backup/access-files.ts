/** The logs and accepted policies of `access/` in a backup. */
import { join } from "node:path";
import { digestOf } from "../canonical-json.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FileWriter, type ListedFile, backupBroken, readIfThere } from "./backup-files.ts";

const COPIED =
  /^(users|clock|origins|origin-files|superseded|pull-requests|compliance|webhooks-disabled|audit-\d+)\.jsonl$|^policies\.json$/u;

/** Writes may continue: an incomplete last line is ignored when the copy is opened. */
export async function copyAccessFiles(
  { from, to }: { readonly from: string; readonly to: string },
  files: FileOperations,
  writer: FileWriter,
): Promise<readonly ListedFile[]> {
  const listed: ListedFile[] = [];
  for (const name of (await files.list(from)).filter((each) => COPIED.test(each))) {
    const content = await files.read(join(from, name));
    await writer.write(join(to, name), content);
    listed.push({ name, bytes: content.byteLength, sha256: digestOf(content) });
  }
  return listed;
}

/** Error: `backup-broken`. */
export async function readAccessFile(
  folder: string,
  { name, sha256 }: ListedFile,
  files: FileOperations,
): Promise<Uint8Array> {
  const content = COPIED.test(name) ? await readIfThere(files, join(folder, name)) : undefined;
  if (content !== undefined && digestOf(content) === sha256) return content;
  throw backupBroken(`access/${name} of the backup is missing or was changed`, { file: name });
}
