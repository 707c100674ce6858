/** The reads with which each finished round has compared. They form a chain of documents, so the position stays small. */
import { canonicalText, readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { Progress, RoundReads } from "./progress.ts";

const FORMAT = "tenure-round-reads/1";

interface ReadsDocument extends RoundReads {
  readonly format: typeof FORMAT;
  /** The digest of that of an earlier round. */
  readonly previous?: string | undefined;
}

/** Adds those of the present round. Returns the new `finishedReads`. */
export async function storeFinishedReads({ documents }: GraphStore, progress: Progress): Promise<string | undefined> {
  const { round, baseline, drained, earlierDrained, finishedReads: previous } = progress;
  if (baseline === undefined) return previous;
  const document: ReadsDocument = { format: FORMAT, round, baseline, drained, earlierDrained, previous };
  return documents.put(canonicalText(document));
}

export async function loadFinishedReads({ documents }: GraphStore, progress: Progress): Promise<readonly RoundReads[]> {
  const all: RoundReads[] = [];
  let digest = progress.finishedReads;
  while (digest !== undefined) {
    const document: ReadsDocument = await readFormat((each) => documents.getText(each), digest, FORMAT);
    all.push(document);
    digest = document.previous;
  }
  return all;
}
