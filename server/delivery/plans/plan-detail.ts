import type { PlanDetail, PlanSummary } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type SectionCounts, planRemarks } from "../../../plan/text/plan-remarks.ts";
import { knownBlockers, notChecked } from "./known-blockers.ts";
import { moveWarnings } from "./moved-services.ts";
import { isLarge, reviewOf } from "./plan-review.ts";
import { readHeader, sectionFacts } from "../../base/stored/plan-document.ts";
import { planApproval, planOutcomes, planRejection, planSummary } from "./plan-views.ts";
import {
  planCommit,
  planContents,
  planParts,
  planWindow,
  sourceCommit,
  unlessPruned,
} from "../../base/stored/stored-plan.ts";
import { supersededText } from "../commits/superseded.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { nextCommands } from "./follow-ups/next-commands.ts";
import { knownStaleness } from "./staleness/plan-staleness.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { shortCommit } from "../../../contract/commit.ts";
import { temporalWait } from "./temporal-outage.ts";
import { WEAK_TRANSPORTS } from "../../../plan/text/device-limits.ts";
import { staleSummary } from "./staleness/stale-summary.ts";
import { type HeaderNotes, noteWarnings } from "../../../plan/review/header-notes.ts";
import { type Reason, reasonMessages } from "../../../plan/review/reason.ts";
import { summaryUrl } from "./temporal-links.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { supersededHoldWarnings } from "./holds/put-warnings.ts";
import { lapsedExceptionWarnings } from "../calendars/exceptions.ts";
import { staleHoldWarnings } from "./holds/stale-warnings.ts";
import { presentBody } from "../../inventory/dialects/present-body.ts";
import { rejectedChangeWarnings } from "./decisions/rejected-changes.ts";
import { calendarFacts, zoneWarnings } from "../calendars/schedule-views.ts";
import { movedChangeWarnings } from "../calendars/moved-changes.ts";
import { procedureStatus } from "../procedures/procedure-status.ts";
import { devicesCatchingUp } from "./lifecycle/plan-questions.ts";
import { readPlan } from "./lifecycle/read-change.ts";
import { isPlannedAgain } from "../../../plan/lifecycle/lasting-approvals.ts";
import { factOf } from "../../../graph/plans/plan-facts.ts";
import { type ChangeReader, changeDetail, changeReader, changeSummary } from "./lifecycle/change-views.ts";
import { isOpen, isUndecided } from "../../../plan/lifecycle/change.ts";
import { mayLast } from "./decisions/change-approval.ts";
import { approvedWindow } from "./decisions/approved-window.ts";
import { putDirectories } from "../../base/stored/put-directories.ts";
import { originsLeftBehind } from "./origins-behind.ts";
import { possibleApprovers } from "./decisions/possible-approvers.ts";

/** A plan as lists show it. */
export async function planLine(
  context: RequestContext,
  view: PlanView,
  read: ChangeReader = changeReader(context),
): Promise<PlanSummary> {
  const stored = { ...(await planSummary(context, view)), change: changeSummary(await read(view)) };
  const outage =
    isOpen(view) && view.state !== PlanState.waiting ? await temporalWait(context, stored.plan) : undefined;
  const summary =
    outage === undefined ? stored : { ...stored, waitsFor: [stored.waitsFor, outage].filter(Boolean).join(", and ") };
  const staleReasons = isUndecided(view) ? await knownStaleness(context, view).catch(notChecked) : [];
  if (staleReasons.length === 0) return summary;
  return {
    ...summary,
    staleBecause: reasonMessages(staleReasons),
    staleReasons,
    ...(isPlannedAgain(await readPlan(context.store, view), staleReasons) && { isPlannedAgain: true }),
    ...(supersededText(context.store, view) !== undefined && { isSuperseded: true }),
  };
}

async function planBlockers(context: RequestContext, { plan }: PlanView): Promise<readonly Reason[]> {
  const parts = await planParts(context.store, plan);
  if (parts === undefined) return [];
  const body = plan.body === undefined ? undefined : await presentBody(context, plan.body);
  return knownBlockers(context, { ...parts, body, plan: plan.plan }, parts.submission?.kind);
}

