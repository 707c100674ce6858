import type { GraphStore } from "../../../graph/store.ts";

/** A revision that moved a device from one dialect to another, and changed no line. */
export interface DialectRevision {
  readonly revision: number;
  /** The revision that had written the device before. */
  readonly translates: number;
  /** Module sets. */
  readonly from: string;
  readonly to: string;
}

/** Newest first, without those that were pruned. */
export async function dialectRevisions(store: GraphStore, device: string): Promise<readonly DialectRevision[]> {
  const versions = await store.moduleSets(device);
  const found: DialectRevision[] = [];
  for (const [at, { from: revision, moduleSet: to }] of versions.entries()) {
    const from = versions[at + 1]?.moduleSet;
    if (from === undefined) break;
    const cause = (await store.revision(revision))?.cause;
    if (cause?.kind === "record" && cause.translates !== undefined)
      found.push({ revision, translates: cause.translates, from, to });
  }
  return found;
}
