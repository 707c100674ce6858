/** The free space of a data directory, and the two limits on it: one for starting work, a lower one for finishing it. */
import { statSync, statfsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { errorCode } from "../../runtime/durable-folder.ts";
import type { DataPaths } from "../../runtime/paths.ts";
import { StoreError, isStoreError } from "../store-error.ts";

const MIB = 2 ** 20;
const DEFAULT_RESERVE_BYTES = 128 * MIB;
/** LadybugDB half-commits on a full disk. The rest is left to documents, locks and the transaction journal, which an undo needs. */
const FLOOR_BYTES = 16 * MIB;
const WARNING = { reserves: 3, share: 0.1, maxShareBytes: 2048 * MIB } as const;

const PRUNE_REMEDY = "free space on that file system, or run: tenure history prune --before TIME";
const FULL_REMEDY = "enlarge that file system, or delete files on it outside the data directory";

/** Sizes are in bytes. */
export interface SpaceReading {
  /** `low`: everything works. `reserve`: no new work starts. `full`: the journal and the graph are not written either. */
  readonly level: "ok" | "low" | "reserve" | "full";
  readonly free: number;
  readonly warning: number;
  readonly reserve: number;
  /** Advises a prune only if there is space for one. */
  readonly remedy: string;
}

class SpaceError extends StoreError {
  readonly remedy: string;

  constructor(message: string, details: StoreError["details"], remedy: string) {
    super("no-space", message, details);
    this.remedy = remedy;
  }
}

export class DiskSpace {
  readonly folder: string;
  readonly #graphFile: string;
  readonly #reserveBytes: number;
  readonly #floor: number;

  constructor(paths: DataPaths, reserveBytes = DEFAULT_RESERVE_BYTES) {
    this.folder = paths.folder;
    this.#graphFile = join(paths.graph, "graph.lbug");
    this.#reserveBytes = reserveBytes;
    this.#floor = Math.min(FLOOR_BYTES, reserveBytes);
  }

  read(): SpaceReading {
    const { bavail, blocks, bsize } = statfsSync(this.folder);
    const free = bavail * bsize;
    // A prune builds a second graph before it frees anything.
    const graphBytes = statSync(this.#graphFile, { throwIfNoEntry: false })?.size ?? 0;
    const reserve = this.#reserveBytes + graphBytes;
    const remedy = free < this.#floor + graphBytes ? FULL_REMEDY : PRUNE_REMEDY;
    const share = Math.min(Math.round(WARNING.share * blocks * bsize), WARNING.maxShareBytes);
    const warning = Math.max(WARNING.reserves * reserve, share);
    const facts = { free, warning, reserve, remedy };
    if (free < this.#floor) return { level: "full", ...facts };
    if (free < reserve) return { level: "reserve", ...facts };
    return { level: free < warning ? "low" : "ok", ...facts };
  }

  /** Why no new work may start, if that is so. */
  shortage(): StoreError | undefined {
    const { free, reserve } = this.read();
    return free < reserve ? this.#error("new work", free, reserve) : undefined;
  }

  /** Error: `no-space`. */
  requireToStart(): void {
    const shortage = this.shortage();
    if (shortage !== undefined) throw shortage;
  }

  /** For work that may use the reserve. Error: `no-space`. */
  requireToFinish(work = "a journal record", bytes = 0): void {
    const { bavail, bsize } = statfsSync(this.folder);
    const needed = this.#floor + bytes;
    if (bavail * bsize < needed) throw this.#error(work, bavail * bsize, needed);
  }

  /** Would a file at this path, which need not exist, take space from the data directory? */
  isSharedWith(path: string): boolean {
    const found = statSync(path, { throwIfNoEntry: false });
    return found === undefined ? this.isSharedWith(dirname(resolve(path))) : found.dev === statSync(this.folder).dev;
  }

  #error(work: string, free: number, reserve: number): StoreError {
    const message = `not enough disk space for ${this.folder}: ${mebibytes(free)} free, and ${work} needs ${mebibytes(reserve)}`;
    return new SpaceError(message, { free, reserve }, this.read().remedy);
  }
}

/** Did one of the limits refuse a write, or the file system itself? */
export function isOutOfSpace(error: unknown): boolean {
  return isStoreError(error, "no-space") || errorCode(error) === "ENOSPC" || errorCode(error) === "EDQUOT";
}

/** If the file system itself refused a write, it would refuse a prune too. */
export function spaceRemedy(error: unknown): string {
  return error instanceof SpaceError ? error.remedy : FULL_REMEDY;
}

export function mebibytes(bytes: number): string {
  return `${String(Math.floor(bytes / MIB))} MiB`;
}
