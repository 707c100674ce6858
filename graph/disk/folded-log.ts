/** State held in memory as the fold of a durable event log. It needs neither the main journal nor the graph database. */
import { randomUUID } from "node:crypto";
import { dirname, join } from "node:path";
import { type AppendLog, openAppendLog } from "./append-log.ts";
import { canonicalJson, digestOf } from "../canonical-json.ts";
import { type FileOperations, replaceFile } from "./files.ts";
import { completeLines } from "../journal/segment.ts";
import { createMutex } from "../mutex.ts";
import { StoreError } from "../store-error.ts";

export interface FoldedLog<Table, Event> {
  /** Holds only events that are on disk. */
  readonly table: Table;
  /**
   * Records the event that `decide` derives from the latest table, atomically, and returns the table after it.
   * Concurrent calls share one fsync. `decide` must not throw.
   */
  record(decide: (table: Table) => Event | undefined): Promise<Table>;
  close(): Promise<void>;
}

export interface FoldedLogOptions<Table, Event> {
  readonly path: string;
  /** For error messages. */
  readonly name: string;
  readonly files: FileOperations;
  readonly empty: Table;
  /** Returns the same object if the event changes nothing. */
  readonly apply: (table: Table, event: Event) => Table;
  /** After this many bytes of events the file restarts with the table. Default: 4 MiB. */
  readonly compactBytes?: number | undefined;
  /** Writes nothing before the first event. */
  readonly lazy?: boolean;
  /** Awaited when `record` has nothing to write: its answer must not come from a table that is out of date. */
  readonly confirm?: (() => Promise<void>) | undefined;
}

const COMPACT_BYTES = 4 * 1024 * 1024;

/** Needs: the caller owns the data directory. Error: `journal-broken` for a damaged line. */
export async function openFoldedLog<Table, Event extends object>(
  options: FoldedLogOptions<Table, Event>,
): Promise<FoldedLog<Table, Event>> {
  type Decide = (table: Table) => Event | undefined;
  const { path, files, apply, compactBytes = COMPACT_BYTES } = options;
  const folder = dirname(path);
  let table: Table = await readTable(options);
  /** Undefined while the file has to be restarted. */
  let file: { readonly lines: AppendLog; readonly start: number } | undefined = options.lazy
    ? undefined
    : await restart();
  let batch: { readonly deciders: Decide[]; readonly tables: Promise<readonly Table[]> } | undefined;
  let isClosed = false;
  const mutex = createMutex();

  async function restart(): Promise<{ readonly lines: AppendLog; readonly start: number }> {
    const first = encodeLine({ kind: "table", table });
    await files.makeFolder(folder);
    await replaceFile(files, path, join(folder, `tmp-${randomUUID()}`), first);
    await files.syncFolder(folder);
    return { lines: await openAppendLog({ path, size: first.byteLength, files }), start: first.byteLength };
  }

  async function write(deciders: readonly Decide[]): Promise<readonly Table[]> {
    batch = undefined;
    const encoded: Uint8Array[] = [];
    let next = table;
    const tables = deciders.map((decide) => {
      const event = decide(next);
      const before = next;
      if (event !== undefined) next = apply(before, event);
      if (event !== undefined && next !== before) encoded.push(encodeLine(event));
      return next;
    });
    if (encoded.length === 0) {
      await options.confirm?.();
      return tables;
    }
    if (isClosed) throw new StoreError("stopped", `${path} was closed`);
    const { lines, start } = (file ??= await restart());
    await lines.append(Buffer.concat(encoded));
    table = next;
    if (lines.size - start >= compactBytes) {
      file = undefined;
      // Every line is on disk already.
      await lines.close().catch(() => undefined);
    }
    return tables;
  }

  return {
    get table() {
      return table;
    },
    async record(decide) {
      const deciders = batch?.deciders ?? [];
      batch ??= { deciders, tables: mutex.run(() => write(deciders)) };
      const index = deciders.push(decide) - 1;
      return (await batch.tables)[index] ?? table;
    },
    close: () =>
      mutex.run(async () => {
        isClosed = true;
        await file?.lines.close();
      }),
  };
}

export function encodeLine(line: object): Uint8Array {
  const text = canonicalJson(line);
  return Buffer.from(`${digestOf(text)} ${text}\n`, "utf8");
}

async function readTable<Table, Event extends object>(options: FoldedLogOptions<Table, Event>): Promise<Table> {
  const { path, files, apply } = options;
  let table = options.empty;
  if ((await files.size(path)) === undefined) return table;
  for (const decoded of decodeLines(await files.read(path), options)) {
    const line = decoded as Event | { readonly table: Table };
    table = "table" in line ? line.table : apply(table, line);
  }
  return table;
}

/** Error: `journal-broken` for a damaged line. */
export function* decodeLines(
  bytes: Uint8Array,
  { path, name }: { readonly path: string; readonly name: string },
): Generator {
  let record = 0;
  // A tail without a newline was never acknowledged.
  for (const { text } of completeLines(bytes)) {
    record += 1;
    const json = text.slice(65);
    if (digestOf(json) !== text.slice(0, 64)) {
      const message = `line ${record} of the ${name} does not match its digest`;
      throw new StoreError("journal-broken", message, { record, segment: path });
    }
    yield JSON.parse(json);
  }
}
