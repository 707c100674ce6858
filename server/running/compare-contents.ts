/** Compares two versions. A large change takes seconds, so it is compared in a thread while the server keeps answering. */
import { contentText } from "../../graph/documents/content-trees.ts";
import type { ReadDocument } from "../../graph/documents/typed-documents.ts";
import { createMutex } from "../../graph/mutex.ts";
import { ThreadEnded, inThread } from "../../runtime/threads/thread.ts";
import { type ChangeSize, changeBetween, changesMoreThan } from "./version-change.ts";
import { type WholeContent, shownContent } from "./version-content.ts";

/** The trees are content documents, because a schema cannot be sent to a thread. */
export interface SentContent extends Omit<WholeContent, "tree" | "deactivated"> {
  readonly tree: string;
  readonly deactivated: string | undefined;
}

export interface CompareThread {
  compare(before: SentContent, after: SentContent): Promise<ChangeSize | undefined>;
}

/** The nodes of both versions together. Comparing fewer is faster than starting a thread. */
export const LARGE_CHANGE_NODES = 20_000;

/** One thread at a time, because each can take a gigabyte. */
const threads = createMutex();

/** Undefined if the configuration is the same. A change that is too large to compare has no counts. */
export async function compareContents(
  read: ReadDocument,
  before: WholeContent,
  after: WholeContent,
): Promise<Partial<ChangeSize> | undefined> {
  if (!changesMoreThan(LARGE_CHANGE_NODES, before.tree, after.tree))
    return changeBetween(shownContent(before), shownContent(after));
  try {
    return await threads.run(() => compareInThread(read, before, after));
  } catch (error) {
    if (error instanceof ThreadEnded && error.kind === "memory") return {};
    throw error;
  }
}

function compareInThread(
  read: ReadDocument,
  before: WholeContent,
  after: WholeContent,
): Promise<ChangeSize | undefined> {
  return inThread<CompareThread, ChangeSize | undefined>(
    "server/running/compare-thread",
    (thread) => thread.compare(toSend(before), toSend(after)),
    { serves: { read } },
  );
}

function toSend(content: WholeContent): SentContent {
  const { tree, deactivated } = content;
  return { ...content, tree: contentText(tree), deactivated: deactivated && contentText(deactivated) };
}
