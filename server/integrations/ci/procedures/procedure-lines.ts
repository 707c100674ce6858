/** The steps of a procedure in a comment, which has one list item for each line. */
import { type ProcedureStatus, inEffectText, roundText } from "../../../../plan/procedure/procedure-status.ts";
import { deviceRanges } from "../../../../plan/review/device-ranges.ts";

export function procedureLines(status: ProcedureStatus): readonly string[] {
  const { activity, device, finished, notStarted, steps, report, finishedReport = [], inEffect } = status;
  return [
    ...(activity === undefined ? [] : [`Now: ${activity}`]),
    ...(finished.length === 0 ? [] : [`Finished earlier: ${deviceRanges(finished)}`]),
    ...finishedReport.map((line) => line.trim()),
    ...(device === undefined ? [] : [`${roundText(status)}:`]),
    ...steps.map(
      ({ number, label, state, plan }) =>
        `Step ${String(number)} (${label}): ${state}${plan === undefined ? "" : `, plan ${plan}`}`,
    ),
    ...report.map((line) => line.trim()),
    ...inEffect.map((each) => `In effect: ${inEffectText(each)}`),
    ...(notStarted.length === 0 ? [] : [`Not started: ${deviceRanges(notStarted)}`]),
  ];
}

/** Undefined unless a step waits for a person. */
export function awaitedStep(status: ProcedureStatus | undefined): string | undefined {
  return status?.steps.some(({ state }) => state === "waiting") === true ? status.activity : undefined;
}
