/** The versions of running configurations. They are evidence: neither the journal nor the graph knows of them. */
import { countBefore } from "../../model/binary-search.ts";
import { getOrCreate } from "../../model/grouped.ts";
import { digestOf } from "../canonical-json.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { type Mutex, createMutex } from "../mutex.ts";
import { StoreError, isLostDocument } from "../store-error.ts";
import {
  type Entry,
  type Head,
  type RunningFiles,
  type Segment,
  type StoredConfiguration,
  type StoredVersion,
  type VersionIndex,
  deviceOfHead,
  headName,
  lastVersion,
  segmentName,
  segmentOf,
} from "./segment.ts";
import { type Delta, applyDelta, deltaOf } from "./text-delta.ts";

export type NewVersion = Omit<StoredVersion, "version" | "sequence">;

/** What is in memory of a device. An error stands for a damaged head. */
type Known = { readonly index: VersionIndex; readonly latest: StoredVersion } | { readonly error: unknown };

/** A larger delta saves little, and would slow down every read of its segment. */
const MAX_DELTA = { share: 1 / 4, characters: 64 * 1024 } as const;

export class VersionStore {
  readonly #files: RunningFiles;
  readonly #documents: DocumentStore;
  readonly #writers = new Map<string, Mutex>();
  /** The sequence numbers of versions that are being written. */
  readonly #writing = new Set<number>();
  #known: Promise<Map<string, Known>> | undefined;
  #lastSequence = 0;

  constructor(files: RunningFiles, documents: DocumentStore) {
    this.#files = files;
    this.#documents = documents;
  }

