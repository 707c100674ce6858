/**
 * Keeps the workflow of each approved change informed: starts it, and signals it when the journal has news for it.
 * The workflows do the work. All that this needs after a restart is in the journal.
 */
import { CHANGE_SIGNAL, NEEDS_ATTENTION } from "../../../../contract/activities/change.ts";
import { OPEN_PLAN_STATES, PlanState } from "../../../../contract/plan-state.ts";
import { workflowId } from "../../../../contract/workflows.ts";
import type { PlanLookup } from "../../../../graph/plans/plan-index.ts";
import type { PlanView } from "../../../../graph/plans/plan-view.ts";
import { isApproved } from "../../../../plan/lifecycle/change.ts";
import { isDeviceWork, nextActions } from "../../../../plan/lifecycle/next-actions.ts";
import { type StatusName, statusOf } from "../../../../plan/lifecycle/status.ts";
import type { RunState } from "../../../../runtime/temporal/temporal-port.ts";
import type { TaskRun } from "../../../base/background/background-task.ts";
import { jsonDigest } from "../../../base/json-digest.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { lastAnswer, hasOtherPolicies } from "./attempts.ts";
import { isOver } from "./change-steps.ts";
import { checkPlanWorkflows, haltAfterTermination } from "./lost-workflows.ts";
import { firstPlanOf } from "./read-change.ts";
import { type ObservedChange, observeChange } from "./situation.ts";
import { lateDevices } from "../../../../plan/lifecycle/late-devices.ts";
import { plansAtRisk } from "./writes-at-risk.ts";
import { recordEnds } from "./record-ends.ts";

/** Policies and the clock change without a journal record. */
const IDLE_MS = 60_000;
/** Without news, the changes take turns, so that idle load does not grow with their number. */
const IDLE_CHANGES = 100;
/** One look at many held plans is slow. The task's own rest would also count a wait for the store. */
const REST = { factor: 4, longestMs: 10_000 };
/** One workflow may end while another starts, which leaves their number the same. */
const RELIST_MS = 600_000;

/** Returns the function that stops it. */
export function signalChanges(context: RequestContext): () => Promise<void> {
  const signals = new ChangeSignals(context);
  const news = context.tasks.start("approved-changes", (run) => signals.tellNews(run));
  const lost = context.tasks.start("lost-workflows", (run) => signals.findLost(run));
  return async () => {
    await Promise.all([news.stop(), lost.stop()]);
  };
}

class ChangeSignals {
  readonly #context: RequestContext;
  /** By change id, a digest of what its running workflow was last told. Undefined: it is to be told again. */
  readonly #told = new Map<string, string | undefined>();
  #seen = { position: "", time: 0, isComplete: false };
  #transitions: { readonly index: PlanLookup; readonly version: number } | undefined;
  #restUntil = 0;
  #isFirstCheck = true;
  #suspects: ReadonlySet<string> = new Set();
  /** The last comparison with Temporal's list, if it found every workflow. */
  #agreed: { readonly record: number; readonly running: number; readonly time: number } | undefined;

  constructor(context: RequestContext) {
    this.#context = context;
  }

