/** What `planAndApply` knows of its plan, and how it shows it: journal, query, search attribute, current details. */
import { setCurrentDetails, upsertSearchAttributes, type ChildWorkflowHandle } from "@temporalio/workflow";
import type { DecisionArgs, PlanProgress } from "../../contract/messages.ts";
import { FINAL_PLAN_STATES, type PlanDirection, PlanState } from "../../contract/plan-state.ts";
import { type PlanAndApplyInput, type PlanResult, workflowId, attemptId } from "../../contract/workflows.ts";
import { graph } from "../activity-proxies.ts";
import type { applyTransaction } from "../transaction/apply-transaction.ts";
import { ANY_TIME, heldText } from "../../plan/approval/approval-window.ts";
import { approvalWaitText } from "../../plan/approval/approvals.ts";
import { counted, namesText } from "../../plan/text/value-text.ts";
import { headOf } from "../../contract/list.ts";
import type { PlanAttempt } from "../../contract/activities/fleet.ts";
import type { NamedDevice } from "../../contract/workflows/fleet.ts";
import type { TransactionDevice } from "../../contract/workflows/transaction.ts";
import type { rollOut } from "../rollout/roll-out.ts";
import { type PlanEvidence, finalPlanState } from "../../contract/final-plan-state.ts";
import { type ShownPlan, planDetails } from "../display/plan-details.ts";
import type { Reason } from "../../plan/review/reason.ts";
import { timestampText } from "../../plan/text/time-text.ts";

export interface PlanRun extends ShownPlan {
  /** `reason` as data, where there is more to it than the state. */
  causes?: readonly Reason[] | undefined;
  /** A handler has taken the state and waits for its activity. */
  busy: boolean;
  /** A decision that was already made still holds. */
  cancelRequested: boolean;
  /** Who has approved and who is still needed. Undefined: one approval is enough. */
  approvals: string | undefined;
  start: "no" | "yes";
  /** The `plan apply` that started a held plan. */
  startedBy?: DecisionArgs;
  waitForDevicesMs: number | undefined;
  /** The server has said that the gate may make it wait, so that is asked before a scheduled start. */
  hasCalendars: boolean;
  /** Only the gate holds the plan. */
  isDeferred: boolean;
  /** Counts the signals that a calendar has changed. */
  calendarChanges: number;
  /** The window that it waits for. */
  opening: string | undefined;
  /** Paused or unreachable devices that are being waited for, with the end of the wait. */
  readonly awaited: Map<string, number>;
  /** Transactions that run now; the handle is there once the child has started. */
  readonly running: Map<string, ChildWorkflowHandle<typeof applyTransaction> | undefined>;
  /** The running child that holds all transactions of a rollout. */
  rollout: ChildWorkflowHandle<typeof rollOut> | undefined;
  /** The transactions of that child, if the plan is small enough for a cancel to ask each for its decision. */
  hosted: readonly string[];
  /** Transactions that have not been started, while the plan is applied. */
  unstarted: number;
  revision: number | undefined;
}

export function newPlanRun(input: PlanAndApplyInput): PlanRun {
  return {
    input,
    state: PlanState.planning,
    busy: false,
    cancelRequested: false,
    stored: undefined,
    approvals: undefined,
    start: "no",
    window: ANY_TIME,
    waitForDevicesMs: input.retry?.waitForDevicesMs,
    hasCalendars: false,
    isDeferred: false,
    calendarChanges: 0,
    opening: undefined,
    awaited: new Map(),
    names: new Map(),
    others: { changed: 0, failed: 0 },
    running: new Map(),
    rollout: undefined,
    hosted: [],
    unstarted: 0,
    outcomes: [],
    reason: undefined,
    revision: undefined,
  };
}

/** A flag that handlers set while the caller awaits; read through a call, because the compiler keeps what it saw before. */
export function isCancelRequested(run: PlanRun): boolean {
  return run.cancelRequested;
}

export function isOver(run: PlanRun): boolean {
  return run.cancelRequested || FINAL_PLAN_STATES.has(run.state);
}

