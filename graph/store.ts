/**
 * The one door to everything that Tenure keeps: desired state with its history, service links, plans and what was
 * decided about them, documents, locks. A write is on the disk, in the journal, before it is acknowledged; the graph
 * database is the same content in a form that answers questions, and is rebuilt whenever it fails. One process owns a
 * data folder at a time.
 */
import { join } from "node:path";
import { type DataPaths, dataPaths } from "../runtime/paths.ts";
import { type UserDirectory, openUserDirectory } from "./access/user-directory.ts";
import { AuditLog } from "./audit/audit-log.ts";
import type { Claim, PostgresSettings } from "./backend/backend.ts";
import { claimBackend } from "./backend/open-backend.ts";
import { type BackupReport, writeBackup } from "./backup/write-backup.ts";
import { type CheckFinding, type CheckOptions, checkStore } from "./check/check.ts";
import { openDocumentStore } from "./documents/document-store.ts";
import { type EncryptedDocuments, encryptedDocuments } from "./documents/encrypted-documents.ts";
import { type SealedDocuments, openSealedDocuments } from "./documents/sealed-documents.ts";
import type { FileOperations } from "./disk/files.ts";
import { DiskSpace } from "./disk/free-space.ts";
import { type PruneContext, type PruneReport, type PruneRequest, previewPrune, pruneHistory } from "./history/prune.ts";
import { type VerifyReport, verifyStore } from "./history/verify.ts";
import { checkFormat, markFormat } from "./journal/format-marker.ts";
import { type JournalOpening, openJournal, type Journal } from "./journal/journal.ts";
import { type Locks, openLocks } from "./locks/locks.ts";
import { LossLog } from "./losses/loss-log.ts";
import { createMutex } from "./mutex.ts";
import { type PlanHistory, planHistory } from "./plans/plan-history.ts";
import { type PlanView, type StoreReads, createReads } from "./reads.ts";
import type { HangWatch } from "./database/hang-watch.ts";
import { type GraphAvailability, whileOpening } from "./start/graph-availability.ts";
import { type GraphDatabase, type GraphEvent, openGraphDatabase } from "./start/graph-database.ts";
import { type TransactionJournal, openTransactionJournal } from "./transactions/transaction-journal.ts";
import { type CheckBasis, type StoreWrites, createWrites } from "./writes.ts";
import { type OriginFilesLog, openOriginFilesLog } from "./access/origin-files-log.ts";
import { type OriginLog, openOriginLog } from "./access/origin-log.ts";
import { type SupersededLog, openSupersededLog } from "./access/superseded-log.ts";
import { ClockWatch } from "./clock/clock-watch.ts";
import { type UptimeSource, machineUptime } from "./clock/machine-uptime.ts";
import { SkippedChecks } from "./disk/skipped-checks.ts";
import { RunningHistory } from "./running/running-history.ts";
import { checkVersions, neededByVersions } from "./running/check-versions.ts";

export interface StoreOptions extends UptimeSource {
  readonly dataFolder: string;
  readonly clock?: () => Date;
  /** Decides whether a revision body is still valid; without it only bodies with an empty basis are safe to commit. */
  readonly checkBasis?: CheckBasis;
  /** Told of repairs at the start and of rebuilds later. */
  readonly report?: (event: GraphEvent) => void;
  readonly segmentBytes?: number;
  /** Free space that is kept for finishing work, besides room for a second graph. */
  readonly reserveBytes?: number;
  /** The database's write-ahead log is folded into its file beyond this size. */
  readonly checkpointBytes?: number;
  /** The database's cache of its file. */
  readonly bufferPoolBytes?: number | undefined;
  /** Told when the graph's database no longer answers; without it such a call is waited for. */
  readonly hangWatch?: HangWatch;
  readonly files?: FileOperations;
  /** Keeps the logs and documents in PostgreSQL. */
  readonly postgres?: PostgresSettings | undefined;
  /** The caller's claim on this data directory, in place of `files` and `postgres`. The caller releases it. */
  readonly claim?: Claim | undefined;
  /** Return as soon as documents, locks and journals are open. Reads and writes then wait for `graph.opened`. */
  readonly openGraphInBackground?: boolean;
  /** A graph that is ahead of the journal becomes an entry in `losses`, in place of the error `graph-ahead`. */
  readonly recordsLosses?: boolean;
  /** For a caller that only reads: the release that wrote the data can still open it. */
  readonly keepsFormat?: boolean;
  /** The graph's file is opened only after this. */
  readonly graphReleased?: Promise<void> | undefined;
}

