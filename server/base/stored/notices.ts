/** The warnings of a proposal. Each has a kind, so that no code depends on its wording. */
import type { NoticeKind, ProposalDocument } from "../../../contract/documents.ts";

export interface Notice {
  readonly kind: NoticeKind;
  readonly text: string;
}

export function asNotices(kind: NoticeKind, texts: readonly string[]): readonly Notice[] {
  return texts.map((text) => ({ kind, text }));
}

export function storedNotices(notices: readonly Notice[]): Pick<ProposalDocument, "notices" | "noticeKinds"> {
  if (notices.length === 0) return {};
  return { notices: notices.map(({ text }) => text), noticeKinds: notices.map(({ kind }) => kind) };
}
