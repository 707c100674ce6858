/**
 * One round of a device test, inside a transaction. The transaction always ends in an abort, so the ordinary undo
 * restores the device, and so does recovery after an interruption.
 */
import { condition, executeChild } from "@temporalio/workflow";
import type { ProbeRequest } from "../../contract/activities/transaction.ts";
import { isHistoryFull } from "../fleet/history-limit.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { ApplyTransactionResult, TestRound } from "../../contract/workflows/transaction.ts";
import {
  STEP_OF,
  type TestFindings,
  type TestProbe,
  type TestStep,
  type WalkPosition,
  endsTest,
} from "../../plan/device-test/report.ts";
import { transactionControl } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { activitiesFor } from "../transaction/batches.ts";
import { saveDevice } from "../transaction/save-device.ts";
import {
  type DeviceRun,
  type TransactionState,
  enterPhase,
  enterStep,
  isAborting,
} from "../transaction/transaction-state.ts";
import { named } from "../display/ui-text.ts";

const ROUND_OVER = "the device test undoes its change";

export class TestRun {
  readonly #state: TransactionState;
  readonly #round: TestRound;
  readonly #findings: TestFindings[] = [];
  #token = 0;
  #maySave = false;

  constructor(state: TransactionState, round: TestRound) {
    this.#state = state;
    this.#round = round;
  }

  /** The steps before the decision. */
  async write(token: number): Promise<void> {
    const [run] = this.#state.runs;
    this.#token = token;
    if (run !== undefined) await (this.#round === "walk" ? this.#walk(run) : this.#writeTo(run));
    this.#state.abort ??= {
      kind: "aborted",
      reason: ROUND_OVER,
      causes: [{ code: "test-undone", message: ROUND_OVER }],
    };
  }

  /** Each activity is one session, and says where the next goes on. */
  async #walk(run: DeviceRun): Promise<void> {
    enterStep(this.#state, "writing");
    enterPhase(this.#state, [run], "writing");
    let position: WalkPosition | undefined = { file: 0, line: 0 };
    while (position !== undefined && !isAborting(this.#state) && !isHistoryFull()) {
      if (!(await this.#probe(run, "walk", { position }))) return;
      position = this.#findings.at(-1)?.walk?.next;
    }
    if (position !== undefined)
      this.#note({ step: "walk", verdict: "failed", detail: "it was stopped before its end" });
  }

  async #writeTo(run: DeviceRun): Promise<void> {
    const state = this.#state;
    const passes = async (probe: TestProbe): Promise<boolean> => !isAborting(state) && (await this.#probe(run, probe));
    const timer = named(`wait for the rollback timer of ${run.name}`);
    const outlastsTimer = async (): Promise<boolean> =>
      !(await condition(() => isAborting(state), this.#waitMs(), timer));
    if (this.#round === "rollback" && run.commitClass === "direct") {
      for (const step of ["rollback", "confirm"] as const)
        this.#note({ step, verdict: "skipped", detail: "the device has no confirmed commit" });
      return;
    }
    enterStep(state, "writing");
    enterPhase(state, [run], "writing");
    if (!(await passes("locks")) || !(await passes("validation"))) return;
    if (!(await passes(this.#round === "rollback" ? "commit-unconfirmed" : "commit"))) return;
    enterStep(state, "verifying");
    enterPhase(state, [run], "verifying");
    if (this.#round === "rollback") {
      if (run.commitClass === "self-guarded" || (await outlastsTimer())) await passes("read-rollback");
      return;
    }
    if (run.commitClass === "two-phase" && !(await passes("confirm"))) return;
    if (run.commitClass !== "direct" && !((await outlastsTimer()) && (await passes("read-confirm")))) return;
    if (isAborting(state)) return;
    // Recovery restores running but does not save. This condition outlives an interruption.
    this.#maySave = run.isSaved === true;
    const message = `a device test may have left its value in the startup configuration. Run: tenure device save ${run.name}`;
    if (this.#maySave)
      await transactionControl(state.input.timing).recordSaving({
        device: run.device,
        result: { kind: "failed", message },
      });
    await this.#probe(run, "save");
    // A pause or an expired approval forbids the second save too.
    if (this.#findings.at(-1)?.fenced === true) this.#maySave = false;
  }

  /** The steps after the undo. */
  async finish(result: ApplyTransactionResult): Promise<ApplyTransactionResult> {
    const [run] = this.#state.runs;
    const [outcome] = result.outcomes;
    if (run !== undefined && outcome !== undefined) {
      if (result.kind === "partial") {
        const saved = this.#maySave ? `. Then run: tenure device save ${run.name}` : "";
        this.#note({ step: "restore", verdict: "failed", detail: `${outcome.message ?? outcome.kind}${saved}` });
      } else if (outcome.kind !== "not-applied") await this.#probe(run, "read-restored");
      if (result.kind !== "partial") await this.#saveAgain(run);
      const parts = this.#findings.flatMap(({ walk }) => walk?.part ?? []);
      if (parts.length > 0) await this.#probe(run, "walk-report", { parts });
    }
    return { ...result, findings: this.#findings };
  }

  async #saveAgain(run: DeviceRun): Promise<void> {
    const step = "save-restored";
    const first = this.#findings.flatMap(({ steps }) => steps).find((each) => each.step === "save");
    if (!this.#maySave) {
      if (first !== undefined) this.#note({ step, verdict: "skipped", detail: "the test value was not saved" });
      return;
    }
    const failure = await executeChild(saveDevice, {
      args: [{ device: run.device, mode: "once", isTest: true, plan: this.#state.input.plan }],
      workflowId: workflowId.saveDevice(run.device, this.#state.input.transaction),
      staticSummary: `save ${run.name}`,
    }).then(
      (saved) => (saved.kind === "failed" || saved.kind === "withheld" ? saved.message : undefined),
      (error: unknown) => `${failureText(error).message}. Run: tenure device save ${run.name}`,
    );
    if (failure !== undefined)
      this.#note({ step, verdict: "failed", detail: `startup may hold the test value: ${failure}` });
    else if (first?.verdict === "unverified") this.#note({ ...first, step });
    else await this.#probe(run, "read-saved");
  }

  /** Longer than the journal allows a device for its rollback. */
  #waitMs(): number {
    const { confirmWindowMs } = this.#state.input.timing;
    return confirmWindowMs + Math.max(3_000, Math.ceil(confirmWindowMs / 8));
  }

  #note(step: TestStep): void {
    this.#findings.push({ steps: [step] });
  }

  async #probe(
    run: DeviceRun,
    probe: TestProbe,
    walk: Pick<ProbeRequest, "position" | "parts"> = {},
  ): Promise<boolean> {
    const state = this.#state;
    const batch = { transaction: state.input.transaction, token: this.#token, devices: [run.device] };
    const found = await activitiesFor(state, `test ${probe}`, [run])
      .testDevice({ ...batch, ...walk, probe, waitMs: this.#waitMs(), port: state.input.testPort })
      .catch((error: unknown): TestFindings => {
        const detail = `the worker was lost: ${failureText(error).message}`;
        return { steps: [{ step: STEP_OF[probe], verdict: "failed", detail }] };
      });
    this.#findings.push(found);
    if (found.ended !== undefined) state.abort ??= { kind: found.ended, reason: found.steps.at(-1)?.detail ?? "" };
    return !endsTest(found.steps);
  }
}
