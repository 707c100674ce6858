/** The review of a preview whose plan was drafted: made from a read of the devices, and never opened. */
import type { PreviewReview } from "../../../contract/api/changes/views.ts";
import type { ReviewQuery } from "../../../contract/api/plans/requests.ts";
import type { ProposalDocument } from "../../../contract/documents.ts";
import { type ChangeServiceResult, workflowId } from "../../../contract/workflows.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import { groupBy } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { reasonMessages } from "../../../plan/review/reason.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planOfSubmission } from "../../base/new-id.ts";
import { notFound } from "../../base/request-error.ts";
import { readHeader, sectionFacts } from "../../base/stored/plan-document.ts";
import { revisionBody, storedRouteWarnings } from "../../base/stored/stored-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { draftSchedule } from "../calendars/schedule-views.ts";
import { staleHoldWarnings } from "../plans/holds/stale-warnings.ts";
import { notChecked, previewBlockers } from "../plans/known-blockers.ts";
import { transportRemarks } from "../plans/plan-detail.ts";
import { headerReviewPage } from "../plans/plan-review.ts";

export async function previewReview(
  context: RequestContext,
  submission: string,
  query: ReviewQuery,
): Promise<PreviewReview> {
  const { store } = context;
  const { draft, draftContents, proposal } = await draftOf(context, submission);
  const header = await readHeader(store, draft);
  const body = await revisionBody(store, header.revisionBody);
  const sections = await inGroups(Object.values(header.sections), async (section) => ({
    ...(await sectionFacts(context, section)),
    section,
  }));
  const written = sections.filter(({ operations }) => operations > 0);
  const plan = { plan: planOfSubmission(submission) ?? submission, policy: header.policy };
  const blockedBy = await previewBlockers(context, { sections, body }).catch(notChecked);
  const weakTransports = await transportRemarks(store, written);
  return {
    ...(await headerReviewPage(context, { digest: draft }, query)),
    ...(await draftSchedule(
      context,
      plan,
      written.map(({ device }) => device),
    )),
    blockedBy,
    weakTransports,
    cautions: [
      ...skippedLines(await sharedDocument<ProposalDocument>(context.read, proposal)),
      ...(await storedRouteWarnings(store, draftContents)),
      ...weakTransports,
      ...reasonMessages(blockedBy),
      ...(written.length === 0 ? [] : await staleHoldWarnings(context, { sections, body, blockedBy })),
    ],
    isEmpty: body === undefined && written.length === 0 && header.unread === undefined,
    leavesDrift: sections.some(({ leavesDrift }) => leavesDrift),
  };
}

async function draftOf(
  { temporal }: RequestContext,
  submission: string,
): Promise<Record<"draft" | "proposal", string> & Pick<ChangeServiceResult, "draftContents">> {
  const isId = planOfSubmission(submission) !== undefined;
  const state = isId ? await temporal.state(workflowId.changeService(submission)) : undefined;
  if (state === undefined) throw notFound("unknown-submission", `there is no submission ${submission}`);
  const { draft, draftContents, proposal } =
    state.kind === "completed" ? (state.result as Partial<ChangeServiceResult>) : {};
  if (draft === undefined || proposal === undefined)
    throw notFound("no-review", `submission ${submission} is not a finished preview that asked for a review`);
  return { draft, draftContents, proposal };
}

/** The warnings of a load, which only its author gets. The review has those that are notices. */
function skippedLines({ findings = [], notices = [] }: ProposalDocument): readonly string[] {
  const warnings = findings
    .filter(({ code }) => code === "cli-text" || code === "volatile-entry")
    .filter(({ message }) => !notices.some((notice) => notice.includes(message)))
    .map(({ name, path, message }) => ({ name, text: path === "/" ? message : `${path}: ${message}` }));
  return groupBy(warnings, ({ text }) => text).map(
    (same) => `${deviceRanges(same.map(({ name }) => name))}: ${same[0].text}`,
  );
}
