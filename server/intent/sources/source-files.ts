/** What Tenure remembers of each source, in `sources/` of the data directory. */
import { join } from "node:path";
import { z } from "zod";
import type { Output } from "../../../contract/api/schema.ts";
import { type SourceSnapshot, sourceNote, sourceSnapshot, syncAttempt } from "../../../contract/api/sources/views.ts";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import { replaceFile } from "../../../graph/disk/files.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { conflict } from "../../base/request-error.ts";

const names = z.object({ labels: z.array(z.string()).readonly(), variables: z.array(z.string()).readonly() });
export type MetadataNames = z.infer<typeof names>;

/** Ties an object of the source to a device. */
const binding = z.object({
  id: z.int(),
  /** The name in the source. */
  name: z.string(),
  /** The virtual chassis that the object stands for. */
  chassis: z.int().optional(),
  /** The id in Tenure; absent until the device has been added. */
  device: z.string().optional(),
  /** The labels and variables that the source set, and those that it removed again. */
  owned: names,
  dropped: names,
  /** The source's address that Tenure last acted on. */
  address: z.string().optional(),
  isAdded: z.boolean().optional(),
  rejectedLogin: z.boolean().optional(),
  /** Gone from the source, or not active there. */
  isInactive: z.boolean().optional(),
});
export type Binding = z.infer<typeof binding>;

const stateSchema = z.object({
  format: z.literal("tenure-source/1"),
  url: z.string(),
  bindings: z.array(binding).readonly(),
  counts: sourceSnapshot.shape.counts.optional(),
  notes: z.array(sourceNote).readonly(),
  lastSuccess: z.string().optional(),
  lastAttempt: syncAttempt.optional(),
  /** The latest plan, and the digest of the changes that it is for. */
  plan: z.object({ submission: z.string(), plan: z.string(), changes: z.string() }).optional(),
});
export type SourceState = Output<typeof stateSchema>;

type Store = Pick<GraphStore, "paths" | "claim">;

const STATE_FILE = /^([^.]+)\.json$/u;

export function emptyState(url: string): SourceState {
  return { format: "tenure-source/1", url, bindings: [], notes: [] };
}

export function readState(store: Store, source: string): Promise<SourceState | undefined> {
  return read(store, `${source}.json`, stateSchema);
}

/** Also of the sources that are no longer configured. */
export async function storedSources({ paths, claim }: Store): Promise<readonly string[]> {
  return (await claim.files.list(paths.sources)).flatMap((name) => STATE_FILE.exec(name)?.[1] ?? []).sort();
}

export function writeState(store: Store, source: string, state: SourceState): Promise<void> {
  return write(store, `${source}.json`, state);
}

export function readSnapshot(store: Store, source: string): Promise<SourceSnapshot | undefined> {
  return read(store, `${source}.snapshot.json`, sourceSnapshot);
}

export function writeSnapshot(store: Store, source: string, snapshot: SourceSnapshot): Promise<void> {
  return write(store, `${source}.snapshot.json`, snapshot);
}

async function read<T>({ paths, claim }: Store, name: string, schema: z.ZodType<T>): Promise<T | undefined> {
  const path = join(paths.sources, name);
  const bytes = await readIfThere(claim.files, path);
  try {
    return bytes && schema.parse(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    throw conflict("source-damaged", `${path} is damaged`, "restore it from a backup, or delete it and sync again");
  }
}

async function write({ paths, claim: { files } }: Store, name: string, content: object): Promise<void> {
  const path = join(paths.sources, name);
  await files.makeFolder(paths.sources);
  await replaceFile(files, path, `${path}.tmp`, Buffer.from(`${JSON.stringify(content)}\n`));
  await files.syncFolder(paths.sources);
  await files.syncFolder(paths.folder);
}
