/** The window that the author asks for. It is in the plan's digest, and every approval stays inside it. */
import type { PlanHeader } from "../documents/plan-document.ts";
import { spanText, timestampText } from "../text/time-text.ts";
import type { WindowRequest } from "./approval-window.ts";

export type RequestedWindow = NonNullable<PlanHeader["window"]>;

/** The length of a window that has only a start. Without an end, Saturday night's change could run on Monday morning. */
export const DEFAULT_WINDOW_MS = 4 * 3_600_000;

/** As the API gives it. */
interface ShownWindow {
  readonly at?: string | undefined;
  readonly until: string;
}

export function timesOf({ at, until }: ShownWindow): { readonly at: number | undefined; readonly until: number } {
  return { at: at === undefined ? undefined : Date.parse(at), until: Date.parse(until) };
}

/** `from Sat 12 Jan 2030 22:00 CET until Sun 13 Jan 2030 02:00 CET`. */
export function requestedText(window: ShownWindow, zone: string): string {
  const { at, until } = timesOf(window);
  return spanText({ from: at, until }, zone);
}

/** The part of an approval's times that lies in the window, or why there is none. */
export function insideWindow(
  approval: WindowRequest,
  window: RequestedWindow,
  { now, zone }: { readonly now: number; readonly zone: string },
): WindowRequest | string {
  const requested = timesOf(window);
  if (requested.until <= now) return `its window ended at ${timestampText(requested.until, zone)}`;
  const asked = `it is requested ${requestedText(window, zone)}`;
  if (approval.hold === "hold" && requested.at !== undefined) return `${asked}, so it cannot be held`;
  const at = approval.at ?? requested.at;
  const until = Math.min(approval.until ?? Infinity, requested.until);
  const isInside = (at ?? 0) >= (requested.at ?? 0) && until > (at ?? 0);
  return isInside ? { hold: approval.hold, at, until } : `${asked}, and this approval is for another time`;
}
