/** The time of the last backup that no schedule made, for `tenure status`. */
import { join } from "node:path";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import { replaceFile } from "../../../graph/disk/files.ts";
import type { GraphStore } from "../../../graph/store.ts";

/** A backup leaves out this directory, so a restored server has made none. */
const pathOf = ({ paths }: GraphStore): string => join(paths.locks, "last-backup");

/** A full disk must not fail the backup that saves its data. */
export async function noteBackup(store: GraphStore, time: string): Promise<void> {
  const path = pathOf(store);
  await replaceFile(store.claim.files, path, `${path}.new`, Buffer.from(time)).catch(() => undefined);
}

export async function lastBackup(store: GraphStore): Promise<string | undefined> {
  const bytes = await readIfThere(store.claim.files, pathOf(store));
  return bytes && Buffer.from(bytes).toString("utf8");
}
