/** The fields of the form that moves a window. */
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import type { Clock } from "./plan-labels.ts";
import type { TypedWindow } from "./window-fields.tsx";

type Window = PlanDetail["window"];

export function windowFields(window: Window, zone: string): TypedWindow {
  const text = (time: string | undefined): string | undefined =>
    time && timestampText(Date.parse(time), zone).slice(0, 16);
  return { at: text(window?.at), until: text(window?.until) };
}

/** The edited fields. A new end for a window that has ended needs its start, or the server would take next week's. */
export function windowEdit(window: Window, typed: TypedWindow, { now, zone }: Clock): TypedWindow {
  const shown = windowFields(window, zone);
  const until = typed.until === shown.until ? undefined : typed.until;
  const needsStart = until !== undefined && Date.parse(window?.until ?? "") <= now;
  return { at: typed.at === shown.at && !needsStart ? undefined : typed.at, until };
}
