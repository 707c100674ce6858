/** The files of the audit log: checksummed lines, a fixed number of entries in each file. */
import { join } from "node:path";
import type { AuditEntry } from "../../contract/api/identity/views.ts";
import { type AppendLog, openAppendLog } from "../disk/append-log.ts";
import type { FileOperations } from "../disk/files.ts";
import { decodeLines, encodeLine } from "../disk/folded-log.ts";
import { StoreError } from "../store-error.ts";

export const SEGMENT_ENTRIES = 2000;

/** The index of the file that holds this entry. */
export function segmentOf(id: number): number {
  return Math.floor((id - 1) / SEGMENT_ENTRIES);
}

/** Calls of `append` must not overlap. */
export class AuditSegments {
  readonly #folder: string;
  readonly #files: FileOperations;
  #index = 0;
  #newest: AuditEntry[] = [];
  #log: AppendLog | undefined;

  constructor(folder: string, files: FileOperations) {
    this.#folder = folder;
    this.#files = files;
  }

  get lastId(): number {
    return this.#index * SEGMENT_ENTRIES + this.#newest.length;
  }

  /** Reads and verifies every entry. Error: `journal-broken`. */
  async load(visit: (entry: AuditEntry) => void): Promise<void> {
    const count = (await this.#files.list(this.#folder)).filter((name) => /^audit-\d+\.jsonl$/u.test(name)).length;
    for (let index = 0; index < count; index++) {
      this.#newest = await this.#read(index, index < count - 1);
      this.#index = index;
      this.#newest.forEach(visit);
    }
  }

  /** The entries of the file that holds this id. */
  async around(id: number): Promise<readonly AuditEntry[]> {
    const index = segmentOf(id);
    return index >= this.#index ? this.#newest : this.#read(index, true);
  }

  /** `visit` is called for each entry once it is durable. */
  async append(entries: readonly Omit<AuditEntry, "id">[], visit: (entry: AuditEntry) => void): Promise<void> {
    for (let from = 0; from < entries.length;) {
      const log = await this.#writable();
      const batch = entries
        .slice(from, from + SEGMENT_ENTRIES - this.#newest.length)
        .map((entry, offset) => ({ id: this.lastId + offset + 1, ...entry }));
      await log.append(Buffer.concat(batch.map(encodeLine)));
      this.#newest.push(...batch);
      batch.forEach(visit);
      from += batch.length;
    }
  }

  async close(): Promise<void> {
    await this.#log?.close();
  }

  async #writable(): Promise<AppendLog> {
    if (this.#newest.length === SEGMENT_ENTRIES) {
      await this.close();
      this.#log = undefined;
      this.#newest = [];
      this.#index += 1;
    }
    if (this.#log !== undefined) return this.#log;
    const files = this.#files;
    await files.makeFolder(this.#folder);
    const size = this.#newest.reduce((sum, entry) => sum + encodeLine(entry).byteLength, 0);
    const log = await openAppendLog({ path: this.#path(this.#index), size, files });
    await files.syncFolder(this.#folder).catch(async (error: unknown) => {
      await log.close();
      throw error;
    });
    return (this.#log = log);
  }

  async #read(index: number, isFull: boolean): Promise<AuditEntry[]> {
    const path = this.#path(index);
    const bytes = (await this.#files.size(path)) === undefined ? undefined : await this.#files.read(path);
    const entries = bytes && ([...decodeLines(bytes, { path, name: `audit log ${path}` })] as AuditEntry[]);
    const isNumbered = entries?.every(({ id }, offset) => id === index * SEGMENT_ENTRIES + offset + 1);
    if (entries && isNumbered && (!isFull || entries.length === SEGMENT_ENTRIES)) return entries;
    throw new StoreError("journal-broken", `entries are missing from the audit log ${path}`, { segment: path });
  }

  #path(index: number): string {
    return join(this.#folder, `audit-${String(index).padStart(6, "0")}.jsonl`);
  }
}
