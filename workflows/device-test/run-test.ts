/** An approved device test becomes two transactions: one is left to roll back, one is confirmed and then undone. A walk precedes them. */
import { isStored } from "../../contract/list.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { attemptId } from "../../contract/workflows.ts";
import type { ApplyTransactionResult, TestRound } from "../../contract/workflows/transaction.ts";
import { endsTest, testReport } from "../../plan/device-test/report.ts";
import type { TestTerms } from "../../plan/device-test/terms.ts";
import { awaitDevice, deviceDeadline } from "../plan/await-devices.ts";
import type { MadePlan } from "../plan/make-plan.ts";
import { type PlanRun, enter, nameOf } from "../plan/plan-run.ts";
import { runTransaction, transactionInput } from "../plan/run-transactions.ts";

export async function runTest(run: PlanRun, made: MadePlan, { timerSeconds, port, walk }: TestTerms): Promise<void> {
  const [device] = isStored(made.devices) ? [] : made.devices;
  if (device === undefined) throw new RangeError("a device test needs one device");
  const timing = { ...run.input.timing, confirmWindowMs: timerSeconds * 1000 };
  const round = (test: TestRound, transaction: string): Promise<ApplyTransactionResult> =>
    runTransaction(run, {
      ...transactionInput(run, made, { transaction, devices: [device], body: undefined }),
      timing,
      test,
      testPort: port,
    });
  const rounds: readonly TestRound[] = [...(walk === undefined ? [] : (["walk"] as const)), "rollback", "confirm"];
  run.unstarted = rounds.length;
  await enter(run, PlanState.applying);
  const deadline = deviceDeadline(run);
  if (deadline !== undefined) await awaitDevice(run, device, deadline);

  const results: ApplyTransactionResult[] = [];
  for (const each of rounds) {
    const result = await round(each, each === "confirm" ? attemptId(run.input) : `${attemptId(run.input)}/${each}`);
    results.push(result);
    if (!isComplete(result) || result.findings?.some(({ steps }) => endsTest(steps)) !== false) break;
  }
  const last = results.at(-1);
  if (last === undefined) throw new RangeError("a device test has a round");
  const name = nameOf(run, device.device);
  const test = testReport(
    name,
    results.flatMap(({ findings = [] }) => findings),
  );
  const failure = test.steps.find(({ verdict }) => verdict === "failed");
  const cause = failure === undefined ? undefined : `the test of ${name} failed at step ${failure.step}`;
  // The latest round that wrote says what the device holds. Recovery may still change an unknown outcome.
  const written = results.filter(({ outcomes }) => outcomes.some(({ kind }) => kind !== "not-applied")).at(-1) ?? last;
  run.outcomes = written.outcomes.map((outcome) => {
    if (outcome.kind === "unknown") return outcome;
    const message = written.kind === "partial" ? outcome.message : undefined;
    return { ...outcome, message, test, transaction: undefined };
  });
  if (last.kind === "cancelled") run.reason ??= last.reason;
  else run.reason = isComplete(last) ? cause : [cause, last.reason].filter(Boolean).join("; ");
  await enter(run, isComplete(last) && test.passed ? PlanState.applied : last.kind);
}

/** Release 0.11 marked a complete round only by this reason. It is a value in stored histories, and never printed from here. */
const COMPLETE_IN_0_11 = "the device test undoes its change";

/** The round ran to its end, and the device is restored. */
function isComplete({ kind, reason, causes = [] }: ApplyTransactionResult): boolean {
  return kind === "aborted" && (causes.some(({ code }) => code === "test-undone") || reason === COMPLETE_IN_0_11);
}
