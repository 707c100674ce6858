import type { ApiErrorBody, RetriedStep } from "../../contract/api/common.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { RunKind, RunResult } from "../../contract/api/devices/run-results.ts";
import type { BackupView, PruneView } from "../../contract/api/history/maintenance.ts";
import type { SubmissionView } from "../../contract/api/changes/views.ts";
import type { SyncReport } from "../../contract/api/sources/views.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import { CliError } from "../cli-error.ts";
import { remoteOrigins } from "../remote/server-access.ts";
import type { Session } from "./session.ts";

/** Short, so that a wait for a lock is reported promptly. */
const WAIT_SECONDS = 2;
/** How long the server may be unreachable during a wait. The work continues while it restarts. */
const PATIENCE_MS = 60_000;
const PAUSE_MS = 500;

type RunResults = { [Kind in RunKind]: RunResult<Kind> } & { prune: PruneView; backup: BackupView; sync: SyncReport };

/** Waits for a run, such as `import/i-..`, to end. Rejects with its failure. */
export async function waitForRun<Kind extends keyof RunResults>(
  session: Session,
  kind: Kind,
  run: string,
  what: string,
): Promise<RunResults[Kind]> {
  const query = { wait: WAIT_SECONDS };
  const id = run.slice(run.indexOf("/") + 1);
  const poll = () =>
    kind === "prune" || kind === "backup"
      ? session.api.call("GET /v1/runs/upkeep/:id", { params: { id }, query })
      : kind === "sync"
        ? session.api.call("GET /v1/runs/sync/:id", { params: { id }, query })
        : session.api.call("GET /v1/runs/:kind/:id", { params: { kind, id }, query });
  session.progress.show(what);
  for (;;) {
    const view = await patiently<RunView<unknown>>(session, poll);
    if (view.kind === "failed") throw new CliError(view.error);
    if (view.kind === "completed") return view.result as RunResults[Kind];
    tellRetries(session, view.retrying);
    session.progress.show(runningText(what, view));
  }
}

/** Waits until a submission has become a plan or a proposal. Rejects with its failure. */
export async function waitForSubmission(
  session: Session,
  submission: string,
): Promise<Extract<SubmissionView, { readonly kind: "planned" | "compiled" }>> {
  session.progress.show("planning");
  for (;;) {
    const view = await patiently(session, () =>
      session.api.call("GET /v1/submissions/:submission", { params: { submission }, query: { wait: WAIT_SECONDS } }),
    );
    if (view.kind === "failed") throw new CliError(view.error);
    if (view.kind === "planned") session.seen.createdPlan = view.plan.plan;
    if (view.kind !== "running") return view;
    tellRetries(session, view.retrying);
    session.progress.show(runningText("planning", view));
  }
}

type Running = Pick<Extract<SubmissionView, { readonly kind: "running" }>, "waitsFor" | "progress">;

function runningText(what: string, { waitsFor, progress }: Running): string {
  const text = waitsFor === undefined ? what : `waiting for ${waitsFor}`;
  if (progress === undefined) return text;
  const { done, total, step } = progress;
  const parts = [total > 1 ? `${String(done)} of ${String(total)} devices done` : [], step ?? []].flat();
  return parts.length === 0 ? text : `${text}: ${parts.join("; ")}`;
}

/** The same for what can only become a plan. */
export async function waitForPlan(session: Session, submission: string): Promise<PlanDetail> {
  const view = await waitForSubmission(session, submission);
  if (view.kind === "planned") return view.plan;
  throw new CliError({ code: "bad-answer", message: `submission ${submission} gave no plan` });
}

/** Shows the errors that delay a run. */
export function tellRetries(session: Session, retrying: readonly RetriedStep[]): void {
  for (const { step, message } of retrying) session.progress.notice(`${step} failed, retrying: ${message}`);
}

function isTransient({ code }: ApiErrorBody, { terminal }: Session): boolean {
  // Only the token in the data directory changes when the server restarts.
  if (code === "unauthorized") return remoteOrigins(terminal.environment) === undefined;
  return ["not-running", "not-leader", "temporal-unavailable", "graph-unavailable", "database-unavailable"].includes(
    code,
  );
}

/** Retries a read while the server may be restarting. */
export async function patiently<T>(session: Session, ask: () => Promise<T>): Promise<T> {
  const end = performance.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof CliError) || !isTransient(error.body, session) || performance.now() > end) throw error;
      const isTemporal = error.body.code === "temporal-unavailable";
      session.progress.show(`waiting for ${isTemporal ? "Temporal, which does not answer" : "the server"}`);
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }
}
