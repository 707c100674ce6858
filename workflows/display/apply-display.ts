/**
 * Keeps the current details of a transaction or rollout up to date, and reports them to its plan, which cannot query a
 * child. No step of a transaction waits for a report.
 */
import { CancellationScope, condition, getExternalWorkflowHandle, setCurrentDetails } from "@temporalio/workflow";
import { workflowId } from "../../contract/workflows.ts";
import { APPLY_REPORT_SIGNAL, type ApplyReport, type Captioned } from "../../contract/workflows/apply-report.ts";
import { workflowNow } from "../clock.ts";
import { untilIdle } from "../until-idle.ts";
import { heading, reportParagraphs } from "./report-text.ts";
import { named } from "./ui-text.ts";

/** A plan's workflow never continues as new, so its history must hold all reports. */
const MAX_REPORTS = 1_000;

/** 2 s at first, 12 s after 100 reports, 92 s after 300. All reports together take four days. */
function pauseMs(reports: number): number {
  return 2_000 + reports ** 2;
}

interface Source extends Captioned {
  readonly kind: "Transaction" | "Rollout";
  readonly plan: string;
  /** Reports that earlier runs of the workflow sent. */
  readonly reports?: number | undefined;
  readonly read: () => ApplyReport;
}

export class ApplyDisplay {
  reports: number;
  readonly #source: Source;
  #isOutdated = false;
  #isClosed = false;
  #sent = "";
  /** The start counts as a report, so a plan that is applied quickly sends none. */
  #sentAt = workflowNow();
  #reporting: Promise<void> | undefined;

  constructor(source: Source) {
    this.#source = source;
    this.reports = source.reports ?? 0;
  }

  /** Cheap to call for each device: changes are rendered together. */
  update(): void {
    if (this.#isOutdated) return;
    this.#isOutdated = true;
    void CancellationScope.nonCancellable(async () => {
      await untilIdle();
      this.#isOutdated = false;
      this.#render();
      if (this.#reporting === undefined && this.#hasNews()) this.#reporting = this.#reportNews();
    });
  }

  /** Call it before the run ends. The result gives the plan the outcomes, but not the failed attempts. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#reporting;
    this.#render();
    const hasFailures = this.#source
      .read()
      .devices.some(({ failure, standing }) => failure !== undefined || standing === "failed");
    if (hasFailures && this.#source.caption !== undefined) await this.#send();
  }

  #render(): void {
    const { kind, plan, caption, read } = this.#source;
    setCurrentDetails([heading(`${kind} of plan ${plan}`, caption), ...reportParagraphs(read())].join("\n\n"));
  }

  #hasNews(): boolean {
    if (this.#source.caption === undefined || this.#isClosed || this.reports >= MAX_REPORTS) return false;
    return JSON.stringify(this.#source.read()) !== this.#sent;
  }

  async #reportNews(): Promise<void> {
    while (this.#hasNews()) {
      const waitMs = this.#sentAt + pauseMs(this.reports) - workflowNow();
      if (waitMs > 0) await condition(() => this.#isClosed, waitMs, named("next progress report"));
      if (!this.#isClosed) await this.#send();
    }
    this.#reporting = undefined;
  }

  async #send(): Promise<void> {
    const report = this.#source.read();
    this.#sent = JSON.stringify(report);
    this.#sentAt = workflowNow();
    this.reports += 1;
    const plan = getExternalWorkflowHandle(workflowId.planAndApply(this.#source.plan));
    // The plan's workflow may have been terminated.
    await plan.signal(APPLY_REPORT_SIGNAL, report).catch(() => undefined);
  }
}
