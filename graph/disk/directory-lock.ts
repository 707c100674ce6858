/**
 * One process for each data directory, enforced by an OS lock that ends with the process. Node has no such lock, but
 * LadybugDB locks each file it opens, so an empty database serves. A file beside it names the holder.
 */
import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import type { Database } from "lbug";
import { errorMessage } from "../../runtime/error-message.ts";
import { type FileOperations, replaceFile } from "./files.ts";
import { isLockedElsewhere, isUnreadable } from "../database/ladybug.ts";
import { type HangWatch, watched } from "../database/hang-watch.ts";
import { StoreError } from "../store-error.ts";
import { loadLadybug } from "../database/load-ladybug.ts";

export interface HolderInfo {
  readonly pid: number;
  /** ISO 8601, UTC. */
  readonly since: string;
  /** The address of its API, once that listens. */
  readonly api?: string | undefined;
}

export interface DirectoryLock {
  /** Adds the address to the error that a second process gets. */
  announce(api: string): Promise<void>;
  release(): Promise<void>;
}

/** LadybugDB's lock is per process, so it misses a second open in this one. */
const heldHere = new Set<string>();

/** Never waits. Error: `already-open`, with the holder's details. */
export async function acquireDirectoryLock(options: {
  readonly lockFile: string;
  readonly infoFile: string;
  readonly files: FileOperations;
  readonly clock: () => Date;
  readonly hangWatch?: HangWatch | undefined;
}): Promise<DirectoryLock> {
  const { infoFile, files, hangWatch } = options;
  // A missing binary is not a failure to lock.
  loadLadybug();
  const lockFile = resolve(options.lockFile);
  if (heldHere.has(lockFile)) throw alreadyOpen(await readHolderInfo(infoFile), lockFile);
  heldHere.add(lockFile);
  let database: Database;
  try {
    database = await watched(hangWatch, "locking the data directory", lockOrReplace(lockFile, infoFile, files));
  } catch (error) {
    heldHere.delete(lockFile);
    throw error;
  }
  let info: HolderInfo = { pid: process.pid, since: options.clock().toISOString() };
  const write = () =>
    replaceFile(files, infoFile, `${infoFile}.${randomUUID()}`, Buffer.from(`${JSON.stringify(info)}\n`));
  const letGo = async () => {
    await database.close();
    heldHere.delete(lockFile);
  };
  try {
    await write();
  } catch (error) {
    await letGo();
    throw error;
  }

  return {
    async announce(api) {
      info = { ...info, api };
      await write();
    },
    async release() {
      try {
        await files.remove(infoFile);
      } finally {
        await letGo();
      }
    },
  };
}

/** The details of a killed holder stay until the next one writes its own. */
export async function readHolderInfo(infoFile: string): Promise<HolderInfo | undefined> {
  try {
    const { pid, since, api } = JSON.parse(await readFile(infoFile, "utf8")) as Partial<HolderInfo>;
    return typeof pid === "number" && typeof since === "string" ? { pid, since, api } : undefined;
  } catch {
    return undefined;
  }
}

async function lockOrReplace(lockFile: string, infoFile: string, files: FileOperations): Promise<Database> {
  try {
    return await openLocked(lockFile);
  } catch (error) {
    if (isLockedElsewhere(errorMessage(error))) throw alreadyOpen(await readHolderInfo(infoFile), lockFile);
    // After any other error the file may have a holder, and deleting it would break that lock.
    if (!isUnreadable(errorMessage(error))) throw cannotLock(error);
    // Its creation was interrupted: it is empty and has no holder.
    await files.remove(lockFile);
    await files.remove(`${lockFile}.wal`);
    try {
      return await openLocked(lockFile);
    } catch (second) {
      if (isLockedElsewhere(errorMessage(second))) throw alreadyOpen(await readHolderInfo(infoFile), lockFile);
      throw cannotLock(second);
    }
  }
}

function cannotLock(error: unknown): StoreError {
  return new StoreError("stopped", `cannot lock the data directory: ${errorMessage(error)}`, {}, error);
}

async function openLocked(lockFile: string): Promise<Database> {
  const { Database } = loadLadybug();
  const database = new Database(lockFile, 8 * 1024 * 1024, false, false, 64 * 1024 * 1024, false);
  await database.init();
  return database;
}

function alreadyOpen(owner: HolderInfo | undefined, lockFile: string): StoreError {
  const who = owner === undefined ? "another process" : `process ${owner.pid} since ${owner.since}`;
  const where = owner?.api === undefined ? "" : `; its API is at ${owner.api}`;
  const details = { pid: owner?.pid, since: owner?.since, api: owner?.api, lock: lockFile };
  return new StoreError("already-open", `the data directory is in use by ${who}${where}`, details);
}
