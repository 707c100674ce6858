import { type FileHandle, open, unlink } from "node:fs/promises";

/** Temporary JSON values on disk. The file has no name, so neither a failure nor a crash leaves it behind. */
export class SpillFile {
  readonly #file: FileHandle;
  #size = 0;

  private constructor(file: FileHandle) {
    this.#file = file;
  }

  static async create(path: string): Promise<SpillFile> {
    const file = await open(path, "ax+", 0o600);
    await unlink(path);
    return new SpillFile(file);
  }

  /** Returns the function that reads the value back. Calls must not overlap. */
  async put<Value extends object>(value: Value): Promise<() => Promise<Value>> {
    const bytes = Buffer.from(JSON.stringify(value));
    const [position, length] = [this.#size, bytes.length];
    await this.#file.appendFile(bytes);
    this.#size += length;
    return async () => {
      const { buffer } = await this.#file.read(Buffer.alloc(length), 0, length, position);
      return JSON.parse(buffer.toString()) as Value;
    };
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}