export function directionOf({ source }: PlanAndApplyInput): PlanDirection {
  switch (source.kind) {
    case "change":
    case "procedure":
      return "change";
    case "drift":
      return source.direction;
    case "host":
      return "export";
  }
}

/** Every change of state is journalled; the journal, not the workflow, is what lists and audit read. */
export async function enter(run: PlanRun, state: PlanState, decision?: DecisionArgs): Promise<void> {
  enterRecorded(run, state);
  await graph.recordPlanState({
    plan: run.input.plan,
    state,
    decision: state === PlanState.applying ? run.startedBy : decision,
    revision: run.revision,
    outcomes: run.outcomes,
    reason: run.reason,
    causes: run.causes,
    retry: run.input.retry?.id,
  });
}

export function finish(run: PlanRun, evidence: Pick<PlanEvidence, "results" | "counts">): Promise<void> {
  return enter(run, finalPlanState({ ...evidence, revision: run.revision, others: run.others }));
}

/** For a state that the journal has entered already, in the record that led to it. */
export function enterRecorded(run: PlanRun, state: PlanState): void {
  run.state = state;
  upsertSearchAttributes({ TenurePhase: [state] });
  showPlan(run);
}

export function resultOf(run: PlanRun): PlanResult {
  return {
    plan: run.input.plan,
    digest: run.stored?.digest,
    direction: directionOf(run.input),
    state: run.state,
    revision: run.revision,
    outcomes: run.outcomes,
  };
}

export function progressOf(run: PlanRun): PlanProgress {
  const outcomes = new Map(run.outcomes.map((outcome) => [outcome.device, outcome]));
  return {
    plan: run.input.plan,
    state: run.state,
    digest: run.stored?.digest,
    waitingFor: waitingFor(run),
    ...(waitsOnlyForItself(run) && { waitsOnlyForItself: true }),
    transactions: [...run.running.keys()],
    rollout: run.rollout && workflowId.rollOut(attemptId(run.input)),
    devices: headOf(run.input.source.devices).map((device) => {
      const outcome = outcomes.get(device);
      return { device, phase: outcome === undefined ? "waiting" : "done", outcome };
    }),
  };
}

function waitsOnlyForItself({ state, rollout, awaited }: PlanRun): boolean {
  return state === PlanState.applying && rollout === undefined && awaited.size === 0;
}

function waitingFor(run: PlanRun): string | undefined {
  switch (run.state) {
    case PlanState.waiting:
      return approvalWaitText(run.stored?.digest ?? "", run.approvals);
    case PlanState.held:
      return run.opening ?? heldText(run.window, run.input.timing.zone);
    case PlanState.applying: {
      if (run.input.source.kind === "procedure") return "its steps";
      if (run.rollout !== undefined) return `child workflow ${workflowId.rollOut(attemptId(run.input))}`;
      const [deadline] = run.awaited.values();
      if (deadline !== undefined) {
        const names = namesText([...run.awaited.keys()].map((device) => nameOf(run, device)));
        return `${names} to be reachable and not paused, until ${timestampText(deadline, run.input.timing.zone)}`;
      }
      const transactions = run.running.size + run.unstarted;
      return transactions === 0 ? undefined : counted(transactions, "transaction");
    }
    default:
      return undefined;
  }
}

export function nameOf(run: PlanRun, device: string): string {
  return run.names.get(device) ?? device;
}

/** Keeps the names for messages. */
export function withoutNames(run: PlanRun, devices: readonly NamedDevice[]): readonly TransactionDevice[] {
  for (const { device, name } of devices) run.names.set(device, name);
  return devices.map(({ device, section, operations }) => ({ device, section, operations }));
}

export function attemptOf({ input: { plan, retry, source } }: PlanRun): PlanAttempt {
  return { plan, retry: retry && { id: retry.id, devices: source.devices } };
}

export function showPlan(run: PlanRun): void {
  // A child's report says what it waits for.
  setCurrentDetails(planDetails(run, run.child === undefined ? waitingFor(run) : undefined));
}
