/**
 * The files of running history. A segment holds up to 64 consecutive versions of one device, as compressed JSON. The
 * newest one is the device's head, and also lists all its versions. These types are a stored format.
 */
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import type { RunningVersion } from "../../contract/api/running/views.ts";
import type { SealedValue } from "../../model/value.ts";
import { readIfThere } from "../backup/backup-files.ts";
import type { Digest } from "../canonical-json.ts";
import { type FileOperations, replaceFile } from "../disk/files.ts";
import { StoreError } from "../store-error.ts";
import type { Delta } from "./text-delta.ts";

/** A configuration as it was read. */
export interface StoredConfiguration {
  readonly device: string;
  /** Absent for a read that is not a version yet. */
  readonly version?: number;
  readonly moduleSet: Digest;
  /** The secrets key of its fingerprints. */
  readonly keyId: string;
  /** Of the managed nodes, as in an observation. */
  readonly content: Digest;
  /** The ScopeDocument, which lists the unmanaged nodes. */
  readonly scopeReport?: Digest | undefined;
  /** A content document with the deactivated nodes and their ancestors. */
  readonly deactivated?: Digest | undefined;
  /** The text of the other unmanaged nodes, in encrypted parts. */
  readonly unmanaged?: readonly SealedValue[] | undefined;
}

export interface StoredVersion extends Omit<RunningVersion, "cursor">, Omit<StoredConfiguration, "version"> {
  /** Orders the versions of all devices. */
  readonly sequence: number;
}

export interface Entry extends StoredVersion {
  /** From the content of the entry before. Without it, the content is kept as a document. */
  readonly delta?: Delta | undefined;
}

export interface Segment {
  readonly entries: readonly Entry[];
}

/** The versions of a device that are kept, oldest first. */
export interface VersionIndex {
  /** The number of the oldest one. */
  readonly first: number;
  readonly sequences: readonly number[];
  /** In epoch milliseconds. */
  readonly times: readonly number[];
}

export interface Head extends Segment {
  readonly index: VersionIndex;
}

const SEGMENT_VERSIONS = 64;
const HEAD = /^([\w-]+)\.head$/u;

/** The names of all files that a backup holds. */
export const RUNNING_FILE = /^[\w-]+\.(?:head|\d+|reads)$/u;

export function segmentOf(version: number): number {
  return Math.floor((version - 1) / SEGMENT_VERSIONS);
}

export function lastVersion({ first, sequences }: VersionIndex): number {
  return first + sequences.length - 1;
}

export function headName(device: string): string {
  return `${device}.head`;
}

/** Undefined unless the file is a head. */
export function deviceOfHead(name: string): string | undefined {
  return HEAD.exec(name)?.[1];
}

export function segmentName(device: string, segment: number): string {
  return `${device}.${String(segment)}`;
}

export class RunningFiles {
  readonly #folder: string;
  readonly #files: FileOperations;

  constructor(folder: string, files: FileOperations) {
    this.#folder = folder;
    this.#files = files;
  }

  list(): Promise<readonly string[]> {
    return this.#files.list(this.#folder);
  }

  /** Error: `document-damaged`, also for a missing file. The checksum is that of gzip. */
  async read<Content>(name: string): Promise<Content> {
    const path = join(this.#folder, name);
    const bytes = (await readIfThere(this.#files, path)) ?? new Uint8Array();
    try {
      return JSON.parse(gunzipSync(bytes).toString()) as Content;
    } catch (error) {
      const message = `${path} is missing or corrupt; stop Tenure and copy it from a backup`;
      throw new StoreError("document-damaged", message, { file: name }, error);
    }
  }

  /** Atomic and durable. */
  async write(name: string, content: object): Promise<void> {
    const temporary = join(this.#folder, `tmp-${randomUUID()}`);
    await this.#files.makeFolder(this.#folder);
    await replaceFile(this.#files, join(this.#folder, name), temporary, gzipSync(JSON.stringify(content)));
    await this.#files.syncFolder(this.#folder);
  }

  remove(name: string): Promise<void> {
    return this.#files.remove(join(this.#folder, name));
  }
}
