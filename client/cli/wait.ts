import type { ApiErrorBody, RetriedStep } from "../../contract/api/common.ts";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import type { SubmissionView } from "../../contract/api/changes/views.ts";
import { CliError } from "../cli-error.ts";
import { remoteOrigin } from "../remote/server-access.ts";
import type { Session } from "./session.ts";

/** Short, so that a wait for a lock is reported promptly. */
const WAIT_SECONDS = 2;
/** How long the graph's owner may be away while something runs: a restart takes seconds, and the work goes on by itself. */
const PATIENCE_MS = 60_000;
const PAUSE_MS = 500;

/** Waits for a run to end. Rejects with its failure. `run` is the id that starting it gave (`import/i-..`). */
export async function waitForRun<T>(session: Session, run: string, what: string): Promise<T> {
  session.progress.show(what);
  for (;;) {
    const view = await patiently(session, () => session.api.get<RunView<T>>(`/runs/${run}`, { wait: WAIT_SECONDS }));
    if (view.kind === "failed") throw new CliError(view.error);
    if (view.kind === "completed") return view.result;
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
    if (view.kind !== "running") return view;
    tellRetries(session, view.retrying);
    session.progress.show(runningText("planning", view));
  }
}

type Running = Pick<Extract<SubmissionView, { readonly kind: "running" }>, "waitsFor" | "progress">;

function runningText(what: string, { waitsFor, progress }: Running): string {
  const text = waitsFor === undefined ? what : `waiting for ${waitsFor}`;
  return progress === undefined ? text : `${text}: ${String(progress.done)} of ${String(progress.total)} devices done`;
}

/** The same for what can only become a plan. */
export async function waitForPlan(session: Session, submission: string): Promise<PlanDetail> {
  const view = await waitForSubmission(session, submission);
  if (view.kind === "planned") return view.plan;
  throw new CliError({ code: "bad-answer", message: `submission ${submission} gave no plan` });
}

/** What keeps a run from its end, so that nobody waits for it in the dark. */
export function tellRetries(session: Session, retrying: readonly RetriedStep[]): void {
  for (const { step, message } of retrying) session.progress.tell(`${step} failed, retrying: ${message}`);
}

function isTransient({ code }: ApiErrorBody, { terminal }: Session): boolean {
  // Only the token in the data directory changes when the server restarts.
  if (code === "unauthorized") return remoteOrigin(terminal.environment) === undefined;
  return code === "not-running" || code === "temporal-unavailable";
}

/** Repeats a read while nobody answers, for a while: whoever owns the graph may be starting again. */
export async function patiently<T>(session: Session, ask: () => Promise<T>): Promise<T> {
  const end = performance.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await ask();
    } catch (error) {
      if (!(error instanceof CliError) || !isTransient(error.body, session) || performance.now() > end) throw error;
      session.progress.show("waiting for the server");
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }
}
