/** The last read of a device, in words. */
import type { MissedReads, RunningVersion } from "../../../contract/api/running/views.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { timeText } from "./value-text.ts";

const UNITS = [
  ["day", 86_400],
  ["hour", 3600],
  ["minute", 60],
] as const;

export function readText({ version }: RunningVersion, readAt: string): string {
  const seconds = Math.max(0, Math.floor((Date.now() - Date.parse(readAt)) / 1000));
  const [unit, size] = UNITS.find(([, each]) => seconds >= 2 * each) ?? ["second", 1];
  return `version ${String(version)}, last read ${timeText(readAt)} (${counted(Math.floor(seconds / size), unit)} ago)`;
}

export function missedText({ count, time, reason }: MissedReads): string {
  return `${counted(count, "later read")} went unrecorded, the last at ${timeText(time)}: ${reason}. The device may have changed.`;
}
