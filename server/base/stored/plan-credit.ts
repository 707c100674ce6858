/** The request that a plan carries out. A late device's plan, a step and a refresh have only a part of it themselves. */
import { shownTitle } from "../../../contract/attribution.ts";
import type { CommitLink } from "../../../contract/commit.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import type { PlanLookup } from "../../../graph/plans/plan-index.ts";
import { approverNames } from "../../../graph/reads/plan-reads.ts";
import type { CacheContext } from "../caches.ts";
import { planSubject } from "./plan-subject.ts";
import { sourceCommit, unlessPruned } from "./stored-plan.ts";

export interface PlanCredit {
  /** The id of its change. */
  readonly change: string;
  readonly title: string;
  readonly comment: string | undefined;
  /** The person who asked for the change, also if CI or a colleague made this plan. */
  readonly author: string;
  readonly plannedAgainBy: string | undefined;
  readonly agent: string | undefined;
  readonly approvers: readonly string[];
  readonly commit: CommitLink | undefined;
}

export interface PlanPeople {
  /** Undefined if that is the plan's author, and the plan has no commit. */
  readonly requestedBy: string | undefined;
  readonly plannedAgainBy: string | undefined;
}

/** `whole` is the plan itself, or the procedure of a step. `first` began its change. */
function originOf(index: PlanLookup, plan: PlanRecord): Readonly<Record<"whole" | "first", PlanRecord>> {
  const whole = index.get(plan.step?.procedure ?? "")?.plan ?? plan;
  return { whole, first: index.get(index.changeOf(whole))?.plan ?? whole };
}

export async function planPeople(context: CacheContext, plan: PlanRecord): Promise<PlanPeople> {
  const { whole, first } = originOf(await context.store.planIndex(), plan);
  const ofCommit = (await planSubject(context, plan)).requestedBy ?? (await planSubject(context, first)).requestedBy;
  if (whole.author === first.author || whole.author === ofCommit)
    return { requestedBy: ofCommit, plannedAgainBy: undefined };
  return { requestedBy: ofCommit ?? first.author, plannedAgainBy: whole.author };
}

export async function planCredit(context: CacheContext, plan: PlanRecord): Promise<PlanCredit> {
  const { store } = context;
  const index = await store.planIndex();
  const { first } = originOf(index, plan);
  const { requestedBy = first.author, plannedAgainBy } = await planPeople(context, plan);
  const own = await planSubject(context, plan);
  const asked = await planSubject(context, first);
  const commit = (own.commit ?? (await unlessPruned(sourceCommit(store, first))))?.link;
  return {
    change: first.plan,
    title: plan.step === undefined ? shownTitle({ title: own.title, commit }) : own.title,
    comment: own.comment ?? asked.comment,
    author: requestedBy,
    plannedAgainBy,
    agent: plan.agent ?? first.agent,
    approvers: approverNames(index.approvals(plan.plan)),
    commit,
  };
}