  /** The ids of the devices that have versions. */
  async devices(): Promise<readonly string[]> {
    return [...(await this.#all()).keys()];
  }

  async index(device: string): Promise<VersionIndex | undefined> {
    return (await this.#of(device))?.index;
  }

  async latest(device: string): Promise<StoredVersion | undefined> {
    return (await this.#of(device))?.latest;
  }

  /** The earliest time of any version, in epoch milliseconds. Infinity if there is none. */
  async earliestTime(): Promise<number> {
    let earliest = Infinity;
    for (const known of (await this.#all()).values())
      for (const time of "index" in known ? known.index.times : []) earliest = Math.min(earliest, time);
    return earliest;
  }

  /** Those that are kept of the versions `from` to `to`, oldest first. */
  async versions(device: string, from: number, to: number): Promise<readonly StoredVersion[]> {
    return (await this.entries(device, from, to)).map(withoutDelta);
  }

  /** As `versions`, with their deltas. */
  entries(device: string, from = 1, to = Infinity): Promise<readonly Entry[]> {
    return this.#inTurn(device, async () => {
      const index = await this.index(device);
      if (index === undefined) return [];
      const first = Math.max(from, index.first);
      const last = Math.min(to, lastVersion(index));
      const entries: Entry[] = [];
      for (let segment = segmentOf(first); first <= last && segment <= segmentOf(last); segment += 1)
        entries.push(...(await this.#segment(device, index, segment)).entries);
      return entries.filter(({ version }) => version >= first && version <= last);
    });
  }

  /** The text of the content document. Errors: `document-missing`, `document-damaged`. */
  content({ device, version, content }: StoredConfiguration): Promise<string> {
    if (version === undefined) return this.#documents.getText(content);
    return this.#inTurn(device, async () => {
      const index = await this.index(device);
      const { entries = [] } = (index && (await this.#segment(device, index, segmentOf(version)))) ?? {};
      // It may have been restated since the caller found it.
      const isKept = entries.some((each) => each.version === version && each.content === content);
      return isKept ? this.#contentIn(entries, version) : this.#documents.getText(content);
    });
  }

  /** The versions of all devices that follow a sequence number, in order. None is ever added before the last of them. */
  async after(sequence: number, limit: number): Promise<readonly StoredVersion[]> {
    const all = await this.#all();
    const end = Math.min(...this.#writing, this.#lastSequence + 1);
    const places: { readonly device: string; readonly version: number; readonly sequence: number }[] = [];
    for (const [device, known] of sequence < this.#lastSequence ? all : []) {
      if ("error" in known) continue;
      const { first, sequences } = known.index;
      const start = countBefore(sequences, (each) => each <= sequence);
      for (const [at, each] of sequences.slice(start, start + limit).entries())
        if (each < end) places.push({ device, version: first + start + at, sequence: each });
    }
    const ranges = new Map<string, readonly [number, number]>();
    for (const { device, version } of places.sort(bySequence).slice(0, limit))
      ranges.set(device, [ranges.get(device)?.[0] ?? version, version]);
    const versions: StoredVersion[] = [];
    for (const [device, [from, to]] of ranges) versions.push(...(await this.versions(device, from, to)));
    return versions.sort(bySequence);
  }

  /** Durable when it returns. The content must be stored as a document. */
  append(added: NewVersion): Promise<StoredVersion> {
    const { device } = added;
    return this.#inTurn(device, async () => {
      const before = await this.index(device);
      const { index, entries } = before === undefined ? EMPTY_HEAD : await this.#files.read<Head>(headName(device));
      const version = lastVersion(index) + 1;
      const isFull = entries.length > 0 && segmentOf(version) > segmentOf(version - 1);
      if (isFull) await this.#files.write(segmentName(device, segmentOf(version - 1)), { entries });
      const earlier = isFull ? [] : entries;
      const delta = await this.#deltaFrom(earlier, added.content);
      // With the clock in it, a number is not used again after a backup is restored.
      const sequence = Math.max(this.#lastSequence + 1, Date.parse(added.time));
      const stored = { ...added, version, sequence };
      this.#lastSequence = sequence;
      this.#writing.add(sequence);
      await this.#writeHead(device, {
        index: { ...index, sequences: [...index.sequences, sequence], times: [...index.times, Date.parse(added.time)] },
        entries: [...earlier, { ...stored, delta }],
      }).finally(() => this.#writing.delete(sequence));
      return stored;
    });
  }

  /** Stores the latest version as other modules give it. The configuration must be the same. */
  restate(same: StoredConfiguration): Promise<void> {
    const { device, moduleSet, keyId, content, scopeReport, deactivated, unmanaged } = same;
    return this.#inTurn(device, async () => {
      const { index, entries } = await this.#files.read<Head>(headName(device));
      const earlier = entries.slice(0, -1);
      const delta = await this.#deltaFrom(earlier, content);
      const form = { moduleSet, keyId, content, scopeReport, deactivated, unmanaged, delta };
      await this.#writeHead(device, {
        index,
        entries: [...earlier, ...entries.slice(-1).map((last) => ({ ...last, ...form }))],
      });
    });
  }

  /** Deletes the versions that had been replaced before a time, in epoch milliseconds. */
  expire(device: string, before: number): Promise<void> {
    return this.#inTurn(device, async () => {
      const old = await this.index(device);
      const count = old === undefined ? 0 : countOlder(old, before) - 1;
      if (old === undefined || count <= 0) return;
      const index = { first: old.first + count, sequences: old.sequences.slice(count), times: old.times.slice(count) };
      const oldest = segmentOf(index.first);
      const all = await this.#withWhole(index.first, await this.#segment(device, old, oldest));
      const entries = all.filter(({ version }) => version >= index.first);
      if (oldest === segmentOf(lastVersion(index))) await this.#writeHead(device, { index, entries });
      else {
        // After each write, the head lists only versions that are there, and the first of them needs no earlier one.
        await this.#files.write(segmentName(device, oldest), { entries: all });
        await this.#writeHead(device, { ...(await this.#files.read<Head>(headName(device))), index });
        await this.#files.write(segmentName(device, oldest), { entries });
      }
      for (let segment = segmentOf(old.first); segment < oldest; segment += 1)
        await this.#files.remove(segmentName(device, segment));
    });
  }

  /** The entries, with the content of one version as a document in place of its delta. */
  async #withWhole(version: number, { entries }: Segment): Promise<readonly Entry[]> {
    await this.#documents.put(await this.#contentIn(entries, version));
    return entries.map((each) => (each.version === version ? withoutDelta(each) : each));
  }

  /** Undefined if the whole text is better kept. */
  async #deltaFrom(entries: readonly Entry[], content: string): Promise<Delta | undefined> {
    const last = entries.at(-1);
    if (last === undefined) return undefined;
    const text = await this.#documents.getText(content);
    try {
      const delta = deltaOf(await this.#contentIn(entries, last.version), text);
      const isSmall = JSON.stringify(delta).length <= Math.min(MAX_DELTA.share * text.length, MAX_DELTA.characters);
      return isSmall ? delta : undefined;
    } catch (error) {
      if (isLostDocument(error)) return undefined;
      throw error;
    }
  }

  async #contentIn(entries: readonly Entry[], version: number): Promise<string> {
    const upTo = entries.filter((each) => each.version <= version);
    const [whole, ...changes] = upTo.slice(upTo.map(({ delta }) => delta).lastIndexOf(undefined));
    const wanted = upTo.at(-1);
    if (whole === undefined || wanted?.version !== version)
      throw new StoreError("document-missing", `version ${String(version)} is no longer kept`);
    let text = await this.#documents.getText(whole.content);
    for (const { delta = [] } of changes) text = applyDelta(text, delta);
    if (changes.length === 0 || digestOf(text) === wanted.content) return text;
    throw new StoreError("document-damaged", `version ${String(version)} of ${wanted.name} is corrupt`);
  }

  #segment(device: string, index: VersionIndex, segment: number): Promise<Segment> {
    const isHead = segment === segmentOf(lastVersion(index));
    return this.#files.read(isHead ? headName(device) : segmentName(device, segment));
  }

  async #writeHead(device: string, head: Head): Promise<void> {
    await this.#files.write(headName(device), head);
    (await this.#all()).set(device, knownOf(head));
  }

  #inTurn<T>(device: string, work: () => Promise<T>): Promise<T> {
    return getOrCreate(this.#writers, device, createMutex).run(work);
  }

  async #of(device: string): Promise<Exclude<Known, { readonly error: unknown }> | undefined> {
    const known = (await this.#all()).get(device);
    if (known !== undefined && "error" in known) throw known.error;
    return known;
  }

  #all(): Promise<Map<string, Known>> {
    return (this.#known ??= this.#load().catch((error: unknown) => {
      this.#known = undefined;
      throw error;
    }));
  }

  async #load(): Promise<Map<string, Known>> {
    const all = new Map<string, Known>();
    for (const name of await this.#files.list()) {
      if (name.startsWith("tmp-")) await this.#files.remove(name);
      const device = deviceOfHead(name);
      if (device === undefined) continue;
      const known = await this.#files.read<Head>(name).then(knownOf, (error: unknown): Known => {
        if (isLostDocument(error)) return { error };
        throw error;
      });
      all.set(device, known);
      if ("latest" in known) this.#lastSequence = Math.max(this.#lastSequence, known.latest.sequence);
    }
    return all;
  }
}

const EMPTY_HEAD: Head = { index: { first: 1, sequences: [], times: [] }, entries: [] };

/** The number of versions up to the last one that was read before a time. The clock may have been set back. */
function countOlder({ times }: VersionIndex, time: number): number {
  return times.map((each) => each < time).lastIndexOf(true) + 1;
}

function knownOf({ index, entries }: Head): Known {
  const latest = entries.at(-1);
  if (latest === undefined) throw new RangeError("a head without versions");
  return { index, latest: withoutDelta(latest) };
}

function withoutDelta({ delta: _delta, ...version }: Entry): StoredVersion {
  return version;
}

function bySequence(a: { readonly sequence: number }, b: { readonly sequence: number }): number {
  return a.sequence - b.sequence;
}
