/**
 * Content-addressed documents: whatever is too big for a journal line or a graph property (goals, observations,
 * sections, revision bodies, module sets) is a file named by the SHA-256 of its bytes. A document is never changed, so
 * a digest stands for its content everywhere, and a read proves it.
 */
import { randomUUID } from "node:crypto";
import { dirname, join } from "node:path";
import { LRUCache } from "lru-cache";
import { type Digest, digestOf } from "../canonical-json.ts";
import { type FileOperations, isMissing, replaceFile } from "../disk/files.ts";
import { StoreError, isLostDocument } from "../store-error.ts";
import { plainForm, storedForm } from "./compression.ts";
import { type StoredFile, retainedFiles } from "./retained-files.ts";
import { readEnvelope } from "./envelope.ts";
import { cacheEntries } from "../../runtime/cache-budget.ts";

export interface DocumentStore {
  /** Durable when it returns: content fsynced, then renamed into place, then the folder fsynced. Repeats do no harm. */
  put(content: string | Uint8Array): Promise<Digest>;
  /** The same for many at once, with one fsync a folder; digests in the order of `contents`. */
  putAll(contents: readonly (string | Uint8Array)[]): Promise<readonly Digest[]>;
  /** The bytes. Errors: `document-missing`, and `document-damaged` when they no longer have that digest. */
  get(digest: Digest): Promise<Uint8Array>;
  /** The same as UTF-8 text. */
  getText(digest: Digest): Promise<string>;
  has(digest: Digest): Promise<boolean>;
  /** Everything that is stored, named by digest, in no order. A `prefix` has at least two hexadecimal digits. */
  list(prefix?: string): AsyncGenerator<StoredFile>;
  /** For what nothing names: removes it unless it was put at or after `than` (epoch milliseconds). */
  removeIfOlder(digest: Digest, than: number): Promise<"removed" | "kept">;
}

/** The documents as they are stored: `get` returns the envelope of an encrypted one, and `put` replaces that. */
export interface StoredDocuments extends DocumentStore {
  /** Stores what `get` returns. An envelope never replaces the document itself. */
  putAs(digest: Digest, bytes: Uint8Array): Promise<void>;
  isInClear(digest: Digest): Promise<boolean>;
  /** As a `put` of the stored document, which keeps it from being pruned. False if it is lost or encrypted. */
  keep(digest: Digest): Promise<boolean>;
}

const DIGEST = /^[0-9a-f]{64}$/;
const REMEMBERED_DIGESTS = cacheEntries("durableDigests", 200);
const VERIFIED_FILES = cacheEntries("verifiedFiles", 300);
const START = /^[0-9a-f]{2}$/;

