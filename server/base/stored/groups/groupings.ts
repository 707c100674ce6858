/** The keys under which `plansBy` finds plans. */
import type { PutCommit } from "../../../../contract/commit.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { ancestorsOf } from "../origins.ts";
import { planPeople } from "../plan-credit.ts";
import { storedSubject } from "../plan-subject.ts";
import { planCommit } from "../stored-plan.ts";
import type { Grouping } from "./grouped-plans.ts";

export const WRITTEN: readonly PlanState[] = [PlanState.applied, PlanState.partial];
const UNAPPLIED = Object.values(PlanState).filter((state) => state !== PlanState.applied);
const OUTSTANDING = UNAPPLIED.filter((state) => state !== PlanState.withdrawn);

/** By the name that the device had in the plan. */
export const BY_DEVICE: Grouping = {
  savedAs: "by-device",
  keysOf: async ({ plan }, context) => (await storedSubject(context, plan)).devices,
};

export const BY_SERVICE: Grouping = {
  savedAs: "by-service",
  keysOf: async ({ plan }, context) => (await storedSubject(context, plan)).services,
};

/** Also by the person who requested its commit or its change. */
export const BY_AUTHOR: Grouping = {
  savedAs: "by-author",
  async keysOf({ plan }, context) {
    const { requestedBy = plan.author } = await storedSubject(context, plan);
    return [plan.author, (await planPeople(context, plan)).requestedBy ?? requestedBy];
  },
};

export const REJECTED_BY_SERVICE: Grouping = {
  savedAs: "rejected-by-service",
  states: [PlanState.rejected],
  keysOf: BY_SERVICE.keysOf,
};

export const WRITTEN_BY_COMMIT: Grouping = byCommit("written-by-commit", WRITTEN, ({ link }) => [link.id]);
export const UNAPPLIED_BY_COMMIT: Grouping = byCommit("unapplied-by-commit", UNAPPLIED, ({ link }) => [link.id]);
export const OUTSTANDING_BY_ORIGIN: Grouping = byCommit("by-origin", OUTSTANDING, ({ origins }) => origins);

/** By commit: no older plan is outstanding and descends from that commit or overrides it. */
export const FIRST_SUCCESSOR: Grouping = {
  savedAs: "first-successor",
  states: OUTSTANDING,
  keepsOnlyOldest: true,
  async keysOf(view, { store }) {
    const commit = await planCommit(store, view.plan);
    return commit === undefined ? [] : [...(await ancestorsOf(store, commit)), ...(commit.overrides ?? [])];
  },
};

function byCommit(
  savedAs: string,
  states: readonly PlanState[],
  keysOf: (commit: PutCommit) => readonly string[],
): Grouping {
  return {
    savedAs,
    states,
    async keysOf(view, { store }) {
      const commit = await planCommit(store, view.plan);
      return commit === undefined ? [] : keysOf(commit);
    },
  };
}
