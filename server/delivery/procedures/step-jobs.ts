/** The submission and options of each plan of a procedure. A preview and the run derive them alike. */
import type { PreviewJob, StepJob } from "../../../contract/activities/procedure.ts";
import type { ProcedureRequest, RequestedStep } from "../../../contract/procedure.ts";
import type { PlanOptions, Submission } from "../../../contract/workflows.ts";
import { type StepPlace, stepText } from "../../../plan/procedure/steps.ts";

export interface Submitted {
  readonly plan: string;
  readonly request: ProcedureRequest;
  readonly options: PlanOptions;
}

type Change = Extract<RequestedStep, { readonly kind: "change" | "revert" }>;

/** Gives the plan that made, or will make, the change of a step of the round. */
type PlanOf = (index: number) => string;

const WAY_BACK = { stateCheck: "way-back" } as const;

export function isChange(step: RequestedStep | undefined): step is Change {
  return step?.kind === "change" || step?.kind === "revert";
}

export function previewJobs(submitted: Submitted, round: number, { withBack = false } = {}): readonly PreviewJob[] {
  const { plan, request } = submitted;
  const planOf: PlanOf = (index) => `${plan}-preview-${String(round + 1)}-${String(index + 1)}`;
  return (request.rounds[round]?.steps ?? []).flatMap((step, index) => {
    if (!isChange(step)) return [];
    const place = { round, index };
    const placed = (job: StepJob): StepJob => (step.place ? { ...job, name: `${step.place}: ${job.name}` } : job);
    const forward = placed(forwardJob(submitted, place, planOf(index), planOf));
    if (!withBack) return { ...place, forward };
    const back = placed(backJob(submitted, place, `${planOf(index)}-back`, planOf));
    return { ...place, forward, back, needsBack: request.onFailure === "revert" };
  });
}

export function forwardJob(submitted: Submitted, place: StepPlace, plan: string, planOf: PlanOf): StepJob {
  const { step, name } = changeAt(submitted, place);
  const submission: Submission = step.kind === "change" ? step.change : { kind: "revert", plan: planOf(step.reverts) };
  // The checks of the whole procedure must not keep a drain in place.
  const isUndo = step.kind === "revert" || step.revertsPlan !== undefined;
  const checks = [...((isUndo ? undefined : submitted.options.checks) ?? []), ...(step.checks ?? [])];
  const stated = (field: "expectLoss" | "expectGain"): readonly string[] | undefined => {
    const all = new Set([...((isUndo ? undefined : submitted.options[field]) ?? []), ...(step[field] ?? [])]);
    return all.size === 0 ? undefined : [...all].sort();
  };
  const { steps = [] } = submitted.request.rounds[place.round] ?? {};
  const isDrain = steps.some((each) => each.kind === "revert" && each.reverts === place.index);
  return {
    plan,
    name,
    submission,
    options: {
      ...stepOptions(submitted, name, checks),
      expectLoss: stated("expectLoss"),
      expectGain: stated("expectGain"),
      ...(isDrain && { isDrain }),
      ...(isUndo && WAY_BACK),
    },
  };
}

export function backJob(submitted: Submitted, place: StepPlace, plan: string, planOf: PlanOf): StepJob {
  const name = `the way back of ${changeAt(submitted, place).name}`;
  const submission = { kind: "revert", plan: planOf(place.index) } as const;
  return { plan, name, submission, options: { ...stepOptions(submitted, name, []), ...WAY_BACK } };
}

function changeAt(
  { request }: Submitted,
  { round, index }: StepPlace,
): { readonly step: Change; readonly name: string } {
  const { steps = [], device } = request.rounds[round] ?? {};
  const step = steps[index];
  if (!isChange(step)) throw new RangeError(`step ${String(index + 1)} of ${request.name} is not a change`);
  return { step, name: stepText(index, step, device) };
}

function stepOptions({ request, options }: Submitted, name: string, checks: PlanOptions["checks"] = []): PlanOptions {
  // The window is that of the procedure. An undo must be able to run after it.
  return {
    ...options,
    window: undefined,
    expectLoss: undefined,
    expectGain: undefined,
    title: `${request.name}: ${name}`,
    checks: checks.length === 0 ? undefined : checks,
  };
}
