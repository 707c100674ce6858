/** Keeps a standby's graph equal to the journal that the leader writes. It writes only the local graph. */
import { setTimeout as pause } from "node:timers/promises";
import type { DataPaths } from "../../runtime/paths.ts";
import { digestOf } from "../canonical-json.ts";
import type { FileOperations } from "../disk/files.ts";
import { type DocumentStore, openDocumentStore } from "../documents/document-store.ts";
import { type Journal, openJournal } from "../journal/journal.ts";
import { completeLines, segmentOf } from "../journal/segment.ts";
import { type GraphDatabaseOptions, openGraphDatabase } from "../start/graph-database.ts";
import { StoreError } from "../store-error.ts";
import type { JournalRecord } from "../journal/record.ts";
import { type ChainPosition, openRecord } from "../journal/record-line.ts";

export interface FollowOptions
  extends Omit<GraphDatabaseOptions, "folder" | "journal" | "documents" | "checkpointBytes" | "beforeSetAside"> {
  readonly paths: DataPaths;
  /** It starts over after each. */
  readonly onError: (error: unknown) => void;
  readonly pollMs?: number;
  /** The start of this server's latest attempt to lead that found another leader, by `performance.now()`. */
  readonly declinedAt: () => number;
}

export interface Follower {
  /** The newest record in the graph. */
  position(): number;
  /** When the graph last held the whole journal, by `performance.now()`. */
  caughtUpAt(): number | undefined;
  /** Closes the graph's file. Never rejects. */
  stop(): Promise<void>;
}

interface Progress {
  position: number;
  caughtUpAt?: number;
}

const POLL_MS = 500;
const MAX_RETRY_MS = 60_000;
const DOCUMENT_PATIENCE_MS = 60_000;

export function followJournal(options: FollowOptions): Follower {
  const { pollMs = POLL_MS, onError } = options;
  const stopping = new AbortController();
  const { signal } = stopping;
  const progress: Progress = { position: 0 };

  async function run(): Promise<void> {
    let delay = pollMs;
    do {
      const before = progress.caughtUpAt;
      await followUntilPrune(options, progress, signal).catch((error: unknown) => {
        if (!signal.aborted) onError(error);
      });
      delay = progress.caughtUpAt === before ? Math.min(2 * delay, MAX_RETRY_MS) : pollMs;
    } while (await pause(delay, true, { signal }).catch(() => false));
  }

  const ended = run();
  return {
    position: () => progress.position,
    caughtUpAt: () => progress.caughtUpAt,
    stop() {
      stopping.abort();
      return ended;
    },
  };
}

/** Opening the graph again rebuilds it from the prune's snapshot. */
async function followUntilPrune(options: FollowOptions, progress: Progress, signal: AbortSignal): Promise<void> {
  const { paths, files, pollMs = POLL_MS } = options;
  const view = withoutRepairs(files);
  const journal = await openJournal({ folder: paths.journal, files: view, clock: () => new Date() });
  const { last } = journal;
  const tail = new JournalTail(paths.journal, files, { last, ...(await endOf(journal, files)) });
  const documents = writtenByLeader(await openDocumentStore(paths.documents, view), pollMs, signal);
  let isTailing = false;
  const graph = await openGraphDatabase({
    ...options,
    folder: paths.graph,
    documents,
    checkpointBytes: undefined,
    beforeSetAside: () => confirmStandby(options, signal),
    journal: {
      ...journal,
      // A failed `apply` would rebuild the graph from this journal, which lacks the records of the tail.
      get base() {
        if (isTailing) throw new StoreError("stopped", "a record could not be applied");
        return journal.base;
      },
    },
  });
  isTailing = true;
  progress.position = last.n;
  try {
    do {
      const asked = performance.now();
      for await (const record of tail.read()) {
        if (record.kind === "prune" || signal.aborted) return;
        await graph.apply(record);
        progress.position = record.n;
      }
      progress.caughtUpAt = asked;
    } while (await pause(pollMs, true, { signal }).catch(() => false));
  } finally {
    await graph.close();
  }
}

/**
 * A server that sees an unrecorded loss takes over, and names the lost records from its graph. So a graph that is ahead
 * must stay until a later attempt to lead has been declined. A takeover stops the follower, which ends the wait.
 */
async function confirmStandby({ declinedAt, pollMs = POLL_MS }: FollowOptions, signal: AbortSignal): Promise<void> {
  const asked = performance.now();
  while (declinedAt() < asked) await pause(pollMs, undefined, { signal });
}

/** The offset behind the journal's newest record. Its segment may have grown since the journal was opened. */
async function endOf(journal: Journal, files: FileOperations): Promise<{ first: number; offset: number }> {
  const newest = (await journal.segments()).at(-1);
  if (newest === undefined) return { first: 1, offset: 0 };
  const ends = Array.from(completeLines(await files.read(newest.path)), ({ end }) => end);
  return { first: newest.first, offset: ends[journal.last.n - newest.first] ?? Infinity };
}

/** Opening a journal or a document store removes what a crash left behind. That is the leader's job. */
function withoutRepairs(files: FileOperations): FileOperations {
  const skip = (): Promise<void> => Promise.resolve();
  const write = (): Promise<number> => Promise.reject(new StoreError("not-leader", "a standby server cannot write"));
  const file = { write, truncate: skip, sync: skip, close: skip };
  return { ...files, openForWriting: () => Promise.resolve(file), remove: skip };
}

/** The graph keeps long texts as documents. The leader stores the same ones when it applies the record. */
function writtenByLeader(documents: DocumentStore, pollMs: number, signal: AbortSignal): DocumentStore {
  async function put(content: string | Uint8Array): Promise<string> {
    const digest = digestOf(content);
    const end = performance.now() + DOCUMENT_PATIENCE_MS;
    while (!(await documents.has(digest))) {
      if (performance.now() > end) throw new StoreError("document-missing", `the leader has not stored ${digest}`);
      await pause(pollMs, undefined, { signal });
    }
    return digest;
  }
  return {
    ...documents,
    put,
    async putAll(contents) {
      const digests: string[] = [];
      for (const content of contents) digests.push(await put(content));
      return digests;
    },
  };
}

/** Reads what another process appends to a journal. A line without its newline is left for the next read. */
class JournalTail {
  readonly #folder: string;
  readonly #files: FileOperations;
  #last: ChainPosition;
  /** The first record of the segment that is being read. */
  #first: number;
  #offset: number;

  constructor(folder: string, files: FileOperations, start: { last: ChainPosition; first: number; offset: number }) {
    this.#folder = folder;
    this.#files = files;
    this.#last = start.last;
    this.#first = start.first;
    this.#offset = start.offset;
  }

  /** Rejects if the journal no longer continues from here: after a prune, or after it went back in time. */
  async *read(): AsyncGenerator<JournalRecord> {
    for (;;) {
      const { path, name } = segmentOf(this.#folder, this.#first);
      const start = this.#offset;
      if (((await this.#files.size(path)) ?? 0) < start) throw new Error(`journal segment ${name} was cut or pruned`);
      const bytes =
        (await this.#files.inDatabase?.(path)?.readFrom(start)) ?? (await this.#files.read(path)).subarray(start);
      for (const { text, end } of completeLines(bytes)) {
        const record = openRecord(text, this.#last, name);
        this.#last = record;
        this.#offset = start + end;
        yield record;
      }
      // An empty segment may be given up again, and the old one continued.
      const next = segmentOf(this.#folder, this.#last.n + 1);
      if (next.first === this.#first || ((await this.#files.size(next.path)) ?? 0) === 0) return;
      this.#first = next.first;
      this.#offset = 0;
    }
  }
}
