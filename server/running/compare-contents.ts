/** Compares two versions. A large change takes seconds, so it is compared in a thread while the server keeps answering. */
import { contentText } from "../../graph/documents/content-trees.ts";
import type { ReadDocument } from "../../graph/documents/typed-documents.ts";
import { createMutex } from "../../graph/mutex.ts";
import { inThread } from "../../runtime/threads/thread.ts";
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

/** Of both versions together. Fewer take no longer than starting a thread. */
export const LARGE_CHANGE_LEAFS = 10_000;

/** One thread at a time, because each can take a gigabyte. */
const threads = createMutex();

/** Undefined if the configuration is the same. */
export async function compareContents(
  read: ReadDocument,
  before: WholeContent,
  after: WholeContent,
): Promise<ChangeSize | undefined> {
  if (!changesMoreThan(LARGE_CHANGE_LEAFS, before.tree, after.tree))
    return changeBetween(shownContent(before), shownContent(after));
  return threads.run(() =>
    inThread<CompareThread, ChangeSize | undefined>(
      "server/running/compare-thread",
      (thread) => thread.compare(toSend(before), toSend(after)),
      { serves: { read } },
    ),
  );
}

function toSend(content: WholeContent): SentContent {
  const { tree, deactivated } = content;
  return { ...content, tree: contentText(tree), deactivated: deactivated && contentText(deactivated) };
}
