/**
 * The journal is the durable truth; the graph is built from it. Records are appended in order, each on the disk
 * before it is acknowledged, each bound to its predecessor by digest, so that a reader can prove that nothing was lost,
 * changed or slipped in. What was never acknowledged - a line without its newline - is cut off at the next start. Old
 * records can be dropped, whole segments at a time, once a snapshot stands for them and a prune record says so.
 */
import { type AppendLog, openAppendLog } from "../disk/append-log.ts";
import type { Digest } from "../canonical-json.ts";
import type { FileOperations } from "../disk/files.ts";
import { StoreError } from "../store-error.ts";
import { type JournalBase, type SegmentsProof, proveSegments } from "./prove-segments.ts";
import type { JournalEntry, JournalRecord } from "./record.ts";
import { type ChainPosition, openRecord, sealRecord } from "./record-line.ts";
import { type SearchTexts, recordsWith } from "./search-segment.ts";
import { type ChainedSegment, completeLines, listSegments, segmentOf } from "./segment.ts";
import { breathe, isTurnOver } from "../../runtime/in-turns.ts";

export interface JournalOptions {
  readonly folder: string;
  readonly files: FileOperations;
  /** The time for the next records, up to number `last`. */
  readonly clock: (last: number) => Date | Promise<Date>;
  /** A segment that has reached this size is followed by a new one. */
  readonly segmentBytes?: number;
}

/** What opening found and did. */
export interface JournalOpening {
  /** Number of the newest record. */
  readonly records: number;
  /** A tail that was written but never acknowledged, cut off. */
  readonly torn: { readonly segment: string; readonly bytes: number } | undefined;
}

/** A run of records that lies in one file. */
export interface SegmentSpan {
  readonly path: string;
  readonly name: string;
  readonly first: number;
  /** Its newest record. */
  readonly last: ChainPosition;
  readonly bytes: number;
}

export interface Journal {
  readonly opening: JournalOpening;
  /** Number, digest and time of the newest record. */
  readonly last: ChainPosition;
  /** What stands for the records that were dropped; undefined while record 1 is there. */
  readonly base: JournalBase | undefined;
  /** Durable when it returns. Calls must not overlap. After a failure nothing was added, or the journal has stopped. */
  append(entry: JournalEntry): Promise<JournalRecord>;
  /** The same for several entries with one fsync. A crash may keep the first ones. A snapshot must come first. */
  appendAll(entries: readonly JournalEntry[]): Promise<readonly JournalRecord[]>;
  /**
   * Records from number `from` on (from the oldest one that was not dropped), up to the newest at the time of the call,
   * proved while they are read.
   */
  read(from: number): AsyncGenerator<JournalRecord>;
  /** The same from memory; undefined unless record `from` was appended recently. */
  recent(from: number): readonly JournalRecord[] | undefined;
  /**
   * The records from `first` to `last` whose line contains all the texts, without those that were dropped. Far cheaper
   * than `read`: it proves only these lines. It may overlap with `removeDropped`.
   */
  search(texts: SearchTexts, first: number, last: number): Promise<readonly JournalRecord[]>;
  /** Digest of record `n`, or undefined when there is none, or no longer. */
  digestOf(n: number): Promise<Digest | undefined>;
  /** The segments that hold records, oldest first. */
  segments(): Promise<readonly SegmentSpan[]>;
  /** The last record of each of them, from memory. */
  segmentEnds(): readonly ChainPosition[];
  /** The next record starts a new segment, so that the present ones no longer grow. Must not overlap with appending. */
  endSegment(): void;
  /** Removes the segments that the newest prune record has dropped. Repeats do nothing. Must not overlap with reading. */
  removeDropped(): Promise<void>;
  close(): Promise<void>;
}

const RECENT_RECORDS = 2000;

const DEFAULT_SEGMENT_BYTES = 16 * 1024 * 1024;

/**
 * Proves the whole journal, cuts a torn tail, finishes a prune that was cut short, and opens it for appending. Needs:
 * the caller owns the data folder. Errors: `journal-broken` and `journal-newer` with the record's number; the files are
 * then left as they are.
 */
