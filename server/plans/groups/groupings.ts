/** The keys under which `plansBy` finds plans. */
import { requester } from "../../../contract/attribution.ts";
import type { PutCommit } from "../../../contract/commit.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { isWritten } from "../../../graph/plans/plan-index.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { ancestorsOf } from "../../commits/origins.ts";
import { planSubject, storedSubject } from "../plan-subject.ts";
import { planCommit } from "../stored-plan.ts";
import type { Grouping } from "./plans-by.ts";

/** By the name that the device had in the plan. */
export const BY_DEVICE: Grouping = {
  keysOf: async ({ plan }, context) => (await storedSubject(context, plan)).devices,
};

export const BY_SERVICE: Grouping = {
  keysOf: async ({ plan }, context) => (await storedSubject(context, plan)).services,
};

/** Also by the person who requested the commit. */
export const BY_AUTHOR: Grouping = {
  async keysOf({ plan }, context) {
    const { commit } = await planSubject(context, plan);
    return [plan.author, requester(commit?.link, commit?.authors) ?? plan.author];
  },
};

export const REJECTED_BY_SERVICE: Grouping = {
  keysOf: (view, context) => (view.state === PlanState.rejected ? BY_SERVICE.keysOf(view, context) : []),
};

export const WRITTEN_BY_COMMIT: Grouping = byCommit(isWritten, ({ link }) => [link.id]);
export const UNAPPLIED_BY_COMMIT: Grouping = byCommit(isUnapplied, ({ link }) => [link.id]);
export const OUTSTANDING_BY_ORIGIN: Grouping = byCommit(isOutstanding, ({ origins }) => origins);

/** By commit: no older plan is outstanding and descends from that commit or overrides it. */
export const FIRST_SUCCESSOR: Grouping = {
  keepsOnlyOldest: true,
  async keysOf(view, { store }) {
    const commit = isOutstanding(view) ? await planCommit(store, view.plan) : undefined;
    return commit === undefined ? [] : [...(await ancestorsOf(store, commit)), ...(commit.overrides ?? [])];
  },
};

function isUnapplied({ state }: PlanView): boolean {
  return state !== PlanState.applied;
}

function isOutstanding({ state }: PlanView): boolean {
  return state !== PlanState.applied && state !== PlanState.withdrawn;
}

function byCommit(includes: (view: PlanView) => boolean, keysOf: (commit: PutCommit) => readonly string[]): Grouping {
  return {
    async keysOf(view, { store }) {
      const commit = includes(view) ? await planCommit(store, view.plan) : undefined;
      return commit === undefined ? [] : keysOf(commit);
    },
  };
}
