/** The request that a plan carries out. A late device's plan, a step and a refresh have only a part of it themselves. */
import { shownTitle } from "../../../contract/attribution.ts";
import type { CommitLink } from "../../../contract/commit.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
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
  readonly agent: string | undefined;
  readonly approvers: readonly string[];
  readonly commit: CommitLink | undefined;
}

export async function planCredit(context: CacheContext, plan: PlanRecord): Promise<PlanCredit> {
  const { store } = context;
  const index = await store.planIndex();
  const whole = index.get(plan.step?.procedure ?? "")?.plan ?? plan;
  const first = index.get(index.changeOf(whole))?.plan ?? whole;
  const own = await planSubject(context, plan);
  const asked = await planSubject(context, first);
  const commit = (own.commit ?? (await unlessPruned(sourceCommit(store, first))))?.link;
  return {
    change: first.plan,
    title: plan.step === undefined ? shownTitle({ title: own.title, commit }) : own.title,
    comment: own.comment ?? asked.comment,
    author: own.requestedBy ?? asked.requestedBy ?? first.author,
    agent: plan.agent ?? first.agent,
    approvers: approverNames(index.approvals(plan.plan)),
    commit,
  };
}
