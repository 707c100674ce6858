import type { PlanWatch } from "../../../contract/api/plans/requests.ts";
import type { PlanDetail, PlanProgressView } from "../../../contract/api/plans/views.ts";
import { FINAL_PLAN_STATES, PlanState } from "../../../contract/plan-state.ts";
import { atRiskLines, decisionText, exitCodeOfPlan, resultLines } from "./plan-text.ts";
import type { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { patiently, tellRetries } from "../wait.ts";
import { MAX_INLINE } from "../../../contract/list.ts";
import { countsText } from "../../../plan/rollout/rollout-text.ts";
import { distinctWait } from "../../../plan/review/redundant-status.ts";
import { nextSteps } from "./next-steps.ts";

const WAIT_SECONDS = 20;
/** Shorter, to show the phases of the devices. */
const APPLYING_WAIT_SECONDS = 1;

export async function awaitEnd(session: Session, plan: string): Promise<PlanDetail> {
  // The plan itself lists every device, so it is fetched only at the end.
  let ended: PlanDetail;
  do {
    await followProgress(session, plan);
    ended = await patiently(session, () => session.api.call("GET /v1/plans/:plan", { params: { plan } }));
  } while (!FINAL_PLAN_STATES.has(ended.state));
  return ended;
}

/** Prints the outcome of each device. */
export async function printEnd(session: Session, ended: PlanDetail): Promise<ExitCode> {
  const next = await nextSteps(session, ended);
  session.result(ended, () => [decisionText(ended), ...resultLines(ended), ...atRiskLines(ended), ...next]);
  return exitCodeOfPlan(ended);
}

export async function followProgress(session: Session, plan: string): Promise<void> {
  const read = (query: Partial<PlanWatch>): Promise<PlanProgressView> =>
    patiently(session, () => session.api.call("GET /v1/plans/:plan/progress", { params: { plan }, query }));
  let progress = await read({});
  while (!FINAL_PLAN_STATES.has(progress.state)) {
    const { state, retrying } = progress;
    tellRetries(session, retrying);
    showProgress(session, progress);
    const wait = state === PlanState.applying && session.form === "text" ? APPLYING_WAIT_SECONDS : WAIT_SECONDS;
    progress = await read({ after: state, wait });
  }
}

/** A step that waits for a person gets a line that stays, since the live line would cut its command. */
function showProgress(session: Session, progress: PlanProgressView): void {
  const { plan, state, procedure, devices } = progress;
  if (procedure?.activity === undefined) session.progress.show(`plan ${plan} is ${state}${progressText(progress)}`);
  else if (procedure.steps.some((step) => step.state === "waiting")) session.progress.keep(procedure.activity);
  else {
    // The phase `waiting` would read as if the step needed a person.
    const hasStarted = devices.some(({ phase }) => phase !== "waiting");
    const phases = hasStarted ? progressText({ ...progress, waitingFor: undefined }) : "";
    session.progress.show(`${procedure.activity}${phases}`);
  }
}

function progressText({ devices, counts, waitingFor, waitsOnlyForItself }: PlanProgressView): string {
  const wait = distinctWait({ waitingFor, waitsOnlyForItself });
  const waiting = wait === undefined ? "" : `, waiting for ${wait}`;
  if (counts !== undefined) return `: ${countsText(counts)}${waiting}`;
  const isIdle =
    waiting === "" ? devices.length === 0 : devices.every(({ phase }) => phase === "waiting" || phase === "done");
  if (isIdle) return waiting;
  if (devices.length <= MAX_INLINE)
    return `: ${devices.map((device) => `${device.name} ${phaseText(device)}`).join(", ")}`;
  const phases = devices.map(phaseText);
  return `: ${[...new Set(phases)].map((phase) => `${String(phases.filter((each) => each === phase).length)} ${phase}`).join(", ")}`;
}

function phaseText({ outcome, phase }: PlanProgressView["devices"][number]): string {
  return outcome === "compensated" ? "undone" : (outcome ?? phase);
}