export interface GraphStore extends StoreReads, StoreWrites {
  readonly paths: DataPaths;
  /** Whatever must last is written through its `files`. */
  readonly claim: Claim;
  /** What opening the journal found: how many records, and whether a torn tail was cut. */
  readonly opening: JournalOpening;
  readonly graph: GraphAvailability;
  /** Writes may use the reserve, so a caller asks this before it starts new work. */
  readonly space: DiskSpace;
  readonly skippedChecks: SkippedChecks;
  readonly documents: EncryptedDocuments;
  readonly sealedDocuments: SealedDocuments;
  readonly clock: ClockWatch;
  readonly journal: Pick<Journal, "last" | "base">;
  readonly locks: Locks;
  readonly transactions: TransactionJournal;
  readonly losses: LossLog;
  readonly users: UserDirectory;
  readonly originFiles: OriginFilesLog;
  readonly origins: OriginLog;
  readonly superseded: SupersededLog;
  readonly audit: AuditLog;
  readonly running: RunningHistory;
  /** The transitions of a plan after record `after`. It may read journal files, so cache the result. */
  planHistory(view: PlanView, after: number): Promise<PlanHistory>;
  /** Waits until the graph has the writes that have begun. The journal and the audit log have them a moment earlier. */
  settled(): Promise<void>;
  /** Tells a second opener where the API of this owner answers. */
  announce(api: string): Promise<void>;
  /** Invariants that do not hold; none when all is well. */
  check(): Promise<readonly CheckFinding[]>;
  /**
   * Drops old history: whole journal segments older than `before`, for which a snapshot stands from then on, and the
   * documents that nothing names and nobody put for 45 days. Reads and writes go on meanwhile. The same key drops
   * once. Errors: `no-space` where another graph like this one would find no room; `document-missing`, `document-damaged`, `snapshot-differs` before anything was dropped.
   */
  prune(request: PruneRequest): Promise<PruneReport>;
  /** Deletes the running versions of a device that had been replaced before a time, in epoch milliseconds. */
  expireVersions(device: string, before: number): Promise<void>;
  /** What `prune` would drop; changes nothing. */
  previewPrune(before: Date, plansSince?: string, keepRevision?: number): Promise<PruneReport>;
  /**
   * Copies journal, documents and ciphertexts (never the keys of secrets) into an empty folder while writes go on.
   * Errors: `not-empty`, `document-damaged`; `no-space` if it would start in the reserve.
   */
  backup(folder: string): Promise<BackupReport>;
  /** Proves what opening did not: takes the snapshot that stands for dropped records again, and compares the graph. */
  verify(): Promise<VerifyReport>;
  /** Throws the graph file away and builds it from the journal. */
  rebuild(): Promise<void>;
  /** Lets running writes end, then gives the folder back. */
  close(): Promise<void>;
}

/**
 * Opens a data folder, making it where there is none, and repairs what an abrupt end left behind. Errors:
 * `already-open` naming the owner; `journal-broken`, `journal-newer`, `graph-ahead` with the record's number, nothing
 * then being changed.
 */
