/** A size-bounded folder of cached texts. Processes may share it, and it may be deleted at any time. */
import { randomUUID } from "node:crypto";
import { mkdir, readFile, readdir, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";

const MAX_BYTES = 2 ** 30;
/** Entries, and temporary files that a killed process left. Nothing else in the folder is ever deleted. */
const OWN_FILE = /\.schema(\.[\da-f-]{36})?$/;

export class DiskCache {
  readonly #folder: string;
  readonly #maxBytes: number;

  constructor(folder: string, maxBytes: number = MAX_BYTES) {
    this.#folder = folder;
    this.#maxBytes = maxBytes;
  }

  /** Undefined if the entry is missing or unreadable. */
  async read(key: string): Promise<string | undefined> {
    const now = new Date();
    await utimes(this.#file(key), now, now).catch(() => undefined);
    return (await readFile(this.#file(key)).catch(() => undefined))?.toString();
  }

  /** Replaces the entry atomically, then deletes the least recently used entries above the size limit. */
  async write(key: string, text: string): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 });
    const temporary = `${this.#file(key)}.${randomUUID()}`;
    try {
      await writeFile(temporary, text, { mode: 0o600 });
      await rename(temporary, this.#file(key));
    } finally {
      await rm(temporary, { force: true });
    }
    await this.#evict();
  }

  #file(key: string): string {
    return join(this.#folder, `${key}.schema`);
  }

  async #evict(): Promise<void> {
    const entries: { readonly file: string; readonly size: number; readonly used: number }[] = [];
    for (const name of await readdir(this.#folder)) {
      const file = join(this.#folder, name);
      const found = OWN_FILE.test(name) ? await stat(file).catch(() => undefined) : undefined;
      if (found !== undefined) entries.push({ file, size: found.size, used: found.mtimeMs });
    }
    let total = 0;
    for (const { file, size } of entries.sort((a, b) => b.used - a.used)) {
      total += size;
      if (total > this.#maxBytes) await rm(file, { force: true });
    }
  }
}
