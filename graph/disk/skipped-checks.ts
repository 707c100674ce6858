/**
 * The devices whose check failed for lack of space, until there is space to record that. A full disk cannot store their
 * ids, but it can truncate a file. So an empty marker file tells the next server that there were some.
 */
import { dirname, join } from "node:path";
import { createMutex } from "../mutex.ts";
import { type FileOperations, replaceFile } from "./files.ts";
import { isOutOfSpace } from "./free-space.ts";

const CONTENT = Buffer.from("every drift check is recorded\n");

export class SkippedChecks {
  readonly devices = new Set<string>();
  readonly #files: FileOperations;
  readonly #path: string;
  readonly #mutex = createMutex();
  #markerBytes: number | undefined;
  #areIdsLost: boolean;

  static async open(folder: string, files: FileOperations): Promise<SkippedChecks> {
    const path = join(folder, "checks-recorded");
    return new SkippedChecks(files, path, await files.size(path));
  }

  private constructor(files: FileOperations, path: string, markerBytes: number | undefined) {
    this.#files = files;
    this.#path = path;
    this.#markerBytes = markerBytes;
    this.#areIdsLost = markerBytes === 0;
  }

  mayInclude(device: string): boolean {
    return this.#areIdsLost || this.devices.has(device);
  }

  /** Adds every device if an earlier server stopped with unrecorded checks. */
  async recover(inventory: () => Promise<readonly { readonly id: string }[]>): Promise<void> {
    await this.#mutex.run(async () => {
      if (!this.#areIdsLost) return;
      for (const { id } of await inventory()) this.devices.add(id);
      this.#areIdsLost = false;
    });
  }

  /** Updates the marker. If there is no space for that, the next call tries again. */
  save(): Promise<void> {
    return this.#mutex.run(async () => {
      const bytes = this.#areIdsLost || this.devices.size > 0 ? 0 : CONTENT.length;
      if (bytes === this.#markerBytes) return;
      this.#markerBytes = undefined;
      try {
        await this.#files.makeFolder(dirname(this.#path));
        if (bytes === 0) await this.#truncate();
        else await replaceFile(this.#files, this.#path, `${this.#path}.tmp`, CONTENT);
        await this.#files.syncFolder(dirname(this.#path));
        this.#markerBytes = bytes;
      } catch (error) {
        if (!isOutOfSpace(error)) throw error;
      }
    });
  }

  async #truncate(): Promise<void> {
    const file = await this.#files.openForWriting(this.#path);
    try {
      await file.truncate(0);
      await file.sync();
    } finally {
      await file.close();
    }
  }
}
