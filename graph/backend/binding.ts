/** Ties a data directory, and the graph in it, to one PostgreSQL database. */
import { join } from "node:path";
import { z } from "zod";
import type { DataPaths } from "../../runtime/paths.ts";
import { type FileOperations, replaceFile } from "../disk/files.ts";
import { StoreError } from "../store-error.ts";

const bindingSchema = z.object({
  identity: z.string(),
  description: z.string(),
  /** The last epoch that this directory led. While it is current, a restart need not wait for the lease. */
  epoch: z.number().optional(),
  /** Of `journal`, when it led. A copy of the directory has another one, and the original may still be running. */
  inode: z.string().optional(),
});
export type Binding = z.infer<typeof bindingSchema>;

export function bindingFile({ folder }: DataPaths): string {
  return join(folder, "database.json");
}

export async function readBinding(paths: DataPaths, files: FileOperations): Promise<Binding | undefined> {
  const file = bindingFile(paths);
  if ((await files.size(file)) === undefined) return undefined;
  const text = new TextDecoder().decode(await files.read(file));
  try {
    return bindingSchema.parse(JSON.parse(text));
  } catch (cause) {
    throw new StoreError("wrong-storage", `${file} is damaged. Delete it and start again`, {}, cause);
  }
}

export async function writeBinding(paths: DataPaths, files: FileOperations, binding: Binding): Promise<void> {
  const file = bindingFile(paths);
  await replaceFile(files, file, `${file}.tmp`, Buffer.from(`${JSON.stringify(binding)}\n`));
  await files.syncFolder(paths.folder);
}

/** A file in place of the journal's folder stops releases that know no database from starting an empty store here. */
export async function blockJournal(paths: DataPaths, files: FileOperations): Promise<void> {
  if (await isJournalBlocked(paths, files)) return;
  await files.remove(paths.journal);
  await replaceFile(files, paths.journal, `${paths.journal}.tmp`, Buffer.from("The journal is in PostgreSQL.\n"));
  await files.syncFolder(paths.folder);
}

export async function hasLocalJournal(paths: DataPaths, files: FileOperations): Promise<boolean> {
  return !(await isJournalBlocked(paths, files)) && (await files.list(paths.journal)).length > 0;
}

export function isJournalBlocked(paths: DataPaths, files: FileOperations): Promise<boolean> {
  return files.list(paths.journal).then(
    () => false,
    (error: unknown) => {
      if (error instanceof Error && "code" in error && error.code === "ENOTDIR") return true;
      throw error;
    },
  );
}

/** Error: `wrong-storage` if the directory's data is in a database. */
export async function refuseBound(paths: DataPaths, files: FileOperations): Promise<void> {
  const binding = await readBinding(paths, files);
  if (binding === undefined && !(await isJournalBlocked(paths, files))) return;
  throw new StoreError(
    "wrong-storage",
    `the data of ${paths.folder} is in ${binding?.description ?? "PostgreSQL"}. ` +
      "Set TENURE_POSTGRES_URL, or postgres.url in config.yaml",
  );
}
