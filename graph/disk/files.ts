/**
 * The file operations that durability depends on, behind an interface so that tests can observe them and inject faults.
 */
import { closeSync, existsSync, fsync, ftruncate, openSync, readFileSync, statSync, write, writeSync } from "node:fs";
import { open, readFile, readdir, rename, rm } from "node:fs/promises";
import { promisify } from "node:util";
import { errorCode, makeDurableFolder, syncFolder } from "../../runtime/durable-folder.ts";
import { breathe, isTurnOver } from "../../runtime/in-turns.ts";

export interface OpenFile {
  /** Returns the number of bytes written, which may be fewer than given. */
  write(bytes: Uint8Array, position: number): Promise<number>;
  /** Returns once content and length are on the disk (fsync). */
  sync(): Promise<void>;
  truncate(length: number): Promise<void>;
  close(): Promise<void>;
}

export interface FileOperations {
  /** Creates the file if it is missing. */
  openForWriting(path: string): Promise<OpenFile>;
  read(path: string): Promise<Uint8Array>;
  /** Length in bytes, or undefined when there is no such file. */
  size(path: string): Promise<number | undefined>;
  /** When its content was last written or touched, in epoch milliseconds; undefined when there is no such file. */
  modified(path: string): Promise<number | undefined>;
  /** Sets the modification time to now, durably. */
  touch(path: string): Promise<void>;
  /** Names in a folder, sorted; none when it does not exist. */
  list(folder: string): Promise<readonly string[]>;
  /** Creates missing parents too, durably. */
  makeFolder(folder: string): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** Without it a created or renamed file may be lost in a power cut. */
  syncFolder(folder: string): Promise<void>;
  /** Undefined for a path on the local disk. */
  inDatabase?(path: string): DatabasePath | undefined;
}

/** What a database does in one round trip. Its files can only be appended to, truncated or replaced. */
export interface DatabasePath {
  /** Atomic and durable. For equal content the modification time may stay up to a day old. */
  replace(bytes: Uint8Array): Promise<void>;
  /** The bytes from `offset` on. */
  readFrom(offset: number): Promise<Uint8Array>;
  /** Every file below this folder, at any depth. */
  entries(): AsyncGenerator<ListedEntry>;
}

export interface ListedEntry {
  /** Relative to the listed folder. */
  readonly name: string;
  readonly bytes: number;
  /** Epoch milliseconds. */
  readonly modified: number;
}

/** Larger reads and writes go to the thread pool. */
const INLINE_BYTES = 256 * 1024;

/**
 * For system calls that the page cache answers: a trip through the thread pool costs more than they do. A long run of
 * them yields to the event loop, or a loop over a fleet's documents would stop heartbeats.
 */
export async function inline<T>(call: () => T): Promise<T> {
  if (isTurnOver()) await breathe();
  return call();
}

/** The operating system's files. Folders are private to the user (0700), files too (0600). */
export const realFiles: FileOperations = {
  openForWriting: (path) => inline(() => openFile(openSync(path, existsSync(path) ? "r+" : "wx+", 0o600))),
  read: async (path) =>
    (await inline(() => statSync(path).size)) <= INLINE_BYTES ? readFileSync(path) : await readFile(path),
  size: (path) => inline(() => statSync(path, { throwIfNoEntry: false })?.size),
  modified: (path) => inline(() => statSync(path, { throwIfNoEntry: false })?.mtimeMs),
  async touch(path) {
    const handle = await open(path, "r+");
    try {
      const now = new Date();
      await handle.utimes(now, now);
      await handle.sync();
    } finally {
      await handle.close();
    }
  },
  async list(folder) {
    try {
      return (await readdir(folder)).sort();
    } catch (error) {
      if (isMissing(error)) return [];
      throw error;
    }
  },
  makeFolder: makeDurableFolder,
  rename: (from, to) => rename(from, to),
  remove: (path) => rm(path, { recursive: true, force: true }),
  syncFolder,
};

const pooled = { write: promisify(write), sync: promisify(fsync), truncate: promisify(ftruncate) };

function openFile(opened: number): OpenFile {
  // The number of a closed descriptor may already belong to another file.
  let descriptor = opened;
  return {
    write: async (bytes, position) =>
      bytes.byteLength <= INLINE_BYTES
        ? writeSync(descriptor, bytes, 0, bytes.byteLength, position)
        : (await pooled.write(descriptor, bytes, 0, bytes.byteLength, position)).bytesWritten,
    sync: () => pooled.sync(descriptor),
    truncate: (length) => pooled.truncate(descriptor, length),
    close: () =>
      inline(() => {
        if (descriptor !== opened) return;
        descriptor = -1;
        closeSync(opened);
      }),
  };
}

export function isMissing(error: unknown): boolean {
  return errorCode(error) === "ENOENT";
}

/** Repeats short writes. */
export async function writeWhole(file: OpenFile, bytes: Uint8Array, position: number): Promise<void> {
  let written = 0;
  while (written < bytes.byteLength) {
    const count = await file.write(bytes.subarray(written), position + written);
    if (count <= 0) throw new Error("the write to the file was incomplete");
    written += count;
  }
}

/**
 * Replaces a file atomically: write, fsync, rename. The caller syncs the directory. `temporary` must be on the same
 * file system, and is removed after a failure so that retries do not fill the disk.
 */
export async function replaceFile(
  files: FileOperations,
  path: string,
  temporary: string,
  bytes: Uint8Array,
): Promise<void> {
  const stored = files.inDatabase?.(path);
  if (stored !== undefined) return stored.replace(bytes);
  try {
    const file = await files.openForWriting(temporary);
    try {
      if ((await files.size(temporary)) !== 0) await file.truncate(0);
      await writeWhole(file, bytes, 0);
      await file.sync();
    } finally {
      await file.close();
    }
    await files.rename(temporary, path);
  } catch (error) {
    await files.remove(temporary).catch(() => undefined);
    throw error;
  }
}

/** Syncs a file that other code wrote. */
export async function syncFile(files: FileOperations, path: string): Promise<void> {
  const file = await files.openForWriting(path);
  try {
    await file.sync();
  } finally {
    await file.close();
  }
}
