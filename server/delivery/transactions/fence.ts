/**
 * The fence that a worker asks before each write. Passing it journals the write, in one step with the check of the
 * decision: once a transaction is aborted, a device whose state is `intended` will never get a commit from it.
 */
import { PlanState } from "../../../contract/plan-state.ts";
import {
  type Claim,
  type DeviceProgress,
  type FenceQuestion,
  type FenceRefusal,
  type JobAnswer,
  type ReportedFacts,
  type TransactionHeader,
  type WriteKind,
  completesWrite,
  isUndoingRest,
} from "../../../contract/transaction-record.ts";
import { stillNeeded } from "../../../plan/approval/approvals.ts";
import { replyTimeouts } from "../../../plan/device/profile/write-rules.ts";
import { givenApprovals } from "../../../graph/reads/plan-reads.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { rollbackDeadline } from "../../inventory/transactions/device-progress.ts";
import type { OpenDevice } from "../../../graph/transactions/transaction-journal.ts";
import { reasonFacts, reasonsLine } from "../../../plan/review/reason.ts";
import { writeStoppedBy } from "../plans/guards.ts";
import { awaitOtherEnds } from "./other-ends.ts";
import { timestampText } from "../../../plan/text/time-text.ts";

/** How long a step of an open transaction waits for a graph that is being opened or rebuilt. */
export const GRAPH_PATIENCE_MS = 3_000;

export async function askFence(store: GraphStore, question: FenceQuestion): Promise<JobAnswer> {
  const { transaction, device, token, write } = question;
  await awaitOtherEnds(store.transactions, question);
  const record = store.transactions.find(transaction);
  const progress = record?.devices[device];
  const asked = record && progress && { record, progress };
  const decided = asked && decisionRefusal(asked, write);
  if (asked !== undefined && decided === undefined && precedesDecision(asked, write)) {
    // The worker holds a session and the device's locks. It retries, until the transaction runs out of time and aborts.
    await store.graph.requireWithin(GRAPH_PATIENCE_MS);
    const unapproved = await approvalRefusal(store, asked.record, asked.record.timing.zone);
    const isExcused = unapproved?.code === "expired" && completesWrite(write);
    const refusal = (isExcused ? undefined : unapproved) ?? (await guardRefusal(store, asked, write));
    if (refusal !== undefined) return store.claim.confirm().then(() => ({ refusal }));
  }
  return store.transactions.advance(question, (open, now) => {
    const refusal = decided ?? decisionRefusal(open, write);
    if (refusal !== undefined) return refusal;
    if (precedesDecision(open, write) && !store.locks.holds(token, `device/${device}`))
      return { code: "lock-lost", message: `transaction ${transaction} no longer holds the lock of the device` };
    return journalled(open, write, now);
  });
}

/** Records what a worker learned. */
export async function reportFacts(
  { transactions }: Pick<GraphStore, "transactions">,
  claim: Claim,
  { sessions, ...facts }: ReportedFacts,
): Promise<JobAnswer> {
  // First, so that a later claim either sees the session or makes this report fail.
  if (sessions !== undefined) await transactions.recordSessions(claim, sessions);
  return transactions.advance(claim, ({ record, progress }, now) => {
    if (facts.commands !== undefined) return { ...facts, activeAt: now, ...latestRollback({ record, progress }, now) };
    const startedTimer =
      facts.commit === "effective" && progress.commit !== "effective" && progress.commitClass !== "direct";
    return startedTimer ? { ...facts, rollbackBy: rollbackDeadline(record.timing, now) } : facts;
  });
}

/** Undefined: the plan is being applied under complete, unexpired approvals of this digest. */
export async function approvalRefusal(
  store: GraphStore,
  { plan, digest }: Pick<TransactionHeader, "plan" | "digest">,
  zone: string | undefined,
): Promise<FenceRefusal | undefined> {
  const unapproved = (why: string): FenceRefusal => ({ code: "unapproved", message: `plan ${plan} ${why}` });
  const view = await store.plan(plan);
  if (view === undefined) return unapproved("does not exist");
  if (view.plan.digest !== digest) return unapproved("does not match the approved digest");
  if (view.state !== PlanState.applying) return unapproved(`is ${view.state}, not applying`);
  const approvals = await store.approvals(plan);
  if (lacksApprovals(view, approvals)) return unapproved("lacks approvals");
  const expires = Math.min(...approvals.flatMap((each) => (each.kind === "approval" ? (each.expires ?? []) : [])));
  if (expires > store.transactions.now()) return undefined;
  const message = `the approval of plan ${plan} expired at ${timestampText(expires, zone)}. Run: tenure plan refresh ${plan}`;
  return { code: "expired", message };
}

export function lacksApprovals({ plan }: PlanView, approvals: Parameters<typeof givenApprovals>[0]): boolean {
  return stillNeeded(plan.approval ?? { approvals: 1 }, givenApprovals(approvals)).approvals > 0;
}

async function guardRefusal(store: GraphStore, open: OpenDevice, write: WriteKind): Promise<FenceRefusal | undefined> {
  const reasons = await writeStoppedBy(store, open, write);
  const [first] = reasons;
  return first && { code: "paused", message: reasonsLine(reasons), reason: reasonFacts(first) };
}

/** The other writes carry out the decision: a pause or expiry does not stop them, and they do not read the graph. */
function precedesDecision({ record, progress }: OpenDevice, write: WriteKind): boolean {
  return write === "confirm" ? progress.commitClass !== "two-phase" || record.test === "confirm" : write !== "undo";
}

function decisionRefusal({ record, progress }: OpenDevice, write: WriteKind): FenceRefusal | undefined {
  const { transaction, decision } = record;
  if (progress.outcome !== undefined)
    return { code: "decided", message: `transaction ${transaction} is finished with the device` };
  if (write === "undo" && isUndoingRest(progress)) return undefined;
  const needed = precedesDecision({ record, progress }, write) ? undefined : "confirm";
  if (write === "undo" ? decision !== "confirm" : decision === needed) return undefined;
  return {
    code: "decided",
    message: `transaction ${transaction} is ${decision === undefined ? "undecided" : `decided ${decision}`}`,
  };
}

function journalled({ record, progress }: OpenDevice, write: WriteKind, now: number): Partial<DeviceProgress> {
  switch (write) {
    case "edit":
      return { edited: true };
    case "commit": {
      const commits = progress.commits + 1;
      const commitId = `${record.transaction}/${progress.device}/${commits}`;
      const sent = { state: "sent", commit: "unanswered", cancelled: false, commits, commitId, sentAt: now } as const;
      return { ...sent, ...latestRollback({ record, progress }, now) };
    }
    case "confirm":
      return { confirm: "unanswered" };
    case "undo":
    case "save":
      return {};
  }
}

/** For a commit that is sent now. The device may start its timer as late as its reply. */
function latestRollback({ record, progress }: OpenDevice, now: number): Pick<DeviceProgress, "rollbackBy"> {
  if (progress.commitClass === "direct") return {};
  const delay = Math.min(replyTimeouts(progress.reference).commitMs, record.timing.confirmWindowMs);
  return { rollbackBy: rollbackDeadline(record.timing, now + delay) };
}
