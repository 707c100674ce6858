/** Compares two configurations. Large ones take seconds, so they are compared in a thread while the server keeps answering. */
import type { ReadDocument } from "../../../graph/documents/typed-documents.ts";
import { type Mutex, createMutex } from "../../../graph/mutex.ts";
import type { UnifiedDiff } from "../../../plan/text/unified-diff.ts";
import type { Remote } from "../../../runtime/threads/thread-calls.ts";
import { ThreadEnded, inThread } from "../../../runtime/threads/thread.ts";
import { type CompareThread, REQUEST_ERRORS, toSend } from "./compare-messages.ts";
import { type DiffOptions, contentDiff } from "./content-diff.ts";
import { changesMoreThan, holdMoreThan } from "./differing-nodes.ts";
import { type ChangeSize, changeBetween } from "./version-change.ts";
import type { WholeContent } from "./version-content.ts";

/** The differing nodes of both versions together. Rendering so many takes about as long as starting a thread. */
export const LARGE_CHANGE_NODES = 20_000;

/** All nodes of both sides. Higher than for a change, because `history --patch` asks for one diff after another. */
export const LARGE_DIFF_NODES = 50_000;

// Each queue runs one thread at a time, which can take a gigabyte. With two, no recording waits for requested diffs.
const recordings = createMutex();
const diffs = createMutex();

/** Undefined if the configuration is the same. A change that is too large to compare has no counts. */
export async function compareContents(
  read: ReadDocument,
  before: WholeContent,
  after: WholeContent,
): Promise<Partial<ChangeSize> | undefined> {
  if (!changesMoreThan(LARGE_CHANGE_NODES, before.tree, after.tree)) return changeBetween(before, after);
  try {
    return await inCompareThread(recordings, read, (thread) => thread.compare(toSend(before), toSend(after)));
  } catch (error) {
    if (error instanceof ThreadEnded && error.kind === "memory") return {};
    throw error;
  }
}

export async function diffContents(
  read: ReadDocument,
  before: WholeContent | undefined,
  after: WholeContent,
  options: DiffOptions,
): Promise<UnifiedDiff> {
  const trees = before === undefined ? [after.tree] : [before.tree, after.tree];
  if (!holdMoreThan(LARGE_DIFF_NODES, trees)) return contentDiff(before, after, options);
  return inCompareThread(diffs, read, (thread) => thread.diff(before && toSend(before), toSend(after), options));
}

function inCompareThread<Result>(
  queue: Mutex,
  read: ReadDocument,
  job: (thread: Remote<CompareThread>) => Promise<Result>,
): Promise<Result> {
  const options = { serves: { read }, errors: REQUEST_ERRORS };
  return queue.run(() => inThread("server/inventory/running/compare-thread", job, options));
}