export async function planDetail(context: RequestContext, view: PlanView): Promise<PlanDetail> {
  const { store } = context;
  const { plan, digest } = view.plan;
  const header = await readHeader(store, digest);
  const { sections, compliance, consent } = header;
  const read = changeReader(context);
  const line = await planLine(context, view, read);
  const commit = await sourceCommit(store, view.plan);
  const contents = view.plan.direction === "export" ? undefined : await unlessPruned(planContents(store, view.plan));
  const outcomes = await planOutcomes(store, await store.outcomes(plan));
  const window = await planWindow(store, plan);
  const [at, until] = [window.at, window.until].map((time) =>
    time === undefined ? undefined : new Date(time).toISOString(),
  );
  const stepSections = contents?.sections.map(({ section }) => section) ?? [];
  const blockedBy = isUndecided(view) ? await planBlockers(context, view).catch(notChecked) : [];
  const { risks, cautions, weakTransports } = isUndecided(view)
    ? await remarksOn(context, view, view.plan.isProcedure ? stepSections : Object.values(sections), blockedBy)
    : { risks: [], cautions: [], weakTransports: [] };
  const late = await devicesCatchingUp(store, view);
  if (isUndecided(view) && isLarge(view.plan)) await reviewOf(context, digest, line.reverts);
  return {
    ...line,
    change: await changeDetail(context, await read(view)),
    remarks: [
      ...staleRemarks(line),
      ...(view.state === PlanState.stale ? reasonMessages(await knownStaleness(context, view)) : []),
      ...(view.state === PlanState.aborted ? [supersededText(store, view) ?? []].flat() : []),
      ...risks,
      ...cautions,
    ],
    staleSummary: await staleSummary(store, view, { ...line, outcomes }),
    cautions,
    weakTransports: weakTransports.length === 0 ? undefined : weakTransports,
    blockedBy: blockedBy.length === 0 ? undefined : blockedBy,
    compliance,
    consent,
    commit: commit?.link,
    commitAuthors: commit?.authors,
    workflowUrl: await summaryUrl(context, workflowId.planAndApply(plan)),
    sections,
    approvals: (await store.approvals(plan)).map(planApproval),
    rejection: planRejection(view),
    outcomes,
    window: (at ?? until) === undefined ? undefined : { at, until },
    requestedWindow:
      header.window ?? (view.state === PlanState.waiting ? await approvedWindow(store, view.plan) : undefined),
    possibleApprovers: await unlessPruned(possibleApprovers(context, view)),
    mayLast: view.state === PlanState.waiting ? await mayLast(context, view.plan) : undefined,
    url: context.publicUrl && `${context.publicUrl}/console/plans/${plan}`,
    ...(await unlessPruned(calendarFacts(context, view))),
    procedure: await unlessPruned(procedureStatus(store, view)),
    leavesBehind: isUndecided(view) ? await unlessPruned(originsLeftBehind(context, view.plan)) : undefined,
    ...(await putDirectories(store, header)),
    lateDevices: late.length === 0 ? undefined : late,
    next: line.isPlannedAgain ? undefined : await nextCommands(context, view, { ...line, outcomes }),
  };
}

/** Fills the caches after a restart. A damaged plan reports its error when it is opened. */
export async function prepareLargePlans(context: RequestContext): Promise<void> {
  for (const view of await context.store.plans([PlanState.waiting]))
    if (isLarge(view.plan)) await planDetail(context, view).catch(() => null);
}

function staleRemarks({ staleBecause, policy, isPlannedAgain: isReplaced }: PlanSummary): readonly string[] {
  if (staleBecause === undefined) return [];
  if (isReplaced === true) return [`it is out of date and will be planned again: ${staleBecause.join("; ")}`];
  const where = policy === "per-device" ? " for the affected devices" : "";
  return [`it is out of date and will be refused${where}: ${staleBecause.join("; ")}`];
}

export async function omittedNoteWarnings(
  store: GraphStore,
  digest: string,
  notes?: HeaderNotes,
): Promise<readonly string[]> {
  if (notes === undefined) return [];
  const header = await readHeader(store, digest);
  return noteWarnings({ ...notes, ...(await putDirectories(store, { ...header, ...notes })) });
}

async function remarksOn(
  context: RequestContext,
  view: PlanView,
  digests: readonly string[],
  blockedBy: readonly Reason[],
): Promise<Record<"risks" | "cautions" | "weakTransports", readonly string[]>> {
  const { store } = context;
  const { plan } = view;
  const sections: SectionCounts[] = [];
  // One at a time: all sections together may not fit in memory.
  for (const digest of digests) sections.push(await sectionFacts(context, digest));
  const written = sections.filter(({ operations }) => operations > 0);
  const parts = await unlessPruned(planParts(store, plan));
  const overrides = (await planCommit(store, plan))?.overrides ?? [];
  const skipsChecks = written.length > 0 && parts?.options.serviceChecks === "skip";
  const changesDevices = parts !== undefined && written.length > 0 && plan.direction !== "accept";
  const weakTransports = await transportRemarks(store, written);
  return {
    weakTransports,
    // Only accepting drift discards a change. Another plan replaces it, and its review says so.
    risks: planRemarks(plan.direction === "change" ? sections.map((each) => ({ ...each, undone: 0 })) : sections),
    cautions: [
      ...((plan.isAutomatic ?? plan.step) ? [(await factOf(store, plan.plan, "Spoiled")) ?? []].flat() : []),
      ...((await unlessPruned(lapsedExceptionWarnings(store, view))) ?? []),
      ...((await unlessPruned(zoneWarnings(context, view))) ?? []),
      ...((await unlessPruned(movedChangeWarnings(context, plan))) ?? []),
      ...(await omittedNoteWarnings(store, plan.digest, parts?.notes)),
      ...(parts?.routeWarnings ?? []),
      ...overrides.map(
        (id) => `its commit does not descend from ${shortCommit(id)} and may undo it (--allow-diverged)`,
      ),
      ...(skipsChecks ? ["the health checks of services are skipped"] : []),
      ...weakTransports,
      ...reasonMessages(blockedBy),
      ...(changesDevices ? await rejectedChangeWarnings(context, plan, parts) : []),
      ...(await supersededHoldWarnings(context, plan)),
      ...(changesDevices ? await staleHoldWarnings(context, { ...parts, plan: plan.plan, blockedBy }) : []),
      ...Object.values(await moveWarnings(store, plan.body)).flat(),
    ],
  };
}

export async function transportRemarks(
  store: GraphStore,
  written: readonly SectionCounts[],
): Promise<readonly string[]> {
  const ids = new Set(written.map(({ device }) => device));
  const devices = (await store.devices()).filter(({ id }) => ids.has(id));
  return WEAK_TRANSPORTS.flatMap(([mode, text]) => {
    const names = devices.filter(({ tls }) => tls?.mode === mode).map(({ name }) => name);
    return names.length === 0 ? [] : [`${namesText(names)}: ${text}`];
  });
}
