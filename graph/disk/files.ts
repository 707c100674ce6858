/**
 * The few file operations that durability rests on, behind one small interface: what is written, when it is forced to
 * the disk, and in which order can so be watched, and each of them made to fail, by a test.
 */
import { closeSync, existsSync, fsync, ftruncate, openSync, readFileSync, statSync, write, writeSync } from "node:fs";
import { open, readFile, readdir, rename, rm } from "node:fs/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import { promisify } from "node:util";
import { errorCode, makeDurableFolder, syncFolder } from "../../runtime/durable-folder.ts";

export interface OpenFile {
  /** Writes at `position`; may write fewer bytes than given and says how many. */
  write(bytes: Uint8Array, position: number): Promise<number>;
  /** Returns once content and length are on the disk (fsync). */
  sync(): Promise<void>;
  truncate(length: number): Promise<void>;
  close(): Promise<void>;
}

export interface FileOperations {
  /** Opens for writing at positions, creating the file where there is none. */
  openForWriting(path: string): Promise<OpenFile>;
  read(path: string): Promise<Uint8Array>;
  /** Length in bytes, or undefined when there is no such file. */
  size(path: string): Promise<number | undefined>;
  /** When its content was last written or touched, in epoch milliseconds; undefined when there is no such file. */
  modified(path: string): Promise<number | undefined>;
  /** Makes `modified` say now, durably. */
  touch(path: string): Promise<void>;
  /** Names in a folder, sorted; none when it does not exist. */
  list(folder: string): Promise<readonly string[]>;
  /** Makes it and what is missing above it; their names are on the disk when it returns. */
  makeFolder(folder: string): Promise<void>;
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** Forces a folder's names to the disk: without it a created or renamed file may be gone after a power cut. */
  syncFolder(folder: string): Promise<void>;
}

/** Larger reads and writes go to the thread pool. */
const INLINE_BYTES = 256 * 1024;

const MAX_TURN_MS = 50;
let turn: { readonly began: number; readonly ended: Promise<void> } | undefined;

/**
 * For system calls that the page cache answers: a trip through the thread pool costs more than they do. A long run of
 * them yields to the event loop, or a loop over a fleet's documents would stop heartbeats.
 */
export async function inline<T>(call: () => T): Promise<T> {
  turn ??= { began: performance.now(), ended: nextTurn().then(() => (turn = undefined)) };
  if (performance.now() - turn.began > MAX_TURN_MS) await turn.ended;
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

/** Writes all bytes from `position` on, however short single writes are. */
export async function writeWhole(file: OpenFile, bytes: Uint8Array, position: number): Promise<void> {
  let written = 0;
  while (written < bytes.byteLength) {
    const count = await file.write(bytes.subarray(written), position + written);
    if (count <= 0) throw new Error("the write to the file was incomplete");
    written += count;
  }
}

/**
 * Puts a file in place whole: temporary name, fsync, rename. The caller syncs the folder (once for many files).
 * `temporary` stands in the same file system, and is gone after a failure: a full disk would be the fuller for each try.
 */
export async function replaceFile(
  files: FileOperations,
  path: string,
  temporary: string,
  bytes: Uint8Array,
): Promise<void> {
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

/** Forces a file that stands, and that somebody else wrote, to the disk. */
export async function syncFile(files: FileOperations, path: string): Promise<void> {
  const file = await files.openForWriting(path);
  try {
    await file.sync();
  } finally {
    await file.close();
  }
}
