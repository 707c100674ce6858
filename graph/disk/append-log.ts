import { errorMessage } from "../../runtime/error-message.ts";
import { type FileOperations, type OpenFile, writeWhole } from "./files.ts";
import { StoreError, isBackendError } from "../store-error.ts";

/** An append-only file of whole, durable lines. Calls must not overlap. */
export interface AppendLog {
  /** Bytes that are known to be good. */
  readonly size: number;
  /**
   * Returns once the bytes are on disk. On failure the file is truncated to its last good length and the error is
   * thrown. If that fails too (`stopped`), the next call truncates first.
   */
  append(bytes: Uint8Array): Promise<void>;
  close(): Promise<void>;
}

/** Truncates `path` to `size`, the length that is known to be good. */
export async function openAppendLog(options: {
  readonly path: string;
  readonly size: number;
  readonly files: FileOperations;
}): Promise<AppendLog> {
  const { path, files } = options;
  let size = options.size;
  let file: OpenFile | undefined = await files.openForWriting(path);
  let isClosed = false;

  /** After a failed fsync the kernel may drop the dirty pages and forget the error, so the file is reopened. */
  async function cutBack(): Promise<void> {
    const failed = file;
    file = undefined;
    await failed?.close().catch(() => undefined);
    const fresh = await files.openForWriting(path);
    try {
      await fresh.truncate(size);
      await fresh.sync();
    } catch (error) {
      await fresh.close().catch(() => undefined);
      throw error;
    }
    file = fresh;
  }

  async function appendWhole(bytes: Uint8Array): Promise<void> {
    if (file === undefined) throw new Error("the log is not open");
    await writeWhole(file, bytes, size);
    await file.sync();
  }

  await cutBack();
  return {
    get size() {
      return size;
    },
    async append(bytes) {
      try {
        if (isClosed) throw new Error("the log is closed");
        if (file === undefined) await cutBack();
      } catch (error) {
        if (isBackendError(error)) throw error;
        const message = `cannot recover ${path} after a failed write: ${errorMessage(error)}`;
        throw new StoreError("stopped", message, {}, error);
      }
      try {
        await appendWhole(bytes);
      } catch (error) {
        try {
          await cutBack();
        } catch (second) {
          if (isBackendError(error)) throw error;
          throw new StoreError("stopped", `cannot write or truncate ${path}: ${errorMessage(second)}`, {}, error);
        }
        throw error;
      }
      size += bytes.byteLength;
    },
    async close() {
      isClosed = true;
      const open = file;
      file = undefined;
      await open?.close();
    },
  };
}
