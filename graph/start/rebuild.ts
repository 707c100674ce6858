import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { type FileOperations, syncFile } from "../disk/files.ts";
import type { ImageSource } from "../history/journal-image.ts";
import { type LadybugOptions, openLadybug, removeDatabase } from "../database/ladybug.ts";
import { bulkLoad } from "./bulk-load.ts";
import { partitionJournal } from "./partition-journal.ts";
import { SpillFile } from "./spill-file.ts";

interface RebuildOptions extends ImageSource, LadybugOptions {
  readonly file: string;
  readonly files: FileOperations;
  /** Where the new file is built. */
  readonly folder: string;
  /** Gets the path of the new file, which is closed. */
  readonly release: (fresh: string) => Promise<void>;
}

interface Rebuilt {
  readonly records: number;
  readonly rows: number;
}

/**
 * Builds the graph anew from the journal, in a file beside, and puts it in the place of `file` when it is whole. Until
 * then `file` may be open and asked; `release` must have closed it when it returns, and is not called when the building
 * fails. A process killed in the middle leaves `file` as it was, or absent.
 */
export async function rebuildGraph(options: RebuildOptions): Promise<Rebuilt> {
  const { file, folder, files, release } = options;
  await files.remove(folder);
  await files.makeFolder(folder);
  const fresh = join(folder, "graph.lbug");
  const spill = await SpillFile.create(join(folder, "spill"));
  const rebuilt = await build(fresh, spill, options).finally(() => spill.close());

  await release(fresh);
  await removeDatabase(file, files);
  if (existsSync(`${fresh}.wal`)) await files.rename(`${fresh}.wal`, `${file}.wal`);
  await syncFile(files, fresh);
  await files.rename(fresh, file);
  await files.syncFolder(dirname(file));
  await files.remove(folder);
  return rebuilt;
}

async function build(fresh: string, spill: SpillFile, options: RebuildOptions): Promise<Rebuilt> {
  const { files } = options;
  const partitioned = await partitionJournal(options, spill);
  const database = await openLadybug(fresh, files, options);
  try {
    return { records: partitioned.records, rows: await bulkLoad(database, partitioned) };
  } catch (error) {
    await giveUp(fresh, files);
    throw error;
  } finally {
    await database.close();
  }
}

/**
 * Makes room for the bytes that closing still writes. On a full disk LadybugDB ends the whole process when the rest of
 * a log does not fit at close.
 */
async function giveUp(fresh: string, files: FileOperations): Promise<void> {
  for (const path of [fresh, `${fresh}.wal`]) {
    if (!existsSync(path)) continue;
    const file = await files.openForWriting(path);
    await file.truncate(0).finally(() => file.close());
  }
}
