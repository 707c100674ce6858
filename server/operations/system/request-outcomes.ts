/** A request that starts a run is audited as `started`. This adds the entry with its result, which replaces that one. */
import type { ApiErrorBody } from "../../../contract/api/common.ts";
import type { AuditEntry, AuditEvent } from "../../../contract/api/identity/views.ts";
import type { RunView } from "../../../contract/api/system/runs.ts";
import { FailureType } from "../../../contract/failure.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { auditNames, auditText } from "../../base/identity/audit-text.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { submissionOfPlan } from "../../base/new-id.ts";
import { RequestError } from "../../base/request-error.ts";
import { planCredit } from "../../base/stored/plan-credit.ts";
import { planSubject } from "../../base/stored/plan-subject.ts";
import { waitForSubmission } from "../../delivery/changes/submission-state.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { getRun } from "../devices/runs.ts";

type Outcome = Partial<AuditEvent> & Pick<AuditEvent, "result">;
type ViewRun = (id: string) => Promise<RunView<unknown>>;

interface DeviceResult {
  readonly device: string;
  readonly kind?: string;
  readonly message?: string;
}

/** Tenure said no. With any other code, it tried and did not succeed. */
const REFUSALS: ReadonlySet<string> = new Set([
  FailureType.refused,
  FailureType.notImported,
  FailureType.stale,
  FailureType.pending,
  FailureType.unsupportedField,
  FailureType.invalidArgument,
  FailureType.failedPrecondition,
  FailureType.capabilityMissing,
  FailureType.limitExceeded,
]);

export class RequestOutcomes {
  readonly #context: RequestContext;
  readonly #localRuns = new Map<string, ViewRun>();
  /** By run. A request must not get two results. */
  readonly #recording = new Map<string, Promise<void>>();

  constructor(context: RequestContext) {
    this.#context = context;
  }

  /** For a kind of run that is no workflow. */
  follow(kind: string, view: ViewRun): void {
    this.#localRuns.set(kind, view);
  }

  /** Returns the function that stops it. */
  start(): () => Promise<void> {
    const { store, tasks } = this.#context;
    return tasks.start("request-results", async ({ attempt }) => {
      for (const { run = "" } of store.audit.unfinished()) await attempt(run, () => this.record(run));
    }).stop;
  }

  /** Does nothing while the run goes on, or if its result is recorded. `id` is that of the run or of its plan. */
  async record(id: string): Promise<void> {
    const request = this.#context.store.audit.unfinished().find(({ run, change }) => id === run || id === change);
    const run = request?.run;
    if (request === undefined || run === undefined) return;
    await getOrCreate(this.#recording, run, () =>
      this.#record(run, request).finally(() => this.#recording.delete(run)),
    );
  }

  async #record(run: string, { id: _id, time: _time, ...request }: AuditEntry): Promise<void> {
    const ended = request.change === undefined ? this.#ofRun(run) : this.#ofSubmission(run, request.change);
    const outcome = await ended.catch(forgotten);
    if (outcome === undefined) return;
    await this.#context.store.audit.record({ ...request, ...outcome, subject: request.subject ?? outcome.subject });
  }

  /** It ends with its plan, whose own entries follow. */
  async #ofSubmission(run: string, plan: string): Promise<Outcome | undefined> {
    const { store, temporal } = this.#context;
    const stored = await store.plan(plan);
    if (stored !== undefined && stored.state !== PlanState.planning) return this.#ofPlan(stored.plan);
    if ((await temporal.state(run))?.kind === "running") return undefined;
    const view = await waitForSubmission(this.#context, submissionOfPlan(plan) ?? plan, 0);
    if (view.kind === "failed") return { ...ofError(view.error), subject: view.submission };
    return view.kind === "compiled" ? { result: "ok", subject: view.submission } : undefined;
  }

  async #ofPlan(plan: PlanRecord): Promise<Outcome> {
    const { change, title, comment } = await planCredit(this.#context, plan);
    const { devices, services } = await planSubject(this.#context, plan);
    return {
      result: "ok",
      subject: plan.plan,
      change,
      title: auditText(title),
      ticket: auditText(comment),
      devices: auditNames(devices),
      services: auditNames(services),
    };
  }

  async #ofRun(run: string): Promise<Outcome | undefined> {
    const [kind = "", id = ""] = run.split(/\/(.*)/u);
    const view = await (this.#localRuns.get(kind)?.(id) ?? getRun(this.#context, { kind, id }, 0));
    if (view.kind === "running") return undefined;
    if (view.kind === "failed") return ofError(view.error);
    const failures = failedDevices(view.result);
    const [first] = failures;
    if (first === undefined) return { result: "ok" };
    const name = (await this.#context.store.device(first.device))?.name ?? first.device;
    const detail = `${counted(failures.length, "device")} failed. ${name}: ${first.message ?? ""}`;
    return { result: "failed", detail: auditText(detail) };
  }
}

function ofError({ code, message, diagnostics = [] }: ApiErrorBody): Outcome {
  const causes = diagnostics.filter((each) => each.severity === "error" && !message.includes(each.message));
  const detail = [message, ...causes.map((each) => each.message)].join("; ");
  return { result: REFUSALS.has(code) ? "refused" : "failed", code, detail: auditText(detail) };
}

/** A run on several devices completes even if all of them fail. */
function failedDevices(result: unknown): readonly DeviceResult[] {
  const { failures = [], outcomes = [] } = result as Partial<Record<"failures" | "outcomes", readonly DeviceResult[]>>;
  return [...failures, ...outcomes.filter(({ kind }) => kind === "failed")];
}

/** A restart ends the server's own runs, and Temporal keeps a workflow only for some time. */
function forgotten(error: unknown): Outcome {
  if (!(error instanceof RequestError) || error.status !== 404) throw error;
  return { result: "failed", code: error.body.code, detail: `its result is unknown: ${error.message}` };
}
