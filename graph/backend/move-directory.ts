/**
 * Moves a stopped data directory into an empty database. The database is marked first and unmarked last, and no server
 * uses it meanwhile. The directory stays usable until it is bound to the database. So at most one of them can be started.
 */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { type DataPaths, dataPaths } from "../../runtime/paths.ts";
import { readIfThere } from "../backup/backup-files.ts";
import { type FileOperations, realFiles } from "../disk/files.ts";
import { checkFormat } from "../journal/format-marker.ts";
import { StoreError } from "../store-error.ts";
import type { Claim, PostgresSettings } from "./backend.ts";
import { type Binding, blockJournal, hasLocalJournal, readBinding, writeBinding } from "./binding.ts";
import { journalInode } from "./directory-backend.ts";
import { ledByAnother, lockDirectory } from "./open-backend.ts";
import { type Database, connectDatabase } from "./postgres/database.ts";
import { DEFAULT_LEASE_MS, type Leadership, readLeader, tryLead } from "./postgres/leadership.ts";
import { type StoredFiles, storedFiles } from "./postgres/stored-files.ts";
import { prepareTables } from "./postgres/tables.ts";
import { MOVE_MARK, isStored, routedFiles } from "./routed-files.ts";

type Side = Pick<Claim, "files" | "storageId">;

export interface MoveOptions {
  readonly dataFolder: string;
  readonly postgres: PostgresSettings;
  readonly files?: FileOperations;
  /** Runs after the copy is verified, while neither side can be started. */
  readonly adapt?: (from: Side, to: Side) => Promise<void>;
}

export interface MoveReport {
  readonly database: string;
  /** Undefined if an earlier run had copied everything. */
  readonly copied: { readonly files: number; readonly bytes: number } | undefined;
  /** Holds the old files. */
  readonly oldFiles: string;
}

interface Move extends MoveOptions {
  readonly paths: DataPaths;
  readonly files: FileOperations;
  readonly database: Database;
}

const AT_ONCE = 4;
const POLL_MS = 250;

/** Errors: `already-open`, `wrong-storage`, `database-unavailable`. */
export async function moveDirectory(options: MoveOptions): Promise<MoveReport> {
  const { files = realFiles } = options;
  const paths = dataPaths(options.dataFolder);
  const database = await connectDatabase(options.postgres.url);
  const lock = await lockDirectory(paths, { files });
  try {
    const copied = await moveLocked({ ...options, paths, files, database });
    return { database: database.description, copied, oldFiles: oldPaths(paths).folder };
  } finally {
    await database.close();
    await lock.release();
  }
}

async function moveLocked(move: Move): Promise<MoveReport["copied"]> {
  const { paths, files, database } = move;
  const known = await readBinding(paths, files);
  const hasJournal = await hasLocalJournal(paths, files);
  if (hasJournal) await checkFormat(paths.journal, files);
  const { identity, storageId } = await prepareTables(database);
  if (!hasJournal && known?.identity !== identity) {
    const where = known === undefined ? "" : `: its data is in ${known.description}`;
    throw new StoreError("wrong-storage", `${paths.folder} has no journal to move${where}`);
  }
  const isResumed = (await storedFiles(database).size(MOVE_MARK)) !== undefined;
  if (!hasJournal && !isResumed) {
    if ((await storedFiles(database).list("journal")).length > 0) return undefined;
    throw new StoreError(
      "wrong-storage",
      `${paths.folder} has no journal to move, and ${database.description} is empty`,
    );
  }
  if (!hasJournal && (await readBinding(oldPaths(paths), files))?.identity !== identity) {
    throw new StoreError(
      "wrong-storage",
      `${database.description} holds an unfinished move of another data directory. Run the command there`,
    );
  }
  const leadership = await lead(move, identity, isResumed);
  try {
    const stored = storedFiles(database, leadership);
    const binding = { identity, description: database.description };
    const copied = hasJournal ? await copy(move, stored) : undefined;
    if (hasJournal) {
      const to = { files: routedFiles(paths.folder, files, stored), storageId: () => Promise.resolve(storageId) };
      await move.adapt?.({ files, storageId: () => journalInode(paths) }, to);
      await writeBinding(paths, files, binding);
    }
    await setAside(move, binding);
    await stored.remove(MOVE_MARK);
    return copied;
  } finally {
    await leadership.release();
  }
}

