/** PostgreSQL as a back end. The graph, the settings and the secrets keys stay in the data directory. */
import type { DataPaths } from "../../runtime/paths.ts";
import type { DirectoryLock } from "../disk/directory-lock.ts";
import type { FileOperations } from "../disk/files.ts";
import { StoreError } from "../store-error.ts";
import type { Backend, PostgresSettings } from "./backend.ts";
import {
  type Binding,
  bindingFile,
  blockJournal,
  hasLocalJournal,
  isJournalBlocked,
  readBinding,
  writeBinding,
} from "./binding.ts";
import { journalInode } from "./directory-backend.ts";
import { type Database, connectDatabase } from "./postgres/database.ts";
import { type Leadership, readLeader, tryLead } from "./postgres/leadership.ts";
import { asynchronousReplicas } from "./postgres/replicas.ts";
import { hasTables, markTables, prepareTables, readIdentity } from "./postgres/tables.ts";
import { SeenWrites } from "./postgres/seen-writes.ts";
import { standbysOf } from "./postgres/standbys.ts";
import { storedFiles } from "./postgres/stored-files.ts";
import { MOVE_MARK, routedFiles } from "./routed-files.ts";

interface Options {
  readonly paths: DataPaths;
  readonly files: FileOperations;
  readonly lock: DirectoryLock;
  readonly postgres: PostgresSettings;
  readonly keepsFormat?: boolean | undefined;
}

/** Errors: `wrong-storage`, `database-unavailable`. */
export async function openPostgresBackend(options: Options): Promise<Backend> {
  const database = await connectDatabase(options.postgres.url);
  try {
    return await backendOf(database, await bind(database, options), options);
  } catch (error) {
    await database.close();
    throw error;
  }
}

async function backendOf(database: Database, found: Binding, options: Options): Promise<Backend> {
  const { paths, files: local, lock, postgres } = options;
  let binding = found;
  let current: Leadership | undefined;
  const readOnly = routedFiles(paths.folder, local, storedFiles(database));
  const seen = await SeenWrites.open({ database, paths, files: readOnly }, found.identity);
  return {
    kind: "postgres",
    description: database.description,
    files: readOnly,
    async tryLead() {
      if (current?.isHeld() === true) return undefined;
      // A standby ends as soon as a newer release has led, and not at the takeover that it cannot complete.
      await readIdentity(database);
      // A leader that does not know of a loss must not go on.
      const ended = (await seen.compare()) ? (await readLeader(database))?.epoch : binding.epoch;
      const leadership = await tryLead(database, {
        ...binding,
        epoch: ended,
        leaseMs: postgres.leaseMs,
        onWrite: seen.wrote,
      });
      if (leadership === undefined) return undefined;
      current = leadership;
      try {
        const { epoch, lost, renew, confirm, release } = leadership;
        binding = { ...binding, epoch };
        await writeBinding(paths, local, binding);
        await refuseUnfinishedMove(database);
        // A standby keeps running while the database is restored from a dump.
        const { storageId } = await readIdentity(database);
        if (options.keepsFormat !== true) await markTables(database, epoch);
        const files = routedFiles(paths.folder, local, storedFiles(database, leadership));
        const missing = await seen.compare();
        if (missing !== undefined) await seen.record(missing, files);
        const isNew = (await files.list(paths.journal)).length === 0;
        const announce = async (address: string): Promise<void> => {
          await lock.announce(address);
          await leadership.announce(address);
        };
        return {
          epoch,
          files,
          isNew,
          lost: lost.finally(seen.save),
          renew,
          confirm,
          announce,
          release,
          storageId: () => Promise.resolve(storageId),
        };
      } catch (error) {
        await leadership.release();
        throw error;
      }
    },
    standbys: standbysOf(database),
    leader: () => readLeader(database),
    asynchronousReplicas: () => asynchronousReplicas(database),
    async close() {
      await current?.release();
      await seen.save();
      await database.close();
      await lock.release();
    },
  };
}

async function bind(database: Database, { paths, files }: Options): Promise<Binding> {
  const { description } = database;
  const known = await readBinding(paths, files);
  const foreign = (last: Binding): StoreError =>
    new StoreError(
      "wrong-storage",
      `${description} does not hold the data of ${paths.folder}, which was last seen in ${last.description}. ` +
        `Correct the URL; or, to use this database instead, delete ${bindingFile(paths)}`,
    );
  // New tables would be in the way of a dump that is about to be restored.
  if (known !== undefined && !(await hasTables(database))) throw foreign(known);
  const { identity } = await prepareTables(database);
  await refuseUnfinishedMove(database);
  if (known !== undefined && known.identity !== identity) throw foreign(known);
  if (await hasLocalJournal(paths, files)) {
    const isEmpty = (await storedFiles(database).list("journal")).length === 0;
    throw new StoreError(
      "wrong-storage",
      isEmpty
        ? `${paths.folder} holds data, and ${description} is empty. To move the data there, run: tenure store move`
        : `${paths.folder} and ${description} both hold data. Use an empty data directory, or remove the URL`,
    );
  }
  const binding = { ...known, identity, description };
  if (known === undefined) {
    // The graph of another database.
    if (await isJournalBlocked(paths, files)) await files.remove(paths.graph);
    await writeBinding(paths, files, binding);
  }
  await blockJournal(paths, files);
  const inode = await journalInode(paths);
  return { ...binding, inode, epoch: known?.inode === inode ? known.epoch : undefined };
}

async function refuseUnfinishedMove(database: Database): Promise<void> {
  if ((await storedFiles(database).size(MOVE_MARK)) === undefined) return;
  throw new StoreError(
    "wrong-storage",
    `a move into ${database.description} is not finished. On the host of its data directory, run: tenure store move`,
  );
}
