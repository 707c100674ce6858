/** The earlier states of a plan. The graph keeps only the latest, so they come from the journal. */
import type { Journal } from "../journal/journal.ts";
import { type PlanView, UNNUMBERED } from "./plan-view.ts";

export interface PlanHistory {
  /** Oldest first. There is no gap between two of them. */
  readonly transitions: readonly PlanView["latest"][];
  /** False if a prune may have dropped transitions before these. */
  readonly isComplete: boolean;
}

/** The plan's transitions after record `after`, up to that of the view. */
export async function planHistory(journal: Journal, view: PlanView, after: number): Promise<PlanHistory> {
  const { plan } = view.plan;
  if (view.changed === after) return { transitions: [], isComplete: true };
  const texts = [`"plan":${JSON.stringify(plan)}`, '"event":"state"'] as const;
  const records = journal.recent(after + 1) ?? (await journal.search(texts, after + 1, view.changed - 1));
  const dropped = journal.base?.prune.body.last ?? 0;
  const earlier = records.flatMap(({ n, time, kind, body }) => {
    const isOwn = kind === "plan" && body.event === "state" && body.plan === plan;
    return isOwn && n > dropped && n < view.changed ? [{ ...body, time }] : [];
  });
  const isComplete = after >= dropped && view.changed !== UNNUMBERED;
  return { transitions: [...earlier, view.latest], isComplete };
}
