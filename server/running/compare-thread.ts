/** The thread of `compare-contents.ts`. */
import { treeOfContent } from "../../graph/documents/content-trees.ts";
import { type ReadDocument, SchemaCache } from "../../graph/documents/typed-documents.ts";
import { serveParent } from "../../runtime/threads/thread-calls.ts";
import type { CompareThread, SentContent } from "./compare-contents.ts";
import { changeBetween } from "./version-change.ts";
import { type VersionContent, shownContent } from "./version-content.ts";

const parent = serveParent<{ read: ReadDocument }>({
  compare: async (before, after) => changeBetween(await received(before), await received(after)),
} satisfies CompareThread);

async function received(sent: SentContent): Promise<VersionContent> {
  const schema = await new SchemaCache(parent.read).get(sent.moduleSet);
  const deactivated = sent.deactivated === undefined ? undefined : treeOfContent(schema, sent.deactivated);
  return shownContent({ ...sent, tree: treeOfContent(schema, sent.tree), deactivated });
}
