/**
 * The graph file and its relation to the journal: opened carefully, caught up, rebuilt when missing, damaged or too far
 * behind, and never allowed to stay different from what the journal says.
 */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { errorMessage } from "../../runtime/error-message.ts";
import { readPriorFromGraph } from "../apply/read-prior.ts";
import { runChanges } from "../apply/run-changes.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { type AheadOptions, setAsideIfAhead } from "../losses/graph-ahead.ts";
import {
  DEFAULT_BUFFER_POOL_BYTES,
  type Ladybug,
  type Run,
  dropAside,
  isInterrupted,
  openLadybug,
  removeDatabase,
  restoreAside,
} from "../database/ladybug.ts";
import { MODEL } from "../schema/migrations.ts";
import { StoreError } from "../store-error.ts";
import { CheckpointSchedule } from "./checkpoint-schedule.ts";
import { type Probe, probeDatabase } from "./probe.ts";
import { rebuildGraph } from "./rebuild.ts";
import { type RecordWithContent, writeSetOf } from "./replay.ts";
import { mergeChanges } from "../apply/merge-changes.ts";
import type { ReadPrior } from "../apply/prior.ts";
import { Catalog } from "../catalog/catalog.ts";
import { createRowReader } from "../reads/row-reader.ts";

/** What starting or failing made necessary. */
export type GraphEvent =
  | {
      readonly kind: "rebuilt";
      readonly why: string;
      readonly records: number;
      readonly rows: number;
      readonly milliseconds: number;
    }
  | { readonly kind: "caught-up"; readonly from: number; readonly to: number }
  | { readonly kind: "restored"; readonly why: string }
  /** About to fold a write-ahead log of so many bytes. */
  | { readonly kind: "checkpoint"; readonly bytes: number };

/** False for a checkpoint, and for building the empty graph of a new data directory. */
export function isRepair(event: GraphEvent): boolean {
  return event.kind === "rebuilt" ? event.records > 0 : event.kind !== "checkpoint";
}

export interface GraphDatabase {
  /** Reads of one call see one state; waits while the graph is being rebuilt. */
  readonly read: Run;
  /** Of the file that is being read. */
  readonly catalog: () => Promise<Catalog>;
  /**
   * Brings journalled records into the graph in one transaction; several must be fit for `mergeChanges`. Calls must not
   * overlap. Throws only `stopped`.
   */
  apply(...records: readonly RecordWithContent[]): Promise<void>;
  /**
   * Without `pauseWrites`, no record may be appended meanwhile. With it, appending and `apply` go on until it is called;
   * once it has returned, they must wait for the end of the rebuild.
   */
  rebuild(why: string, pauseWrites?: () => Promise<void>): Promise<void>;
  /** Defined while reads wait for a rebuild; resolves at its end. */
  outage(): Promise<unknown> | undefined;
  close(): Promise<void>;
}

export interface GraphDatabaseOptions extends AheadOptions {
  readonly documents: DocumentStore;
  readonly report: (event: GraphEvent) => void;
  /** The write-ahead log is folded into the file beyond this size; undefined: beyond a share of the buffer pool. */
  readonly checkpointBytes: number | undefined;
  /** The last chance to fill the catalog before reads of the file have to wait. */
  readonly beforeCheckpoint?: () => Promise<void>;
}

/** More records than this are replayed faster in bulk. */
const CATCH_UP_RECORDS = 500;
/** Each round takes the records that were appended during the one before. */
const CATCH_UP_ROUNDS = 3;

/** Gets the new file and its newest record. */
type Release = (fresh: string, built: number) => Promise<void>;

