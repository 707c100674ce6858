/**
 * The audit log holds API requests and a copy of the journal's decisions and of the running versions, and is never pruned.
 * It catches up with both before each use, so a crash loses none of them and their writes never wait for it.
 */
import type { AuditEntry, AuditEvent } from "../../contract/api/identity/views.ts";
import type { CheckFinding } from "../check/finding.ts";
import type { FileOperations } from "../disk/files.ts";
import type { Journal } from "../journal/journal.ts";
import { createMutex } from "../mutex.ts";
import type { GraphAvailability } from "../start/graph-availability.ts";
import { isLostDocument, isStoreError } from "../store-error.ts";
import { AuditSegments, SEGMENT_ENTRIES, segmentOf } from "./audit-segments.ts";
import { DRIFT, IN_SYNC, journalEvent, syncResult, unplannedDevice, versionEntry } from "./journal-events.ts";
import { type AuditFilter, SegmentSummary, matchesFilter } from "./segment-summary.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { VersionStore } from "../running/version-store.ts";
import { versionView } from "../running/version-view.ts";

interface AuditSources {
  readonly folder: string;
  readonly files: FileOperations;
  readonly clock: () => Date;
  readonly journal: Journal;
  readonly versions?: Pick<VersionStore, "after">;
  readonly deviceName: (id: string) => Promise<string>;
  /** The source of device names. */
  readonly graph?: GraphAvailability;
}

export class AuditLog {
  readonly #sources: AuditSources;
  readonly #segments: AuditSegments;
  readonly #mutex = createMutex();
  /** Ids of the devices whose latest entry reports drift. */
  readonly #drifted = new Set<string>();
  /** By their run, the requests without a result. */
  readonly #unfinished = new Map<string, AuditEntry>();
  /** By the index of the file. */
  readonly #summaries = new Map<number, SegmentSummary>();
  /** The last journal record that was considered. */
  #position = 0;
  /** The sequence number of the last running version that has an entry. */
  #lastVersion = 0;
  #isLoaded = false;

  constructor(sources: AuditSources) {
    this.#sources = sources;
    this.#segments = new AuditSegments(sources.folder, sources.files);
  }

  /** Returns the id of the newest entry. */
  async catchUp(): Promise<number> {
    await this.#sources.graph?.opened;
    await this.#write([], "copy");
    return this.#segments.lastId;
  }

  /** Durable when it returns. It does not wait for the graph: the journal's entries then follow later. */
  record(event: AuditEvent): Promise<void> {
    return this.#write([event], this.#sources.graph?.isAvailable() === false ? "skip" : "copy");
  }

  /** Some of the entries that follow `id`, oldest first; none at the end of the log. */
  async after(id: number): Promise<readonly AuditEntry[]> {
    await this.catchUp();
    return (await this.#segments.around(id + 1)).filter((entry) => entry.id > id);
  }

  /** The `started` requests that have no result yet. Empty until the log is first used. */
  unfinished(): readonly AuditEntry[] {
    return [...this.#unfinished.values()];
  }

  /** The matching entries that precede `id`, newest first. The result of a request replaces its start. */
  async *before(id = Infinity, filter: AuditFilter = {}): AsyncGenerator<AuditEntry> {
    for (let last = Math.min(id - 1, await this.catchUp()); last > 0; last = segmentOf(last) * SEGMENT_ENTRIES) {
      if (this.#summaries.get(segmentOf(last))?.mayMatch(filter) === false) continue;
      const entries = await this.#segments.around(last);
      const current = entries.filter(({ result, run = "" }) => result !== "started" || this.#unfinished.has(run));
      yield* current.filter((entry) => entry.id <= last && matchesFilter(entry, filter)).reverse();
    }
  }

  async check(): Promise<readonly CheckFinding[]> {
    try {
      await new AuditSegments(this.#sources.folder, this.#sources.files).load(() => undefined);
      return [];
    } catch (error) {
      if (isStoreError(error, "journal-broken")) return [{ code: "audit-damaged", place: error.message }];
      throw error;
    }
  }

  close(): Promise<void> {
    return this.#mutex.run(() => this.#segments.close());
  }

  #write(events: readonly AuditEvent[], journalEntries: "copy" | "skip"): Promise<void> {
    return this.#mutex.run(async () => {
      if (!this.#isLoaded) await this.#segments.load(this.#track);
      this.#isLoaded = true;
      // The journal may have lost records, whose numbers it uses again.
      this.#position = Math.min(this.#position, this.#sources.journal.last.n);
      const end = journalEntries === "copy" ? this.#sources.journal.last.n : this.#position;
      const time = this.#sources.clock().toISOString();
      const copied = end > this.#position ? await this.#newJournalEntries() : [];
      const changes = await this.#newVersionEntries();
      await this.#segments.append([...copied, ...changes, ...events.map((event) => ({ time, ...event }))], this.#track);
      this.#position = Math.max(this.#position, end);
    });
  }

  readonly #track = (entry: AuditEntry): void => {
    const { id, time, record, device, action, run, result } = entry;
    getOrCreate(this.#summaries, segmentOf(id), () => new SegmentSummary(time)).add(entry);
    this.#position = record ?? this.#position;
    if (entry.version !== undefined) this.#lastVersion = Number(entry.version.cursor);
    if (run !== undefined && result === "started") this.#unfinished.set(run, entry);
    else if (run !== undefined) this.#unfinished.delete(run);
    if (device === undefined) return;
    if (action === DRIFT) this.#drifted.add(device);
    else this.#drifted.delete(device);
  };

  /** A damaged file of versions, which `admin check` reports, must not stop the audit log. */
  async #newVersionEntries(): Promise<readonly Omit<AuditEntry, "id">[]> {
    const versions = await this.#sources.versions?.after(this.#lastVersion, Infinity).catch((error: unknown) => {
      if (isLostDocument(error)) return [];
      throw error;
    });
    return (versions ?? []).map(versionView).map(versionEntry);
  }

  async #newJournalEntries(): Promise<readonly Omit<AuditEntry, "id">[]> {
    const { journal, deviceName } = this.#sources;
    const entries: Omit<AuditEntry, "id">[] = [];
    const changed = new Map<string, boolean>();
    for await (const record of journal.recent(this.#position + 1) ?? journal.read(this.#position + 1)) {
      const origin = { time: record.time, record: record.n };
      const event = journalEvent(record);
      const written = unplannedDevice(record);
      if (event !== undefined)
        entries.push({ ...origin, ...event, ...(written === undefined ? {} : { subject: await deviceName(written) }) });
      const sync = syncResult(record);
      if (sync === undefined) continue;
      const { device, hasDrift } = sync;
      if (hasDrift === (changed.get(device) ?? this.#drifted.has(device))) continue;
      changed.set(device, hasDrift);
      entries.push({
        ...origin,
        action: hasDrift ? DRIFT : IN_SYNC,
        result: "ok",
        device,
        subject: await deviceName(device),
      });
    }
    return entries;
  }
}
