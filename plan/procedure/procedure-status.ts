/** Where a procedure is, for the terminal, the console and Temporal's UI. */
import { deviceRanges } from "../review/device-ranges.ts";
import { stepText } from "./steps.ts";

export const STEP_STATES = ["pending", "running", "waiting", "done", "failed", "reverted", "unknown"] as const;

export interface StepStatus {
  /** From 1. */
  readonly number: number;
  readonly label: string;
  readonly state: (typeof STEP_STATES)[number];
  /** The latest plan of the step, or of its way back. */
  readonly plan?: string | undefined;
}

export interface StepInEffect extends Pick<StepStatus, "number" | "label"> {
  readonly plan: string;
  /** Present if it is a step of the earlier procedure whose place this one has taken. */
  readonly procedure?: string | undefined;
  readonly devices: readonly string[];
  /** A later step was to revert it, as that of a drain. */
  readonly isTemporary: boolean;
  /** False: a device may hold only a part of it. */
  readonly isCertain: boolean;
}

export interface ProcedureStatus {
  readonly name: string;
  /** With `each`: the device of the present round, and those of the others. */
  readonly device?: string | undefined;
  readonly finished: readonly string[];
  readonly notStarted: readonly string[];
  /** Of the present round. */
  readonly steps: readonly StepStatus[];
  readonly inEffect: readonly StepInEffect[];
  readonly isGoingBack: boolean;
  /** What it does now. Absent unless it runs. */
  readonly activity?: string | undefined;
  /** The `confirm` step that waits, as `plan continue --step` names it. */
  readonly confirmation?: string | undefined;
  /** The result of the latest state check, as lines. */
  readonly report: readonly string[];
  /** The same for the last three finished rounds. */
  readonly finishedReport?: readonly string[] | undefined;
}

export function statusLines(status: ProcedureStatus): readonly string[] {
  const { finished, notStarted, steps, report, finishedReport = [] } = status;
  const width = Math.max(...steps.map(({ label }) => label.length));
  const stepLine = ({ number, label, state, plan = "" }: StepStatus): string =>
    `  ${String(number).padStart(2)}  ${label.padEnd(width)}  ${state.padEnd(8)}  ${plan}`.trimEnd();
  return [
    ...(finished.length === 0 ? [] : [`Finished earlier: ${deviceRanges(finished)}`]),
    ...finishedReport.map((line) => `  ${line}`),
    `${roundText(status)}:`,
    ...steps.map(stepLine),
    ...report,
    ...status.inEffect.map((each) => `In effect: ${inEffectText(each)}`),
    ...(notStarted.length === 0 ? [] : [`Not started: ${deviceRanges(notStarted)}`]),
  ];
}

/** Such as `Steps on spine1 (device 1 of 2)`. */
export function roundText({ device, finished, notStarted }: ProcedureStatus): string {
  if (device === undefined) return "Steps";
  const number = finished.length + 1;
  return `Steps on ${device} (device ${String(number)} of ${String(number + notStarted.length)})`;
}

export function inEffectText({ number, label, devices, procedure, isTemporary, isCertain }: StepInEffect): string {
  const place = stepText(number - 1, { label }, devices.length === 0 ? undefined : deviceRanges(devices));
  const step = procedure === undefined ? place : `${place} from plan ${procedure}`;
  if (!isCertain) return `${step}, perhaps only in part`;
  return isTemporary ? `${step}, which is not reverted yet` : step;
}