  async tellNews({ attempt }: TaskRun): Promise<void> {
    const { store } = this.#context;
    const start = performance.now();
    if (hasOtherPolicies(this.#context)) {
      this.#tellAgain([...this.#told.keys()]);
      return;
    }
    if (start < this.#restUntil) return;
    const index = await store.planIndex();
    // Readers see a record a moment after the journal has it.
    const position = [store.journal.last.n, index.version, await store.currentRevision()].join();
    const time = Date.now();
    const isSame = position === this.#seen.position;
    const isIdle = isSame && this.#seen.isComplete;
    if (isIdle && Math.abs(time - this.#seen.time) < IDLE_MS) return;

    // First, so that a change which ended under an earlier release gets no workflow.
    if (!isSame) await attempt("ends", () => recordEnds(store, (change) => this.#told.has(change)));
    await this.#noteTransitions(index);
    const changes = isIdle ? this.#nextTurn() : [...this.#told.keys()];
    let done = 0;
    for (const change of changes)
      await attempt(change, async () => {
        await unlessPruned(this.#tell(change));
        done += 1;
      });
    // A second look covers the conditions of devices, which have no version.
    this.#seen = { position, time, isComplete: isSame && done === changes.length };
    this.#restUntil = performance.now() + Math.min(REST.factor * (performance.now() - start), REST.longestMs);
  }

  /** Compares the journal with Temporal's list of running workflows. */
  async findLost(run: TaskRun): Promise<void> {
    const { store, temporal } = this.#context;
    // A server that has just started may be given its Temporal back, or be told that it lost data.
    const isFirst = this.#isFirstCheck;
    this.#isFirstCheck = false;
    if (isFirst || (await this.#stillAgrees())) return;
    const record = store.journal.last.n;
    const running = new Set(await temporal.running());
    const prefix = workflowId.deliverChange("");
    const known = [...this.#told.keys()];
    const lost = known.filter((change) => !running.has(workflowId.deliverChange(change)));
    const unknown = [...running].filter((id) => id.startsWith(prefix) && !this.#told.has(id.slice(prefix.length)));
    this.#tellAgain(lost);
    // Its change ended while no server watched it.
    for (const id of unknown) await temporal.signal(id, CHANGE_SIGNAL);
    const open = await store.plans(OPEN_PLAN_STATES);
    this.#suspects = await checkPlanWorkflows(this.#context, { open, running, suspects: this.#suspects }, run);
    const hasEveryPlan = open.every(({ plan }) => running.has(workflowId.planAndApply(plan.plan)));
    const agrees = hasEveryPlan && lost.length === 0 && unknown.length === 0;
    this.#agreed = agrees ? { record, running: running.size, time: Date.now() } : undefined;
  }

  /** Listing thousands of waiting workflows would be most of an idle Temporal's load. Counting them is cheap. */
  async #stillAgrees(): Promise<boolean> {
    const { store, temporal } = this.#context;
    const agreed = this.#agreed;
    if (agreed?.record !== store.journal.last.n) return false;
    if (Math.abs(Date.now() - agreed.time) > RELIST_MS) return false;
    return (await temporal.countRunning().catch(() => undefined)) === agreed.running;
  }

  /** Takes changes from the front of the map, and moves them to its end. */
  #nextTurn(): readonly string[] {
    const turn = [...this.#told].slice(0, IDLE_CHANGES);
    for (const [change, news] of turn) {
      this.#told.delete(change);
      this.#told.set(change, news);
    }
    return turn.map(([change]) => change);
  }

  #tellAgain(changes: readonly string[]): void {
    for (const change of changes) this.#told.set(change, undefined);
    if (changes.length > 0) this.#seen = { ...this.#seen, isComplete: false };
  }

  /** Adds the changes that may have something to do. After a start or a prune, every plan is looked at once. */
  async #noteTransitions(index: PlanLookup): Promise<void> {
    const { version } = index;
    const known = this.#transitions?.index === index ? this.#transitions.version : undefined;
    const waiting = index.classes.of([PlanState.waiting]);
    const changed = known === undefined ? await this.#unfinished(index) : index.changedSince(known);
    // An approval that is not the last one changes no state.
    for (const view of [...changed, ...waiting]) {
      const first = firstPlanOf(index, view).plan;
      const isNew = first.step === undefined && !this.#told.has(first.plan);
      if (isNew && hasApproval(index, view)) this.#told.set(first.plan, undefined);
    }
    this.#transitions = { index, version };
  }

  /** Changes that ended before this server started get no workflow. */
  async #unfinished(index: PlanLookup): Promise<readonly PlanView[]> {
    const views = [...index.classes.of(OPEN_PLAN_STATES), ...(await plansAtRisk(this.#context.store))];
    for (const view of index.classes.of([PlanState.stale, PlanState.partial])) {
      const isLasting = index.approvals(view.plan.plan).some((each) => each.kind === "approval" && each.carry === true);
      const observed = isLasting ? await unlessPruned(observeChange(this.#context, view)) : undefined;
      if (observed !== undefined && mayGoOn(observed)) views.push(view);
    }
    return views;
  }

  async #tell(change: string): Promise<void> {
    const { store, temporal } = this.#context;
    const view = await store.plan(change);
    const observed = view && (await observeChange(this.#context, view));
    const id = workflowId.deliverChange(change);
    if (observed === undefined || !isApproved(observed.change)) {
      this.#told.delete(change);
      return;
    }
    const news = this.#newsOf(observed);
    if (news !== this.#told.get(change)) {
      // The signal comes first: a workflow that ends in between is then seen to have ended.
      await temporal.signal(id, CHANGE_SIGNAL);
      await this.#startIfNeeded(observed, await temporal.state(id));
    }
    if (mayGoOn(observed)) this.#told.set(change, news);
    else this.#told.delete(change);
  }

  #newsOf({ change, situation }: ObservedChange): string {
    const actions = nextActions(change, situation);
    const answers = actions.filter(isDeviceWork).map((work) => lastAnswer(this.#context, work) ?? 0);
    const plans = change.plans.map(({ changed, approvals }) => [changed, approvals.length]);
    return jsonDigest([statusOf(change, situation), actions, answers, plans, [...(situation.obstacles ?? [])]]);
  }

  async #startIfNeeded(observed: ObservedChange, run: RunState | undefined): Promise<void> {
    if (run?.kind === "running") return;
    const { change, situation } = observed;
    const ended = run && endedAs(run);
    if (isOver(observed) && ended === statusOf(change, situation).status) return;
    const id = workflowId.deliverChange(change.id);
    if (run !== undefined && ended === undefined) await haltAfterTermination(this.#context, change, id);
    await this.#context.temporal.start({
      workflow: "deliverChange",
      id,
      input: { change: change.id },
      reuse: "after-close",
    });
  }
}

/** A late device that is blocked can become due again, and a device can be saved, without a new state of any plan. */
function mayGoOn(observed: ObservedChange): boolean {
  const { change, situation } = observed;
  const late = change.plans.flatMap((plan) => (plan.facts.overdue ? [] : lateDevices(change, plan, situation)));
  return late.length + (change.atRisk?.length ?? 0) > 0 || !isOver(observed);
}

/** A plan that Tenure made counts too, because it is about to get approvals. */
function hasApproval(index: PlanLookup, { plan }: PlanView): boolean {
  return plan.follows !== undefined || index.approvals(plan.plan).some(({ kind }) => kind === "approval");
}

/** Undefined if the workflow did not end by itself. */
function endedAs(run: Exclude<RunState, { readonly kind: "running" }>): StatusName | undefined {
  if (run.kind === "completed") return "applied";
  if (run.failure.code === "Cancelled") return "cancelled";
  return run.failure.code === NEEDS_ATTENTION ? "needs-attention" : undefined;
}
