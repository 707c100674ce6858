/** A small JSON value that is kept across restarts, and is replaced as a whole. */
import { isDeepStrictEqual } from "node:util";
import type { FileOperations } from "./files.ts";
import { openFoldedLog } from "./folded-log.ts";

export interface SavedValue<Value> {
  readonly found: Value;
  /** Writes only a value that has changed. */
  readonly save: (value: Value) => Promise<void>;
  readonly close: () => Promise<void>;
}

const COMPACT_BYTES = 256 * 1024;

export async function openSavedValue<Value>(
  files: FileOperations,
  path: string,
  empty: Value,
): Promise<SavedValue<Value>> {
  const log = await openFoldedLog<Value, { readonly value: Value }>({
    path,
    name: `file ${path}`,
    files,
    empty,
    apply: (before, { value }) => (isDeepStrictEqual(before, value) ? before : value),
    compactBytes: COMPACT_BYTES,
    lazy: true,
  });
  return {
    found: log.table,
    save: async (value) => {
      await log.record(() => ({ value }));
    },
    close: () => log.close(),
  };
}
