/** The store's part of running history. */
import type { FileOperations } from "../disk/files.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { ReadLog } from "./read-log.ts";
import { RunningFiles } from "./segment.ts";
import { VersionStore } from "./version-store.ts";

export class RunningHistory {
  readonly versions: VersionStore;
  readonly reads: ReadLog;
  /** By device, the end of the recordings that have been queued. */
  readonly #queues = new Map<string, Promise<void>>();
  #isClosed = false;

  static async open(folder: string, operations: FileOperations, documents: DocumentStore): Promise<RunningHistory> {
    const files = new RunningFiles(folder, operations);
    return new RunningHistory(new VersionStore(files, documents), await ReadLog.open(files));
  }

  private constructor(versions: VersionStore, reads: ReadLog) {
    this.versions = versions;
    this.reads = reads;
  }

  /** Runs `record` after the earlier recordings of the device. It must not throw. */
  enqueue(device: string, record: () => Promise<void>): void {
    if (this.#isClosed) return;
    const end = (this.#queues.get(device) ?? Promise.resolve()).then(record).finally(() => {
      if (this.#queues.get(device) === end) this.#queues.delete(device);
    });
    this.#queues.set(device, end);
  }

  /** Waits for the recordings that have been queued, of one device or of all. */
  async settled(device?: string): Promise<void> {
    await (device === undefined ? Promise.all(this.#queues.values()) : this.#queues.get(device));
  }

  /** The times of reads are not worth a failed stop, or a failed backup of a full disk. */
  async flush(): Promise<void> {
    await this.settled();
    await this.reads.save().catch(() => undefined);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.flush();
  }
}
