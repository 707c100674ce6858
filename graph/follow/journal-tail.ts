import type { FileOperations } from "../disk/files.ts";
import type { JournalRecord } from "../journal/record.ts";
import { type ChainPosition, openRecord } from "../journal/record-line.ts";
import { completeLines, segmentOf } from "../journal/segment.ts";

/** Reads what another process appends to a journal. A line without its newline is left for the next read. */
export class JournalTail {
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
