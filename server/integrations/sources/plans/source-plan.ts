/** Keeps at most one open plan for a source. */
import type { SubmissionView } from "../../../../contract/api/changes/views.ts";
import type { SyncReport } from "../../../../contract/api/sources/views.ts";
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import { Message } from "../../../../contract/messages.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import { storeSubmission } from "../../../base/stored/stored-submission.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { startChange } from "../../../delivery/changes/start-change.ts";
import { waitForSubmission } from "../../../delivery/changes/submission-state.ts";
import { newSubmission } from "../../../base/new-id.ts";
import { decide } from "../../../delivery/plans/decisions/decide.ts";
import { knownStaleness } from "../../../delivery/plans/staleness/plan-staleness.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { RequestError } from "../../../base/request-error.ts";
import type { SourceSettings } from "../settings.ts";
import type { SourceState } from "../../../intent/sources/source-files.ts";
import type { DueServices } from "./due-services.ts";

export type PlanOutcome = Pick<SyncReport, "plan" | "withdrawn" | "planError">;

export interface PlanRequest {
  readonly settings: SourceSettings;
  readonly due: DueServices;
  readonly actor: string;
  readonly previous: SourceState["plan"];
  /** Stores the plan's id durably. */
  readonly remember: (plan: SourceState["plan"]) => Promise<void>;
}

const PLANNING_PATIENCE_SECONDS = 600;
const DECLINED: ReadonlySet<PlanState> = new Set([PlanState.rejected, PlanState.withdrawn, PlanState.cancelled]);

export async function planChanges(context: RequestContext, request: PlanRequest): Promise<PlanOutcome> {
  const { previous, due, actor, remember } = request;
  if (previous === undefined) return openPlan(context, request);
  // After a crash, the submission may still be running, or may never have started.
  const isStored = (await context.store.plan(previous.plan)) !== undefined;
  const submitted = isStored ? undefined : await submission(context, previous.submission).catch(ignoreUnknown);
  if (submitted?.kind === "running")
    return { plan: { plan: previous.plan, state: PlanState.planning, action: "deferred" } };
  const view = await latestPlan(context.store, previous.plan);
  if (view === undefined) return openPlan(context, request);
  const { state } = view;
  const { plan } = view.plan;
  const isSame = previous.changes === due.changes;
  if (isSame && DECLINED.has(state)) return { plan: { plan, state, action: "declined" } };
  if (FINAL_PLAN_STATES.has(state)) return openPlan(context, request);
  // An approved plan is not taken from its approvers.
  if (state !== PlanState.waiting) return { plan: { plan, state, action: isSame ? "kept" : "deferred" } };
  if (isSame && (await knownStaleness(context, view)).length === 0) return { plan: { plan, state, action: "kept" } };
  // Otherwise a crash would make this withdrawal look like a person's decision.
  await remember({ ...previous, changes: "" });
  const comment = isSame ? "it is stale" : `the data from source ${request.settings.name} has changed`;
  await decide(context, plan, { name: Message.withdraw, args: { actor, comment } });
  return { withdrawn: plan, ...(await openPlan(context, request)) };
}

async function openPlan(
  context: RequestContext,
  { settings, due, actor, remember }: PlanRequest,
): Promise<PlanOutcome> {
  if (due.services.length === 0) return remember(undefined).then(() => ({}));
  const ids = newSubmission();
  await remember({ ...ids, changes: due.changes });
  const refresh: SubmissionDocument = {
    format: "tenure-submission/1",
    files: [],
    refresh: due.services,
    repair: false,
  };
  const document = await storeSubmission(context, refresh);
  const title = `sync ${settings.name}: refresh ${namesText(due.services)}`.slice(0, 120);
  await startChange(
    context,
    { kind: "put", document, statingCommand: "tenure service refresh --all" },
    { change: { mode: "plan", policy: settings.policy, title }, actor, ids },
  );
  const view = await submission(context, ids.submission);
  if (view.kind === "failed") return { planError: view.error };
  return {
    plan: { plan: ids.plan, state: view.kind === "planned" ? view.plan.state : PlanState.planning, action: "opened" },
  };
}

async function submission(context: RequestContext, id: string): Promise<SubmissionView> {
  const view = await waitForSubmission(context, id, PLANNING_PATIENCE_SECONDS);
  context.closing.throwIfAborted();
  return view;
}

function ignoreUnknown(error: unknown): undefined {
  if (error instanceof RequestError && error.body.code === "unknown-submission") return undefined;
  throw error;
}

/** The plan, or the one that `tenure plan refresh` made of it. */
export async function latestPlan(store: GraphStore, id: string): Promise<PlanView | undefined> {
  const view = await store.plan(id);
  if (view === undefined || !FINAL_PLAN_STATES.has(view.state)) return view;
  const [next] = (await store.planIndex()).refreshes(id);
  return next === undefined ? view : latestPlan(store, next.plan.plan);
}
