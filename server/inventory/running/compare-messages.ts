/** The messages between `compare-contents.ts` and its thread. */
import { contentText, treeOfContent } from "../../../graph/documents/content-trees.ts";
import { type ReadDocument, SchemaCache } from "../../../graph/documents/typed-documents.ts";
import type { UnifiedDiff } from "../../../plan/text/unified-diff.ts";
import type { ErrorCodec } from "../../../runtime/threads/thread-calls.ts";
import { RequestError, errorAnswer } from "../../base/request-error.ts";
import type { DiffOptions } from "./content-diff.ts";
import type { ChangeSize } from "./version-change.ts";
import type { WholeContent } from "./version-content.ts";

export interface CompareThread {
  compare(before: SentContent, after: SentContent): Promise<ChangeSize | undefined>;
  diff(before: SentContent | undefined, after: SentContent, options: DiffOptions): Promise<UnifiedDiff>;
}

/** The trees are content documents, because a schema cannot be sent to a thread. */
export interface SentContent extends Omit<WholeContent, "tree" | "deactivated"> {
  readonly tree: string;
  readonly deactivated: string | undefined;
}

export function toSend(content: WholeContent): SentContent {
  const { tree, deactivated } = content;
  return { ...content, tree: contentText(tree), deactivated: deactivated && contentText(deactivated) };
}

export async function received(read: ReadDocument, sent: SentContent): Promise<WholeContent> {
  const schema = await new SchemaCache(read).get(sent.moduleSet);
  const deactivated = sent.deactivated === undefined ? undefined : treeOfContent(schema, sent.deactivated);
  return { ...sent, tree: treeOfContent(schema, sent.tree), deactivated };
}

type SentError = Error | Pick<RequestError, "status" | "body">;

/** Keeps the API's reply to an expected error, such as an unsupported text form or an unreachable database. */
export const REQUEST_ERRORS: ErrorCodec = {
  encode(error) {
    const answer = errorAnswer(error);
    return answer === undefined ? error : { status: answer.status, body: answer.body };
  },
  decode(sent) {
    const error = sent as SentError;
    return "status" in error ? new RequestError(error.status, error.body) : error;
  },
};