export async function openJournal(options: JournalOptions): Promise<Journal> {
  const { folder, files, clock } = options;
  const segmentBytes = options.segmentBytes ?? DEFAULT_SEGMENT_BYTES;
  await files.makeFolder(folder);
  const proof: SegmentsProof = await proveSegments(await listSegments(folder, files), files);
  const segments: ChainedSegment[] = [...proof.segments];

  const recent: JournalRecord[] = [];
  /** No segment goes on after this record. */
  let segmentEnd = 0;
  let { last, base, snapshot } = proof;
  const newest = segments.at(-1) ?? { segment: segmentOf(folder, last.n + 1), after: last };
  if (segments.length === 0) segments.push(newest);
  await removeFiles([...proof.dropped, ...proof.hollow].map((segment) => segment.path));
  let log: AppendLog = await openAppendLog({ path: newest.segment.path, size: proof.size, files });
  await files.syncFolder(folder);

  async function removeFiles(paths: readonly string[]): Promise<void> {
    // Oldest first: what is left after an abrupt end is the newer part.
    for (const path of paths) await files.remove(path);
    if (paths.length > 0) await files.syncFolder(folder);
  }

  /** A database can lose acknowledged records. Reopening the log fails then, where a new segment would leave a gap. */
  async function proveEnd(): Promise<void> {
    const { path } = (segments.at(-1) ?? newest).segment;
    if (files.inDatabase?.(path) !== undefined) await (await openAppendLog({ path, size: log.size, files })).close();
  }

  async function rollOver(): Promise<void> {
    await proveEnd();
    const next = segmentOf(folder, last.n + 1);
    let nextLog: AppendLog | undefined;
    try {
      nextLog = await openAppendLog({ path: next.path, size: 0, files });
      await files.syncFolder(folder);
    } catch (error) {
      await nextLog?.close().catch(() => undefined);
      // Where it stays all the same it is empty, and the next start takes it away.
      await files.remove(next.path).catch(() => undefined);
      throw error;
    }
    const full = log;
    log = nextLog;
    segments.push({ segment: next, after: last });
    // Everything in it is on the disk already, whatever closing says.
    await full.close().catch(() => undefined);
  }

  /** So that what is older than a day can go, a segment holds one day; so that all of it can go, a snapshot starts one. */
  function needsNewSegment(record: JournalRecord, bytes: number): boolean {
    if (log.size === 0) return false;
    if (last.n === segmentEnd) return true;
    // The last record of a segment must have its latest time.
    if (record.time < last.time) return true;
    return log.size + bytes > segmentBytes || dayOf(record.time) !== dayOf(last.time) || record.kind === "snapshot";
  }

  async function appendAll(entries: readonly JournalEntry[]): Promise<readonly JournalRecord[]> {
    const now = await clock(last.n + entries.length);
    const records: JournalRecord[] = [];
    const lines = entries.map((entry) => {
      const { record, line } = sealRecord(entry, records.at(-1) ?? last, now);
      records.push(record);
      return line;
    });
    const bytes = Buffer.concat(lines);
    if (records[0] !== undefined && needsNewSegment(records[0], bytes.byteLength)) await rollOver();
    await log.append(bytes);
    records.forEach(noteAppended);
    return records;
  }

  function noteAppended(record: JournalRecord): void {
    last = { n: record.n, digest: record.digest, time: record.time };
    if (recent.push(record) > RECENT_RECORDS) recent.shift();
    if (record.kind === "snapshot") snapshot = record;
    if (record.kind !== "prune") return;
    if (snapshot?.n !== record.body.snapshot) throw new StoreError("stopped", "a prune record without its snapshot");
    base = { prune: record, snapshot };
  }

  async function* read(from: number): AsyncGenerator<JournalRecord> {
    const until = last.n;
    const later = segments.findIndex(({ segment }) => segment.first > from);
    const start = later < 0 ? segments.length - 1 : Math.max(0, later - 1);
    for (const { segment, after } of segments.slice(start)) {
      let position = after;
      for (const { text } of completeLines(await files.read(segment.path))) {
        const record = openRecord(text, position, segment.name);
        position = record;
        if (isTurnOver()) await breathe();
        if (record.n > until) return;
        if (record.n >= from) yield record;
      }
    }
  }

  async function search(texts: SearchTexts, first: number, until: number): Promise<readonly JournalRecord[]> {
    const isDropped = (n: number): boolean => n <= (base?.prune.body.last ?? 0);
    const covering = segments.filter(
      ({ segment }, index) => segment.first <= until && (segments[index + 1]?.segment.first ?? Infinity) > first,
    );
    const found: JournalRecord[] = [];
    for (const { segment } of covering) {
      const bytes = await files.read(segment.path).catch((error: unknown) => {
        if (isDropped(segment.first)) return new Uint8Array();
        throw error;
      });
      found.push(...recordsWith(texts, bytes, segment));
    }
    return found.filter(({ n }) => n >= first && n <= until && !isDropped(n));
  }

  return {
    opening: { records: last.n, torn: proof.torn },
    get last() {
      return last;
    },
    get base() {
      return base;
    },
    async append(entry) {
      const [record] = await appendAll([entry]);
      if (record === undefined) throw new RangeError("an entry gave no record");
      return record;
    },
    appendAll,
    read,
    search,
    recent: (from) => ((recent[0]?.n ?? Infinity) <= from ? recent.filter(({ n }) => n >= from) : undefined),
    async digestOf(n) {
      if (n === last.n) return last.digest;
      if (base !== undefined && n <= base.prune.body.last) {
        return n === base.prune.body.last ? base.prune.body.digest : undefined;
      }
      for await (const record of read(n)) return record.digest;
      return undefined;
    },
    async segments() {
      const spans: SegmentSpan[] = [];
      for (const [index, { segment, after }] of segments.entries()) {
        const end = segments[index + 1]?.after ?? last;
        if (end.n === after.n) continue;
        const bytes = segments[index + 1] === undefined ? log.size : ((await files.size(segment.path)) ?? 0);
        spans.push({ path: segment.path, name: segment.name, first: segment.first, last: end, bytes });
      }
      return spans;
    },
    segmentEnds: () =>
      segments.flatMap(({ after }, index) => {
        const end = segments[index + 1]?.after ?? last;
        return end.n === after.n ? [] : [end];
      }),
    endSegment() {
      segmentEnd = last.n;
    },
    async removeDropped() {
      const until = base?.prune.body.last ?? 0;
      const dropped = segments.filter(({ segment }) => segment.first <= until);
      await removeFiles(dropped.map(({ segment }) => segment.path));
      segments.splice(0, dropped.length);
    },
    close: () => log.close(),
  };
}

function dayOf(time: string): string {
  return time.slice(0, "2030-01-31".length);
}
