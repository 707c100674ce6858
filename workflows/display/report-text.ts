/** The Markdown that plans, transactions and rollouts share in their current details. */
import type { DeviceOutcome } from "../../contract/plan-state.ts";
import type { ApplyReport, PlanCaption, ShownDevice } from "../../contract/workflows/apply-report.ts";
import { countsText } from "../../plan/rollout/rollout-text.ts";
import { plain, reportedText } from "./ui-text.ts";
import { compareNames } from "../../plan/review/device-ranges.ts";

const SHOWN_DEVICES = 30;
const URGENCY = { retrying: 0, failed: 1, active: 2, applied: 3 } as const;

/** Devices with a failed attempt come first: an abort also fails the devices that did not cause it. */
function byUrgency(a: ShownDevice, b: ShownDevice): number {
  return Number(!a.failure) - Number(!b.failure) || URGENCY[a.standing] - URGENCY[b.standing];
}

export function mostUrgent(devices: readonly ShownDevice[]): readonly ShownDevice[] {
  return [...devices].sort(byUrgency).slice(0, SHOWN_DEVICES);
}

export function finishedDevice(name: string, outcome: DeviceOutcome, failure: ShownDevice["failure"]): ShownDevice {
  const { device, kind, message } = outcome;
  const standing = kind === "applied" ? "applied" : "failed";
  return {
    device,
    name,
    status: kind,
    standing,
    failure,
    message: message === undefined ? undefined : reportedText(message),
  };
}

export function countsOfDevices(devices: readonly ShownDevice[]): ApplyReport["counts"] {
  const applied = devices.filter(({ standing }) => standing === "applied").length;
  const failed = devices.filter(({ standing }) => standing === "failed").length;
  return { devices: devices.length, applied, failed, batch: 1, batches: 1 };
}

/** `**Plan p-7k2m4xqa**: New NTP server, by anna`. */
export function heading(subject: string, caption: PlanCaption | undefined): string {
  const title = caption?.title === undefined ? "" : `: ${plain(caption.title)}`;
  const author = caption === undefined ? "" : `, by ${plain(caption.author)}`;
  return `**${subject}**${title}${author}`;
}

export function reportParagraphs({ counts, retrying, step, waitingFor, devices }: ApplyReport): string[] {
  let progress = countsText(counts);
  if (devices.some(({ standing, failure }) => standing === "failed" && failure === undefined))
    progress += " or aborted";
  if (retrying > 0) progress += `, **${retrying} being retried**`;
  const paragraphs = [`Progress: ${progress}`];
  if (step !== undefined) paragraphs.push(`Step: ${plain(step)}`);
  if (waitingFor !== undefined) paragraphs.push(`Waits for ${plain(waitingFor)}`);
  const lines = [...devices].sort((a, b) => byUrgency(a, b) || compareNames(a.name, b.name)).map(deviceLine);
  if (lines.length === SHOWN_DEVICES && counts.devices > SHOWN_DEVICES)
    lines.push(`- and ${counts.devices - SHOWN_DEVICES} more`);
  return [...paragraphs, lines.join("\n")];
}

function deviceLine({ name, status, standing, failure }: ShownDevice): string {
  const parts = [plain(status)];
  if (standing === "retrying") parts.push("**being retried**");
  if (failure !== undefined) parts.push(`${plain(failure.step)} attempt ${failure.attempt} failed`);
  return `- ${plain(name)}: ${parts.join("; ")}`;
}