/** Errors: `graph-ahead` when the file holds a record that the journal does not. */
export async function openGraphDatabase(options: GraphDatabaseOptions): Promise<GraphDatabase> {
  const { journal, documents, files, report } = options;
  const file = join(options.folder, "graph.lbug");
  await files.makeFolder(options.folder);

  const folders = { first: join(options.folder, "rebuild"), second: join(options.folder, "second-rebuild") };
  if (existsSync(folders.second)) await files.remove(folders.second);
  /** A write that fails during a rebuild starts another one, which cannot wait for the first. */
  const foldersInUse = new Set<string>();

  const inspected = await inspectFile(file, options);
  const wasAhead = inspected.kind === "usable" && (await setAsideIfAhead(file, inspected.meta, options));
  const found: Probe = wasAhead ? { kind: "damaged", how: "it held records that the journal has lost" } : inspected;
  const meta = found.kind === "usable" ? found.meta : undefined;
  let database: Promise<Ladybug>;
  /** The newest record when the file was built last: a catching up that had to rebuild is at its end. */
  let rebuiltTo = 0;
  let outage: Promise<unknown> | undefined;
  const catalogs = new WeakMap<Ladybug, Promise<Catalog>>();
  const poolBytes = options.bufferPoolBytes ?? DEFAULT_BUFFER_POOL_BYTES;
  const checkpoints = new CheckpointSchedule(poolBytes, bytesOf(`${file}.wal`), options.checkpointBytes);
  const base = journal.base?.prune.body.last ?? 0;
  if (
    meta === undefined ||
    meta.model !== MODEL ||
    meta.base !== base ||
    journal.last.n - meta.record > CATCH_UP_RECORDS
  ) {
    database = rebuildAndOpen(reasonToRebuild(found, base), () => Promise.resolve());
  } else {
    database = openLadybug(file, files, options);
    await database;
    if (meta.record < journal.last.n) {
      for await (const record of journal.read(meta.record + 1)) if (record.n > rebuiltTo) await apply(record);
      report({ kind: "caught-up", from: meta.record + 1, to: journal.last.n });
    }
  }
  await database;

  async function rebuildAndOpen(why: string, release: Release): Promise<Ladybug> {
    const started = performance.now();
    const { base, last } = journal;
    const folder = foldersInUse.has(folders.first) ? folders.second : folders.first;
    foldersInUse.add(folder);
    const { records, rows } = await rebuildGraph({
      ...options,
      file,
      folder,
      journal: { base, last, read: (from) => journal.read(from) },
      release: (fresh) => release(fresh, last.n),
    }).finally(() => foldersInUse.delete(folder));
    const opened = await openLadybug(file, files, options);
    report({ kind: "rebuilt", why, records, rows, milliseconds: Math.round(performance.now() - started) });
    return opened;
  }

  /** Brings the records after `built` into a new file. Writers are paused only for the last of them. */
  async function catchUpFresh(fresh: string, built: number, pauseWrites: () => Promise<void>): Promise<void> {
    const state: { position: number; open?: Ladybug } = { position: built };
    const applyNewer = async (): Promise<void> => {
      if (state.position === journal.last.n) return;
      state.open ??= await openLadybug(fresh, files, options);
      for await (const record of journal.read(state.position + 1)) {
        await applyTo(state.open, [record]);
        state.position = record.n;
      }
    };
    try {
      for (let round = 0; round < CATCH_UP_ROUNDS; round += 1) await applyNewer();
      await pauseWrites();
      await applyNewer();
    } finally {
      await state.open?.close();
    }
  }

  /** What is open is asked until the new file is whole, and goes on to be asked when that does not succeed. */
  async function rebuild(why: string, pauseWrites?: () => Promise<void>): Promise<void> {
    const current = (): Promise<Ladybug | undefined> => database.catch(() => undefined);
    const before = await current();
    const next = rebuildAndOpen(why, async (fresh, built) => {
      if (pauseWrites !== undefined) await catchUpFresh(fresh, built, pauseWrites);
      const old = pauseWrites === undefined ? before : await current();
      waitFor(next);
      await old?.close().catch(() => undefined);
    });
    if (before?.spoilt === true && pauseWrites === undefined) waitFor(next);
    try {
      await next;
      database = next;
      rebuiltTo = journal.last.n;
    } catch (error) {
      throw stopped(error);
    }
  }

  function waitFor(next: Promise<Ladybug>): void {
    database = next;
    outage ??= next.catch(() => undefined).then(() => (outage = undefined));
  }

  async function opened(): Promise<Ladybug> {
    try {
      return await database;
    } catch (error) {
      throw stopped(error);
    }
  }

  function catalogOf(open: Ladybug): Promise<Catalog> {
    const known = catalogs.get(open);
    if (known !== undefined) return known;
    const loading = Catalog.load(createRowReader(open.read, documents));
    catalogs.set(open, loading);
    loading.catch(() => catalogs.delete(open));
    return loading;
  }

  async function apply(...records: readonly RecordWithContent[]): Promise<void> {
    const open = await database;
    try {
      await applyTo(open, records);
      await foldLog(open);
    } catch (error) {
      await rebuild(`record ${records.map(({ n }) => n).join(", ")} could not be applied: ${errorMessage(error)}`);
    }
  }

  async function applyTo(open: Ladybug, records: readonly RecordWithContent[]): Promise<void> {
    const catalog = await catalogOf(open);
    const readPrior: ReadPrior = (keys) => readPriorFromGraph(open.read, catalog, documents, keys);
    const writeSets = await Promise.all(records.map((record) => writeSetOf(record, documents, readPrior)));
    const changes = mergeChanges(writeSets.map((each) => each.changes));
    await catalog.commit(changes, () => open.transaction((run) => runChanges(run, changes)));
  }

  async function foldLog(open: Ladybug): Promise<void> {
    const bytes = bytesOf(`${file}.wal`);
    if (checkpoints.count({ logBytes: bytes, fileBytes: bytesOf(file) }) === "not-due") return;
    report({ kind: "checkpoint", bytes });
    await options.beforeCheckpoint?.();
    await open.checkpoint();
  }

  return {
    read: async (statement, parameters) => (await opened()).read(statement, parameters),
    catalog: async () => catalogOf(await opened()),
    apply,
    rebuild,
    outage: () => outage,
    async close() {
      await (await database).close();
    },
  };
}

/** What the file holds, once it is safe to open; or that nothing worth opening is left, and why. */
async function inspectFile(file: string, { files, report, bufferPoolBytes }: GraphDatabaseOptions): Promise<Probe> {
  if (isInterrupted(file) || !existsSync(file)) {
    const how = isInterrupted(file) ? "a checkpoint was interrupted" : "there is no graph file";
    if ((await restoreAside(file, files)) === "restored") {
      report({ kind: "restored", why: how });
    } else {
      await removeDatabase(file, files);
      return { kind: "damaged", how };
    }
  }
  const probe = await probeDatabase(file, bufferPoolBytes);
  if (probe.kind === "usable") {
    // A crash just before or after a checkpoint leaves its copy, which is as large as the graph.
    await dropAside(file, files);
    return probe;
  }
  if ((await restoreAside(file, files)) === "restored") {
    report({ kind: "restored", why: probe.how });
    const again = await probeDatabase(file, bufferPoolBytes);
    if (again.kind === "usable") return again;
  }
  await removeDatabase(file, files);
  return probe;
}

function stopped(error: unknown): StoreError {
  return new StoreError("stopped", `the graph cannot be rebuilt: ${errorMessage(error)}`, {}, error);
}

function reasonToRebuild(found: Probe, base: number): string {
  if (found.kind === "damaged") return found.how;
  if (found.meta.model !== MODEL) return `the file has schema version ${found.meta.model}`;
  return found.meta.base === base
    ? `the file ends at record ${found.meta.record}`
    : `history up to record ${base} was pruned`;
}

function bytesOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}
