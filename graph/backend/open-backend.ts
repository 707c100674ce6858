import { type DataPaths, dataPaths } from "../../runtime/paths.ts";
import type { HangWatch } from "../database/hang-watch.ts";
import { type DirectoryLock, acquireDirectoryLock } from "../disk/directory-lock.ts";
import { type FileOperations, realFiles } from "../disk/files.ts";
import { StoreError } from "../store-error.ts";
import type { Backend, Claim, Leader, PostgresSettings } from "./backend.ts";
import { refuseBound } from "./binding.ts";
import { directoryBackend } from "./directory-backend.ts";
import { openPostgresBackend } from "./postgres-backend.ts";

export interface BackendOptions {
  readonly dataFolder: string;
  /** Without it everything is kept in the data directory. */
  readonly postgres?: PostgresSettings | undefined;
  /** The local files. */
  readonly files?: FileOperations | undefined;
  readonly clock?: (() => Date) | undefined;
  readonly hangWatch?: HangWatch | undefined;
  /** Leading does not raise the database's format version. */
  readonly keepsFormat?: boolean | undefined;
}

/** Locks the data directory, creating it if needed. Errors: `already-open`, `wrong-storage`, `database-unavailable`. */
export async function openBackend(options: BackendOptions): Promise<Backend> {
  const { postgres, keepsFormat, files = realFiles } = options;
  const paths = dataPaths(options.dataFolder);
  const lock = await lockDirectory(paths, options);
  try {
    if (postgres !== undefined) return await openPostgresBackend({ paths, files, lock, postgres, keepsFormat });
    await refuseBound(paths, files);
    return directoryBackend(paths, files, lock);
  } catch (error) {
    await lock.release();
    throw error;
  }
}

export async function lockDirectory(
  paths: DataPaths,
  { files = realFiles, clock = () => new Date(), hangWatch }: Omit<BackendOptions, "dataFolder">,
): Promise<DirectoryLock> {
  await files.makeFolder(paths.folder);
  return acquireDirectoryLock({ lockFile: paths.ownerLock, infoFile: paths.ownerInfo, files, clock, hangWatch });
}

/** For a process that leads or does nothing. Releasing the claim closes the back end. Errors as for `openBackend`. */
export async function claimBackend(options: BackendOptions): Promise<Claim> {
  const backend = await openBackend(options);
  try {
    const claim = await backend.tryLead();
    if (claim === undefined) throw ledByAnother(backend.description, await backend.leader());
    return { ...claim, release: () => claim.release().then(() => backend.close()) };
  } catch (error) {
    await backend.close();
    throw error;
  }
}

export function ledByAnother(description: string, leader: Leader | undefined): StoreError {
  const who = leader === undefined ? "another process" : `${leader.holder} since ${leader.since}`;
  const where = leader?.address === undefined ? "" : `; its API is at ${leader.address}`;
  const details = { since: leader?.since, api: leader?.address };
  return new StoreError("already-open", `${description} is in use by ${who}${where}`, details);
}
