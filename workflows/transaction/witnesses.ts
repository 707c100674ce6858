/** Reads the witnesses of a transaction. They are not locked, and their configuration is not read. */
import { condition } from "@temporalio/workflow";
import type { StateVerdict } from "../../contract/activities/transaction.ts";
import type { StateOutcome } from "../../contract/workflows/state.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { StateSubject } from "../../plan/state/state-report.ts";
import { stateControl } from "../activity-proxies.ts";
import { workflowNow } from "../clock.ts";
import type { ApplyDisplay } from "../display/apply-display.ts";
import { named } from "../display/ui-text.ts";
import { NO_ANSWER, deviceState } from "../read/device-state.ts";
import { type TransactionState, isAborting } from "./transaction-state.ts";

interface WitnessReads {
  /** The latest read that was asked for. */
  last: Promise<unknown>;
  /** A read that has not begun. */
  next?: Promise<StateOutcome> | undefined;
}

/** The transactions of a rollout share its display, and so their reads. */
const READS = new WeakMap<ApplyDisplay, Map<string, WitnessReads>>();

/** A neighbor that is down must not hold up the change for long. */
const OPTIONAL_READ_MS = 60_000;

export interface WitnessRound {
  readonly side: "before" | "after";
  /** Those whose loss fails the plan, or the others. */
  readonly checked: boolean;
  /** Epoch milliseconds. A witness that has not answered by then is unreadable. */
  readonly until: number;
  /** Since the first round of health checks. */
  readonly elapsedMs?: number;
  /** The changed devices are being read at the same time. The comparison waits for that. */
  readonly beside?: Promise<void> | undefined;
}

/** Returns what is wrong: before the write an unreadable witness, and after it also a loss. */
export async function compareWitnesses(state: TransactionState, round: WitnessRound): Promise<StateVerdict> {
  const all = state.runs.flatMap(({ witnesses = [] }) => witnesses);
  const witnesses = all.filter(
    ({ device, checked = false }) => checked === round.checked && state.unreadWitnesses?.has(device) !== true,
  );
  const sharesLosses =
    round.checked && state.runs.some((run) => (round.side === "before" ? run.sharesLosses : run.lostPrefixes));
  if ((witnesses.length === 0 && !sharesLosses) || isAborting(state)) return {};
  const answers = new Map<string, StateOutcome>();
  for (const witness of witnesses) void nextRead(state, witness).then((read) => answers.set(witness.device, read));
  const isOptional = round.side === "before" && witnesses.every(({ isDefault }) => isDefault);
  await condition(
    () => answers.size === witnesses.length || isAborting(state),
    Math.max(1, Math.min(round.until - workflowNow(), isOptional ? OPTIONAL_READ_MS : Infinity)),
    named("limit on waiting for the witnesses"),
  );
  if (round.beside !== undefined) await round.beside;
  if (isAborting(state)) return {};
  const reads = witnesses.map(
    ({ device }): StateOutcome =>
      answers.get(device) ?? { kind: "failed", device, code: "unreachable", message: NO_ANSWER },
  );
  const verdict = await stateControl.compareWitnesses({
    transaction: state.input.transaction,
    side: round.side,
    reads,
    elapsedMs: round.elapsedMs,
  });
  if (verdict.unread !== undefined) state.unreadWitnesses = new Set(verdict.unread);
  return verdict;
}

/** A read that begins after this call. A witness has one session at a time, however many transactions ask. */
function nextRead(
  { display }: TransactionState,
  { device, prefixes }: Pick<StateSubject, "device" | "prefixes">,
): Promise<StateOutcome> {
  const byDevice = getOrCreate(READS, display, () => new Map<string, WitnessReads>());
  const reads = getOrCreate(byDevice, device, (): WitnessReads => ({ last: Promise.resolve() }));
  reads.next ??= reads.last.then(() => {
    reads.next = undefined;
    return deviceState({ query: { tables: true, prefixes } }, device, { verb: "witness", attempts: 2 });
  });
  reads.last = reads.next;
  return reads.next;
}
