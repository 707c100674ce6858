/** Reads what an event says about a plan and its change. */
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import { shownTitle } from "../../../contract/attribution.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanView } from "../../../graph/plans/plan-view.ts";
import { givenApprovals } from "../../../graph/reads/plan-reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { groupBy } from "../../../model/grouped.ts";
import { stillNeeded } from "../../../plan/approval/approvals.ts";
import { type StatusName, risksText, statusOf } from "../../../plan/lifecycle/status.ts";
import { compareNames } from "../../../plan/review/device-ranges.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { isDefect } from "../../base/defect.ts";
import { type PlanSubject, planSubject } from "../../base/stored/plan-subject.ts";
import { changeReader } from "../../delivery/plans/lifecycle/change-views.ts";
import { findPlan } from "../../delivery/plans/find-plan.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { redactedReply } from "../agents/redact-reply.ts";

interface Texts {
  readonly title: string;
  readonly comment?: string | undefined;
  readonly cause?: string | undefined;
}

/** As of the delivery, which may be later than the event. */
export interface PlanNews extends Texts {
  readonly change: string;
  readonly status: StatusName;
  readonly state: PlanState;
  readonly digest: string;
  readonly author: string;
  /** The author of its pull request or commit, if CI made the plan. */
  readonly requestedBy?: string | undefined;
  readonly devices: readonly string[];
  /** `step`: of a procedure. `late`: for a device that was down. */
  readonly part?: "step" | "late" | undefined;
  /** Its plan is applied, and a device may not keep the change. */
  readonly isAtRisk?: boolean;
  readonly expectsApprovals: boolean;
  /** It replaces a plan that was still collecting approvals, so the approvers have been asked. */
  readonly isStillCollecting: boolean;
}

/** Tenure gives such a plan the approvals of an earlier plan, of its procedure or of the reviews, if they cover it. */
export function expectsApprovals({ isAutomatic, step }: PlanRecord, { commit }: PlanSubject): boolean {
  return isAutomatic === true || step !== undefined || commit?.link.pullRequest !== undefined;
}

/** Undefined if the plan was pruned or cannot be read. Its event must not hold back the later ones. */
export async function readPlanNews(context: RequestContext, entry: AuditEntry): Promise<PlanNews | undefined> {
  const view = await planOf(context.store, entry);
  if (view === undefined) return undefined;
  return newsOf(context, view, entry).catch((error: unknown) => {
    if (isDefect(error)) context.logDefect(error);
    return undefined;
  });
}

async function planOf(store: GraphStore, { subject = "" }: AuditEntry): Promise<PlanView | undefined> {
  // The audit log has a plan's new state a moment before the graph.
  await store.settled();
  return store.plan(subject);
}

async function newsOf(context: RequestContext, view: PlanView, entry: AuditEntry): Promise<PlanNews> {
  const { store } = context;
  const { plan, state } = view;
  const { change, situation } = await changeReader(context)(view);
  const own = await planSubject(context, plan);
  // The plans that Tenure makes have titles of their own, which the reader has never seen.
  const requested = plan.isAutomatic || plan.step ? (await findPlan(store, change.id)).plan : plan;
  const subject = await planSubject(context, requested);
  const { status } = statusOf(change, situation);
  const isWhole = partOf(plan) === undefined;
  const risks = (change.atRisk ?? []).filter((each) => !each.waits && (isWhole || each.plan === plan.plan));
  const isAtRisk = state === PlanState.applied && risks.length > 0;
  const cause = isAtRisk ? risksText(risks) : await causeOf(store, view, entry);
  const texts = { title: shownTitle({ ...subject, commit: subject.commit?.link }), comment: subject.comment, cause };
  return {
    ...(await redacted(context, [plan, requested], texts)),
    change: change.id,
    status,
    isAtRisk,
    state,
    digest: plan.digest,
    author: plan.author,
    requestedBy: subject.requestedBy,
    devices: own.devices,
    part: partOf(plan),
    expectsApprovals: expectsApprovals(plan, own),
    isStillCollecting: await followsUnapproved(store, plan),
  };
}

async function followsUnapproved(store: GraphStore, { isAutomatic, follows }: PlanRecord): Promise<boolean> {
  const earlier = isAutomatic && follows !== undefined ? (await store.plan(follows))?.plan : undefined;
  if (earlier?.approval === undefined) return false;
  const given = givenApprovals(await store.approvals(earlier.plan));
  return stillNeeded(earlier.approval, given).approvals > 0;
}

function partOf({ step, lateDevice }: PlanRecord): PlanNews["part"] {
  if (step !== undefined) return "step";
  return lateDevice === undefined ? undefined : "late";
}

/** A chat has many readers, so it gets no more than an agent: not even the secrets that are stored in clear text. */
async function redacted(context: RequestContext, plans: readonly PlanRecord[], texts: Texts): Promise<Texts> {
  let result = texts;
  for (const { plan } of new Set(plans)) result = (await redactedReply(context, result, { plan })) as Texts;
  return result;
}

const FAILURES: readonly string[] = [PlanState.partial, PlanState.aborted].map((state) => `plan.${state}`);

async function causeOf(store: GraphStore, { plan }: PlanView, entry: AuditEntry): Promise<string | undefined> {
  if (entry.action === "plan.applied") return undefined;
  // The reason of a per-device plan does not name its failed devices.
  const isByDevice = plan.policy === "per-device" && FAILURES.includes(entry.action);
  return (isByDevice ? await deviceFailures(store, plan) : undefined) ?? entry.detail;
}

async function deviceFailures(store: GraphStore, plan: PlanRecord): Promise<string | undefined> {
  const failures: { readonly name: string; readonly message: string }[] = [];
  for (const { device, outcome } of await store.outcomes(plan.plan)) {
    if (outcome.kind === "applied" || outcome.reason?.code === "not-started") continue;
    const name = (await store.device(device))?.name ?? device;
    failures.push({ name, message: outcome.message ?? outcome.kind });
  }
  const lines = groupBy(failures, ({ message }) => message).map((same) => {
    const names = same.map(({ name }) => name).sort(compareNames);
    return `${namesText(names)}: ${same[0].message}`;
  });
  return lines.join("; ") || undefined;
}
