/** Previews the changes of one round. Each assumes the result of the one before. */
import { ApplicationFailure } from "@temporalio/workflow";
import type { PreviewJob, PreviewedStep, StepJob, StepTerms } from "../../contract/activities/procedure.ts";
import { FailureType } from "../../contract/failure.ts";
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { DEFAULT_MAX_DEVICES, type PlanAndApplyInput, sizeRefusal } from "../../contract/workflows.ts";
import { graph } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";
import { changeSource, makePlan } from "../plan/make-plan.ts";
import { newPlanRun } from "../plan/plan-run.ts";

/** `base` is the last preview of the earlier rounds. Throws an ApplicationFailure that names the step. */
export async function previewSteps(
  terms: StepTerms,
  jobs: readonly PreviewJob[],
  base: string | undefined,
): Promise<readonly PreviewedStep[]> {
  const steps: PreviewedStep[] = [];
  for (const job of jobs) {
    const forward = await preview(terms, job.forward, steps.at(-1)?.forward ?? base);
    steps.push({ round: job.round, index: job.index, forward, ...(await previewBack(terms, job, forward)) });
  }
  return steps;
}

async function previewBack(
  terms: StepTerms,
  { back, needsBack }: PreviewJob,
  base: string,
): Promise<Pick<PreviewedStep, "back" | "noWayBack">> {
  if (back === undefined) return {};
  try {
    return { back: await preview(terms, back, base) };
  } catch (error) {
    const { type, message, details } = failureText(error);
    if (needsBack === true || type !== FailureType.refused) throw error;
    const reason = details?.diagnostics[0]?.message ?? message.slice(`${back.name}: `.length);
    return { noWayBack: cutText(reason, 300) };
  }
}

async function preview(terms: StepTerms, job: StepJob, base: string | undefined): Promise<string> {
  try {
    const input = await compileStep(terms, { ...job, options: { ...job.options, preview: { base } } });
    const { stored } = await makePlan(newPlanRun(input), true);
    return stored.preview ?? "";
  } catch (error) {
    const { type, message, details } = failureText(error);
    throw ApplicationFailure.nonRetryable(stepFailureText(job, message), type, details);
  }
}

/** With `each`, the name of the step ends with its device, which a device's error would repeat. */
function stepFailureText({ name }: StepJob, message: string): string {
  const [device = ""] = message.split(": ", 1);
  return name.endsWith(` on ${device}`) ? `${name}${message.slice(device.length)}` : `${name}: ${message}`;
}

/** The input of the step's plan. */
export async function compileStep(
  { actor, timing, scope, maxDevices = DEFAULT_MAX_DEVICES }: StepTerms,
  { plan, submission, options, drained }: StepJob,
): Promise<PlanAndApplyInput> {
  const base = options.preview?.base;
  const compiled = await graph.compileProposal({ submissionId: plan, submission, actor, scope, base });
  const tooLarge = sizeRefusal("all-or-nothing", compiled.devices.length, maxDevices);
  if (tooLarge !== undefined) throw ApplicationFailure.nonRetryable(tooLarge, FailureType.limitExceeded);
  return {
    plan,
    actor,
    source: changeSource(compiled, submission, options),
    options,
    timing,
    ...(drained && { drained }),
  };
}
