/** The last read of a device, in words. */
import type { MissedReads, RunningVersion } from "../../../contract/api/running/views.ts";
import { ageText, counted } from "../../../plan/text/value-text.ts";
import { timeText } from "./value-text.ts";

export function readText({ version }: RunningVersion, readAt: string): string {
  const age = ageText(Date.now() - Date.parse(readAt));
  return `version ${String(version)}, last read ${timeText(readAt)} (${age} ago)`;
}

export function missedText({ count, time, reason }: MissedReads): string {
  return `${counted(count, "later read")} went unrecorded, the last at ${timeText(time)}: ${reason}. The device may have changed.`;
}