export async function openStore(options: StoreOptions): Promise<GraphStore> {
  const clock = options.clock ?? (() => new Date());
  const { uptime, bootId } = options.clock === undefined ? machineUptime() : options;
  const report = options.report ?? (() => undefined);
  const paths = dataPaths(options.dataFolder);
  const { hangWatch } = options;
  const claim = options.claim ?? (await claimBackend(options));
  const { files } = claim;
  /** Undone in reverse order, at the end or when a later step fails. */
  const closers: (() => Promise<void>)[] = options.claim === undefined ? [() => claim.release()] : [];
  const closeAll = async () => {
    const failures: unknown[] = [];
    for (const close of closers.splice(0).reverse()) await close().catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw new AggregateError(failures, "the store did not close cleanly");
  };

  try {
    await (options.keepsFormat === true ? checkFormat : markFormat)(paths.journal, files);
    const documents = await openDocumentStore(paths.documents, files);
    const journal = await openJournal({
      folder: paths.journal,
      files,
      clock: (last) => clockWatch.stamp(last),
      ...(options.segmentBytes === undefined ? {} : { segmentBytes: options.segmentBytes }),
    });
    closers.push(() => journal.close());
    const clockWatch: ClockWatch = await ClockWatch.open({
      folder: paths.access,
      files,
      journal,
      clock,
      uptime,
      bootId,
    });
    closers.push(() => clockWatch.close());
    const skippedChecks = await SkippedChecks.open(paths.access, files);
    const confirm = (): Promise<void> => claim.confirm();
    const locks = await openLocks({ folder: paths.locks, files, clock, confirm });
    closers.push(() => locks.close());
    const transactions = await openTransactionJournal({ folder: paths.locks, files, clock, confirm });
    closers.push(() => transactions.close());
    const losses = await LossLog.open(paths, files);
    closers.push(() => losses.close());
    const opening: Promise<GraphDatabase> = Promise.resolve(options.graphReleased).then(() =>
      openGraphDatabase({
        folder: paths.graph,
        journal,
        documents,
        files,
        report,
        checkpointBytes: options.checkpointBytes,
        bufferPoolBytes: options.bufferPoolBytes,
        beforeCheckpoint: async () => {
          if (availability.isAvailable()) await loadFenceFacts(reads, transactions);
        },
        hangWatch,
        onLostRecords: options.recordsLosses === true || losses.unaccepted ? losses.addLostRecords : undefined,
      }),
    );
    const { graph, availability } = whileOpening(opening);
    closers.push(() => graph.close());
    if (options.openGraphInBackground !== true) await availability.opened;
    const reads = createReads(graph, documents, () => clockWatch.history());
    const users = await openUserDirectory(paths.access, files, clockWatch);
    closers.push(() => users.close());
    const originFiles = await openOriginFilesLog(paths.access, files);
    closers.push(() => originFiles.close());
    const origins = await openOriginLog(paths.access, files);
    closers.push(() => origins.close());
    const superseded = await openSupersededLog(paths.access, files);
    closers.push(() => superseded.close());
    const deviceName = async (id: string): Promise<string> => (await reads.device(id))?.name ?? id;
    const running = await RunningHistory.open(paths.running, files, documents);
    const { versions } = running;
    const audit = new AuditLog({
      folder: paths.access,
      files,
      clock,
      journal,
      versions,
      deviceName,
      graph: availability,
    });
    closers.push(() => audit.close());
    closers.push(() => running.close());
    const space = new DiskSpace(paths, options.reserveBytes);
    const { writes, exclusive, writing, rebuild, record } = createWrites({
      journal,
      graph,
      documents,
      reads,
      clock,
      checkBasis: options.checkBasis,
      space,
      opened: availability.opened,
      isUnresolved: (device) => transactions.unresolved(device) !== undefined,
    });
    const settled = (): Promise<void> => exclusive(() => Promise.resolve());
    closers.push(settled);
    const sealedDocuments = openSealedDocuments(paths.sealedDocuments, files);
    /** Whoever reads the whole journal or changes its files takes its turn. */
    const upkeep = createMutex();
    closers.push(() => upkeep.run(() => Promise.resolve()));
    const checking: CheckOptions = { read: graph.read, journal, documents, exclusive };
    const pruning: PruneContext = {
      journal,
      graph: { read: graph.read, rebuild },
      documents,
      sealedDocuments,
      clock: () => clockWatch.history(),
      writing,
      record,
      openTransactions: () => transactions.list(),
      neededByVersions: () => neededByVersions(versions),
      isAnswered: async (key) => (await reads.answerTo("prune", key)) !== undefined,
    };
    return {
      ...reads,
      ...writes,
      paths,
      claim,
      opening: journal.opening,
      graph: availability,
      space,
      skippedChecks,
      documents: encryptedDocuments(documents, sealedDocuments, paths.secretKeys),
      sealedDocuments,
      clock: clockWatch,
      journal,
      locks,
      transactions,
      losses,
      users,
      originFiles,
      origins,
      superseded,
      audit,
      running,
      planHistory: (view, after) => planHistory(journal, view, after),
      settled,
      announce: (api) => claim.announce(api),
      check: () =>
        upkeep.run(async () => [
          ...(await checkStore(checking)),
          ...(await audit.check()),
          ...(await checkVersions(versions, { documents, sealedDocuments })),
        ]),
      expireVersions: (device, before) =>
        upkeep.run(async () => {
          await audit.catchUp();
          await versions.expire(device, before);
        }),
      prune: (request) =>
        upkeep.run(async () => {
          space.requireToFinish("a prune", await files.size(join(paths.graph, "graph.lbug")));
          await audit.catchUp();
          const pruned = await pruneHistory(pruning, request);
          const oldest = pruned.prunedAt && (await reads.revision(pruned.prunedAt.revision));
          if (oldest !== undefined) await clockWatch.trim(oldest, await versions.earliestTime());
          return pruned;
        }),
      previewPrune: (...limits) => upkeep.run(() => previewPrune(pruning, ...limits)),
      backup: (folder) =>
        upkeep.run(async () => {
          const shortage = space.shortage();
          if (shortage !== undefined && space.isSharedWith(folder)) throw shortage;
          await running.flush();
          return writeBackup(
            {
              journal,
              documents,
              sealedDocuments,
              files,
              clock,
              exclusive,
              source: paths,
              currentRevision: () => reads.currentRevision(),
            },
            folder,
          );
        }),
      verify: () => upkeep.run(() => verifyStore(checking)),
      rebuild: () => upkeep.run(() => rebuild("asked for")),
      close: closeAll,
    };
  } catch (error) {
    await closeAll();
    throw error;
  }
}

/** The catalog keeps services and calendars until the next write, so the fence needs no database during a checkpoint. */
async function loadFenceFacts(reads: StoreReads, transactions: TransactionJournal): Promise<void> {
  if (transactions.list().every(({ decision }) => decision !== undefined)) return;
  await reads.services();
  await reads.definitions();
}
