/** The facts behind the warnings of a stored plan. */
import type { StoredText } from "../../../../model/coded-text.ts";
import type { ProposalDocument } from "../../../../contract/documents.ts";
import { sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";
import type { DeviceId } from "../../../../services/desired-state.ts";
import { planContents } from "../stored-plan.ts";
import { parseNoticeKind, parseUnreadChanges } from "./released-notices.ts";
import { changesShownFor } from "./unread-changes.ts";

/**
 * The warnings that are part of the change: those of its proposal about the request itself. The others describe other
 * plans, outages or the rest of a device, so two plans of one change may differ in them.
 */
export async function requestNotices(store: GraphStore, header: PlanHeader): Promise<readonly string[]> {
  if (header.notices === undefined || header.proposal === undefined) return [];
  const proposal = await sharedDocument<ProposalDocument>((digest) => store.documents.getText(digest), header.proposal);
  const notices = proposal.notices ?? [];
  const noticeKinds = proposal.noticeKinds ?? notices.map(parseNoticeKind);
  return notices.filter((_text, index) => noticeKinds[index] === "request");
}

/**
 * The effects and operations that a plan showed for a device without a section. Undefined if some may have been omitted.
 * `contents` is the digest of its PlanContents.
 */
export async function shownForUnread(
  store: GraphStore,
  { header, contents }: { readonly header: PlanHeader; readonly contents: string | undefined },
  device: { readonly id: DeviceId; readonly name: string },
): Promise<readonly StoredText[] | undefined> {
  if (header.unread === undefined) return [];
  const stored = contents === undefined ? undefined : await planContents(store, { contents });
  if (stored?.unreadChanges === undefined)
    return parseUnreadChanges(header.notices ?? [], device.name)?.map((message) => ({ message }));
  return changesShownFor(stored.unreadChanges, device.id);
}
