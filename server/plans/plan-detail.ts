import type { PlanDetail, PlanSummary } from "../../contract/api/plans/views.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { scoped } from "../../contract/temporal/temporal-scope.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { type SectionCounts, planRemarks } from "../../plan/text/plan-remarks.ts";
import { knownBlockers } from "./known-blockers.ts";
import { moveWarnings } from "./moved-services.ts";
import { isLarge, reviewOf } from "./plan-review.ts";
import { readHeader, sectionFacts } from "./plan-document.ts";
import { isOpen, isUndecided, planApproval, planOutcomes, planRejection, planSummary } from "./plan-views.ts";
import { planCommit, planContents, planParts, planWindow, unlessPruned } from "./stored-plan.ts";
import { supersededText } from "../commits/superseded.ts";
import type { RequestContext } from "../request-context.ts";
import { nextCommands } from "./follow-ups/next-commands.ts";
import { knownStaleness } from "./staleness/plan-staleness.ts";
import { namesText } from "../../plan/text/value-text.ts";
import { isStoreError } from "../../graph/store-error.ts";
import { shortCommit } from "../../contract/commit.ts";
import { temporalWait } from "../system/temporal-outage.ts";
import { WEAK_TRANSPORTS } from "../../plan/text/device-limits.ts";
import { staleSummary } from "./staleness/stale-summary.ts";
import { noteWarnings } from "../../plan/review/header-notes.ts";

/** A plan as lists show it. */
export async function planLine(context: RequestContext, view: PlanView): Promise<PlanSummary> {
  const stored = await planSummary(context, view);
  const outage =
    isOpen(view) && view.state !== PlanState.waiting ? await temporalWait(context, stored.plan) : undefined;
  const summary =
    outage === undefined ? stored : { ...stored, waitsFor: [stored.waitsFor, outage].filter(Boolean).join(", and ") };
  const staleBecause = isUndecided(view) ? await knownStaleness(context, view).catch(damageReason) : [];
  return staleBecause.length === 0 ? summary : { ...summary, staleBecause };
}

/** One plan with a damaged document must not break the list of all plans. */
function damageReason(error: unknown): readonly string[] {
  if (isStoreError(error) && error.code.startsWith("document-")) return [error.message];
  throw error;
}

export async function planDetail(context: RequestContext, view: PlanView): Promise<PlanDetail> {
  const { store } = context;
  const { plan, digest } = view.plan;
  const { sections, allowUnrelated, test, decommissioned, compliance, consent } = await readHeader(store, digest);
  const offersUnrelated = !allowUnrelated && test === undefined && decommissioned === undefined;
  const line = await planLine(context, view);
  const commit = await planCommit(store, view.plan);
  const contents = view.plan.direction === "export" ? undefined : await unlessPruned(planContents(store, view.plan));
  const outcomes = await planOutcomes(store, await store.outcomes(plan));
  const window = await planWindow(store, plan);
  const [at, until] = [window.at, window.until].map((time) =>
    time === undefined ? undefined : new Date(time).toISOString(),
  );
  const { risks, cautions } = isUndecided(view)
    ? await remarksOn(context, view, Object.values(sections))
    : { risks: [], cautions: [] };
  if (isUndecided(view) && isLarge(view.plan)) await reviewOf(context, digest);
  return {
    ...line,
    remarks: [
      ...staleRemarks(line),
      ...(view.state === PlanState.stale ? await knownStaleness(context, view) : []),
      ...(view.state === PlanState.aborted ? [supersededText(store, view) ?? []].flat() : []),
      ...risks,
      ...cautions,
    ],
    staleSummary: await staleSummary(store, view, { ...line, outcomes }),
    cautions,
    headerNotes: contents?.notes,
    compliance,
    consent,
    commitAuthors: commit?.authors,
    workflowUrl: workflowUrl(context, plan),
    sections,
    approvals: (await store.approvals(plan)).map(planApproval),
    rejection: planRejection(view),
    outcomes,
    window: (at ?? until) === undefined ? undefined : { at, until },
    next: await nextCommands(store, view, { ...line, outcomes, offersUnrelated }),
  };
}

/** Fills the caches after a restart. A damaged plan reports its error when it is opened. */
export async function prepareLargePlans(context: RequestContext): Promise<void> {
  for (const view of await context.store.plans())
    if (view.state === PlanState.waiting && isLarge(view.plan)) await planDetail(context, view).catch(() => null);
}

function workflowUrl({ temporal: { ui, namespace }, scope }: RequestContext, plan: string): string | undefined {
  const path = ["namespaces", namespace, "workflows", scoped(scope, workflowId.planAndApply(plan))];
  return ui === undefined ? undefined : [ui.replace(/\/$/u, ""), ...path.map(encodeURIComponent)].join("/");
}

function staleRemarks({ staleBecause, policy }: PlanSummary): readonly string[] {
  if (staleBecause === undefined) return [];
  const where = policy === "per-device" ? " for the affected devices" : "";
  return [`it is stale and will be refused${where}: ${staleBecause.join("; ")}`];
}

async function remarksOn(
  context: RequestContext,
  { plan }: PlanView,
  digests: readonly string[],
): Promise<Record<"risks" | "cautions", readonly string[]>> {
  const { store } = context;
  const sections: SectionCounts[] = [];
  // One at a time: all sections together may not fit in memory.
  for (const digest of digests) sections.push(await sectionFacts(context, digest));
  const written = sections.filter(({ operations }) => operations > 0);
  const parts = await unlessPruned(planParts(store, plan));
  const overrides = (await planCommit(store, plan))?.overrides ?? [];
  const skipsChecks = written.length > 0 && parts?.options.serviceChecks === "skip";
  return {
    risks: planRemarks(sections),
    cautions: [
      ...noteWarnings(parts?.notes),
      ...overrides.map(
        (id) => `its commit does not descend from ${shortCommit(id)} and may undo it (--allow-diverged)`,
      ),
      ...(skipsChecks ? ["the health checks of services are skipped"] : []),
      ...(await transportRemarks(store, written)),
      ...(parts === undefined ? [] : await knownBlockers(context, parts, parts.submission?.kind)),
      ...Object.values(await moveWarnings(store, plan.body)).flat(),
    ],
  };
}

async function transportRemarks(store: GraphStore, written: readonly SectionCounts[]): Promise<readonly string[]> {
  const ids = new Set(written.map(({ device }) => device));
  const devices = (await store.devices()).filter(({ id }) => ids.has(id));
  return WEAK_TRANSPORTS.flatMap(([mode, text]) => {
    const names = devices.filter(({ tls }) => tls?.mode === mode).map(({ name }) => name);
    return names.length === 0 ? [] : [`${namesText(names)}: ${text}`];
  });
}