/** The lease of an interrupted move may still be running. */
async function lead({ database, postgres }: Move, identity: string, isResumed: boolean): Promise<Leadership> {
  const { leaseMs = DEFAULT_LEASE_MS } = postgres;
  for (let waited = 0; ; waited += POLL_MS) {
    const leadership = await tryLead(database, { identity, leaseMs });
    if (leadership !== undefined) return leadership;
    if (!isResumed || waited > leaseMs) throw ledByAnother(database.description, await readLeader(database));
    await pause(POLL_MS);
  }
}

async function copy(move: Move, stored: StoredFiles): Promise<MoveReport["copied"]> {
  const { paths, files, database } = move;
  await markEmpty(move, stored);
  const names: string[] = [];
  for (const entry of await storedEntries(move)) for await (const name of filesAt(move, entry)) names.push(name);
  let bytes = 0;
  async function copyFile(name: string): Promise<void> {
    const content = await files.read(join(paths.folder, name));
    await stored.inDatabase(name).replace(content);
    if (Buffer.compare(content, await stored.read(name)) !== 0)
      throw new StoreError("stopped", `${name} reads back differently from ${database.description}; nothing was moved`);
    bytes += content.byteLength;
  }
  for (let start = 0; start < names.length; start += AT_ONCE)
    await Promise.all(names.slice(start, start + AT_ONCE).map(copyFile));
  return { files: names.length, bytes };
}

/** What an interrupted move has copied is dropped: the directory may have been used since. */
async function markEmpty({ paths, database }: Move, stored: StoredFiles): Promise<void> {
  const source = Buffer.from(`${await journalInode(paths)} ${paths.folder}`);
  const mark = await readIfThere(stored, MOVE_MARK);
  const rows = await database.query<{ entry: string }>(
    "bulk",
    "SELECT DISTINCT split_part(path, '/', 1) AS entry FROM tenure_chunks",
  );
  if (rows.length > 0 && (mark === undefined || !source.equals(mark))) {
    const what = mark === undefined ? "already holds data" : "holds an unfinished move of another data directory";
    throw new StoreError("wrong-storage", `${database.description} ${what}. Move into an empty database`);
  }
  await stored.inDatabase(MOVE_MARK).replace(source);
  for (const { entry } of rows) if (entry !== MOVE_MARK) await stored.remove(entry);
}

async function storedEntries({ paths, files }: Move): Promise<readonly string[]> {
  return (await files.list(paths.folder)).filter(isStored);
}

async function* filesAt(move: Move, name: string): AsyncGenerator<string> {
  const path = join(move.paths.folder, name);
  if (!(await stat(path)).isDirectory()) yield name;
  else for (const child of await move.files.list(path)) yield* filesAt(move, `${name}/${child}`);
}

/** The old files are bound to the database too, so that nobody can start a server on them. */
async function setAside(move: Move, binding: Binding): Promise<void> {
  const { paths, files } = move;
  const old = oldPaths(paths);
  await files.makeFolder(old.folder);
  await writeBinding(old, files, binding);
  // The journal goes first: while it is here, a repeated move copies the directory again.
  if (await hasLocalJournal(paths, files)) await files.rename(paths.journal, `${old.journal}.old`);
  await blockJournal(paths, files);
  await blockJournal(old, files);
  for (const entry of await storedEntries(move))
    if (entry !== "journal") await files.rename(join(paths.folder, entry), join(old.folder, entry));
  await files.syncFolder(old.folder);
  await files.syncFolder(paths.folder);
}

function oldPaths({ folder }: DataPaths): DataPaths {
  return dataPaths(join(folder, "before-move"));
}