/** Documents below `folder`, spread over 256 folders by the first two digits. */
export async function openDocumentStore(folder: string, files: FileOperations): Promise<StoredDocuments> {
  const temporaryFolder = join(folder, "tmp");
  await files.makeFolder(temporaryFolder);
  for (const left of await files.list(temporaryFolder)) await files.remove(join(temporaryFolder, left));
  const retained = retainedFiles(files);
  /** Documents and folders whose names this process has forced to the disk. */
  const durable = new LRUCache<Digest, true>({ max: REMEMBERED_DIGESTS });
  const durableFolders = new Set<string>();
  /** For a compressed document, the digest of a file that is known to hold it. Hashing a file costs a fraction of unpacking it. */
  const verified = new LRUCache<Digest, Digest>({ max: VERIFIED_FILES });

  function pathOf(digest: Digest): string {
    if (!DIGEST.test(digest)) throw new StoreError("unknown-document", `${digest} is not a document digest`);
    return join(folder, digest.slice(0, 2), digest.slice(2));
  }

  async function readStored(digest: Digest): Promise<Uint8Array> {
    try {
      return await files.read(pathOf(digest));
    } catch (error) {
      if (!isMissing(error)) throw error;
      throw new StoreError("document-missing", `document ${digest} is missing`, { digest });
    }
  }

  function noteVerified(digest: Digest, plain: Uint8Array, stored: Uint8Array): void {
    if (stored !== plain && readEnvelope(digest, plain) === undefined) verified.set(digest, digestOf(stored));
  }

  async function pack(digest: Digest, plain: Uint8Array): Promise<Uint8Array> {
    const stored = await storedForm(plain);
    noteVerified(digest, plain, stored);
    return stored;
  }

  async function unpack(digest: Digest, stored: Uint8Array): Promise<Uint8Array> {
    const plain = await plainForm(stored, digest);
    if (plain === undefined) {
      throw new StoreError("document-damaged", `document ${digest} is corrupt: its digest does not match`, { digest });
    }
    if (!verified.has(digest)) noteVerified(digest, plain, stored);
    return plain;
  }

  async function get(digest: Digest): Promise<Uint8Array> {
    return unpack(digest, await readStored(digest));
  }

  /** The stored bytes, unless the document is missing, damaged or encrypted. */
  async function intactFile(digest: Digest): Promise<Uint8Array | undefined> {
    try {
      const stored = await readStored(digest);
      if (verified.has(digest) && verified.get(digest) === digestOf(stored)) return stored;
      return readEnvelope(digest, await unpack(digest, stored)) === undefined ? stored : undefined;
    } catch (error) {
      if (isLostDocument(error)) return undefined;
      throw error;
    }
  }

  async function isInClear(digest: Digest): Promise<boolean> {
    return (await intactFile(digest)) !== undefined;
  }

  /** Makes an intact document count as just put. Returns the folders that still have to be synced, or else undefined. */
  async function renew(digest: Digest): Promise<readonly string[] | undefined> {
    const path = pathOf(digest);
    const intact = await intactFile(digest);
    if (intact === undefined) return undefined;
    const stored = files.inDatabase?.(path);
    if (stored !== undefined) {
      await stored.replace(intact);
      return [];
    }
    await retained.freshen(path);
    // Whoever put it may have died before the folder was synced.
    return durable.get(digest) === undefined ? [dirname(path)] : [];
  }

  /** Returns the folders that still have to be synced. A damaged document is written again. */
  async function write(digest: Digest, bytes: Uint8Array): Promise<readonly string[]> {
    const path = pathOf(digest);
    const stored = files.inDatabase?.(path);
    if (stored !== undefined) {
      const kept = readEnvelope(digest, bytes) === undefined ? undefined : await intactFile(digest);
      await stored.replace(kept ?? (await pack(digest, bytes)));
      return [];
    }
    const unsynced = (await files.size(path)) === undefined ? undefined : await renew(digest);
    if (unsynced !== undefined) return unsynced;
    const parent = dirname(path);
    durable.delete(digest);
    const isNewFolder = !durableFolders.has(parent) || (await files.size(parent)) === undefined;
    if (isNewFolder) await files.makeFolder(parent);
    durableFolders.add(parent);
    await replaceFile(files, path, join(temporaryFolder, randomUUID()), await pack(digest, bytes));
    return isNewFolder ? [parent, folder] : [parent];
  }

  async function putAll(contents: readonly (string | Uint8Array)[]): Promise<readonly Digest[]> {
    const digests: Digest[] = [];
    const folders = new Set<string>();
    for (const content of contents) {
      const bytes = typeof content === "string" ? Buffer.from(content, "utf8") : content;
      const digest = digestOf(bytes);
      digests.push(digest);
      for (const each of await retained.put(pathOf(digest), () => write(digest, bytes))) folders.add(each);
    }
    for (const touched of folders) await files.syncFolder(touched);
    for (const digest of digests) durable.set(digest, true);
    return digests;
  }

  return {
    async put(content) {
      const [digest] = await putAll([content]);
      if (digest === undefined) throw new Error("putAll answered no digest");
      return digest;
    },
    putAll,
    async putAs(digest, bytes) {
      for (const touched of await retained.put(pathOf(digest), () => write(digest, bytes)))
        await files.syncFolder(touched);
    },
    async keep(digest) {
      const unsynced = await retained.put(pathOf(digest), () => renew(digest));
      if (unsynced === undefined) return false;
      for (const touched of unsynced) await files.syncFolder(touched);
      durable.set(digest, true);
      return true;
    },
    isInClear,
    get,
    async getText(digest) {
      const { buffer, byteOffset, byteLength } = await get(digest);
      return Buffer.from(buffer, byteOffset, byteLength).toString("utf8");
    },
    async has(digest) {
      return (await files.size(pathOf(digest))) !== undefined;
    },
    async *list(prefix = "") {
      const only = prefix.slice(0, 2);
      const isListed = (name: string): boolean => DIGEST.test(name) && name.startsWith(prefix);
      const stored = files.inDatabase?.(join(folder, only));
      if (stored !== undefined) {
        for await (const entry of stored.entries()) {
          const name = only + entry.name.replace("/", "");
          if (isListed(name)) yield { ...entry, name };
        }
        return;
      }
      for (const start of await files.list(folder)) {
        if (!START.test(start) || !start.startsWith(only)) continue;
        for (const rest of await files.list(join(folder, start))) {
          const name = `${start}${rest}`;
          if (!isListed(name)) continue;
          const [bytes, modified] = await Promise.all([files.size(pathOf(name)), files.modified(pathOf(name))]);
          // Undefined: it went while the list was made.
          if (bytes !== undefined && modified !== undefined) yield { name, bytes, modified };
        }
      }
    },
    removeIfOlder: (digest, than) => retained.removeIfOlder(pathOf(digest), than),
  };
}
