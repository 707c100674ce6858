/** Scheduled backups: one subdirectory for each, of which the newest few are kept. */
import { join } from "node:path";
import { type BackupManifest, backupPaths, readIfThere } from "../../../graph/backup/backup-files.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import type { GraphStore } from "../../../graph/store.ts";

interface Rotation {
  readonly directory: string;
  readonly keep: number;
  /** Ends the names of this installation's backups. Others may share the directory, and theirs are not touched. */
  readonly installation: string;
}

/** Nothing complete is deleted until the new backup is. Returns a line for people. */
export async function writeRotatedBackup(
  store: Pick<GraphStore, "backup">,
  { directory, keep, installation }: Rotation,
  now: Date,
): Promise<string> {
  const own = new RegExp(`^tenure-\\d{8}T\\d{6}Z-${installation}(?:\\.partial)?$`, "u");
  const names = (await realFiles.list(directory)).filter((name) => own.test(name));
  for (const name of names.filter(isPartial)) await realFiles.remove(join(directory, name));
  const folder = join(directory, `tenure-${now.toISOString().replaceAll(/[-:]|\.\d+/gu, "")}-${installation}`);
  const { manifest } = await store.backup(`${folder}.partial`);
  await realFiles.rename(`${folder}.partial`, folder);
  await realFiles.syncFolder(directory);

  const superseded: { readonly path: string; readonly last: number }[] = [];
  for (const name of names.filter((each) => !isPartial(each))) {
    const path = join(directory, name);
    const last = await lastRecord(path);
    // One with more records is from before a restore or a loss of data, and may be the only copy of them.
    if (last <= manifest.records.last) superseded.push({ path, last });
  }
  // A name has the time of a clock that may have been wrong.
  superseded.sort((a, b) => a.last - b.last);
  const expired = superseded.slice(0, Math.max(0, superseded.length - (keep - 1)));
  for (const { path } of expired) {
    await realFiles.rename(path, `${path}.partial`);
    await realFiles.remove(`${path}.partial`);
  }
  return `backed up revision ${String(manifest.revision)} to ${folder}; older backups deleted: ${String(expired.length)}`;
}

function isPartial(name: string): boolean {
  return name.endsWith(".partial");
}

/** Infinity if the directory is not a readable backup, so that it stays. */
async function lastRecord(folder: string): Promise<number> {
  try {
    const bytes = await readIfThere(realFiles, backupPaths(folder).manifest);
    return (JSON.parse(Buffer.from(bytes ?? []).toString("utf8")) as BackupManifest).records.last;
  } catch {
    return Infinity;
  }
}
