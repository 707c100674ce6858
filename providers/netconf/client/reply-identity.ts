import { createHash } from "node:crypto";

const HEAD_BYTES = 1024;
/** Up to the value of the root's message-id. A reply that is spelled otherwise is simply parsed. */
const HEAD = /^(\s*(?:<\?xml[^<>]*>\s*)?<(?:[\w-]+:)?rpc-reply(?:\s+[\w:.-]+="[^"<]*")*?\s+message-id=")(\d+)"/u;

export interface ReplyIdentity {
  readonly messageId: string;
  /** SHA-256 of every byte but the message-id. */
  readonly digest: () => string;
}

/** Identifies an rpc-reply without parsing it. */
export function replyIdentity(bytes: Uint8Array): ReplyIdentity | undefined {
  const [, head, messageId] = HEAD.exec(Buffer.from(bytes.subarray(0, HEAD_BYTES)).toString("latin1")) ?? [];
  if (head === undefined || messageId === undefined) return undefined;
  const rest = bytes.subarray(head.length + messageId.length);
  return { messageId, digest: () => createHash("sha256").update(head).update(rest).digest("hex") };
}
