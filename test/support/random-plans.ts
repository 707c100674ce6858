/** Writes random plans to a store, and compares its indexes with a scan of a plain list. */
import { expect } from "vitest";
import { PlanState } from "../../contract/plan-state.ts";
import { mayFollow } from "../../graph/journal/plan-transitions.ts";
import { type PlanView, changedAt } from "../../graph/plans/plan-view.ts";
import type { GraphStore } from "../../graph/store.ts";
import { Caches } from "../../server/base/caches.ts";
import type { Grouping } from "../../server/base/stored/groups/grouped-plans.ts";
import { plansBy } from "../../server/base/stored/groups/plans-by.ts";
import { PLAN_DOCUMENTS, planRecord } from "./graph-bodies.ts";
import { randomFrom } from "./graph-random-ops.ts";
import { testSeed } from "./seed.ts";

interface WrittenPlan {
  readonly id: string;
  readonly follows: string | undefined;
  readonly approvals: string[];
  /** The newest key by device. */
  readonly outcomes: Record<string, string>;
  state: PlanState;
  changedInStep: number;
}

const STATES = Object.values(PlanState);
const BY_STATE: Grouping = { keysOf: ({ state }) => [state] };
const PREFIX = "random-";

function idsOf(views: Iterable<PlanView>): string[] {
  return [...views].map(({ plan }) => plan.plan).filter((id) => id.startsWith(PREFIX));
}

export class RandomPlans {
  readonly random = randomFrom(testSeed());
  written: WrittenPlan[] = [];
  #step = 0;

  async create(store: GraphStore, state: PlanState): Promise<void> {
    await store.documents.putAll(PLAN_DOCUMENTS);
    const id = `${PREFIX}${this.random(1000)}-${this.#step}`;
    const follows = this.#pick(this.written)?.id;
    await store.putPlan({ plan: planRecord(id, { follows }), state });
    this.written.push({ id, follows, state, approvals: [], outcomes: {}, changedInStep: this.#step });
  }

  async write(store: GraphStore, steps: number): Promise<void> {
    for (let done = 0; done < steps; done++) {
      this.#step += 1;
      const plan = this.#pick(this.written);
      const kind = this.random(4);
      if (plan === undefined || kind === 0) await this.create(store, PlanState.waiting);
      else if (kind === 1) await this.#addOutcome(store, plan);
      else if (kind === 2 && plan.state === PlanState.waiting) await this.#approve(store, plan);
      else await this.#changeState(store, plan);
    }
  }

  async compare(store: GraphStore): Promise<void> {
    const scan = (matches: (plan: WrittenPlan) => boolean) => this.written.filter(matches).map(({ id }) => id);
    const index = await store.planIndex();
    const groups = await plansBy({ store, caches: new Caches() }, BY_STATE);
    expect(idsOf(index.classes.newestFirst("all"))).toEqual(scan(() => true).reverse());
    for (const state of STATES) {
      const expected = scan((each) => each.state === state);
      expect(idsOf(await store.plans([state]))).toEqual(expected);
      expect(idsOf(groups.of([state]))).toEqual(expected);
    }
    for (const [at, { id, approvals, outcomes, changedInStep }] of this.written.entries()) {
      const view = index.get(id)!;
      expect(idsOf(index.classes.since("all", view))).toEqual(scan(() => true).slice(at));
      expect(idsOf(index.followers(id))).toEqual(scan(({ follows }) => follows === id));
      expect(idsOf(index.changedAfter(changedAt(view)))).toEqual(scan((each) => each.changedInStep > changedInStep));
      expect((await store.approvals(id)).map(({ key }) => key)).toEqual(approvals);
      expect(Object.fromEntries((await store.outcomes(id)).map(({ device, key }) => [device, key]))).toEqual(outcomes);
    }
  }

  async #addOutcome(store: GraphStore, plan: WrittenPlan): Promise<void> {
    const device = `d${this.random(2)}`;
    const key = `${PREFIX}${this.#step}`;
    const outcome = { kind: "applied", differences: [] };
    await store.recordOutcome({ plan: plan.id, device, outcome, key });
    plan.outcomes[device] = key;
  }

  async #approve(store: GraphStore, plan: WrittenPlan): Promise<void> {
    const key = `${PREFIX}${this.#step}`;
    const { digest } = planRecord(plan.id);
    await store.recordApproval({ plan: plan.id, digest, approver: "ann", hold: "start", key });
    plan.approvals.push(key);
    plan.state = PlanState.applying;
    plan.changedInStep = this.#step;
  }

  async #changeState(store: GraphStore, plan: WrittenPlan): Promise<void> {
    const state = this.#pick(STATES.filter((next) => mayFollow(plan.state, next)));
    if (state === undefined) return;
    await store.recordPlanState({ plan: plan.id, state });
    plan.state = state;
    plan.changedInStep = this.#step;
  }

  #pick<T>(list: readonly T[]): T | undefined {
    return list[this.random(list.length || 1)];
  }
}
