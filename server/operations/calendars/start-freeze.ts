/** `tenure freeze`: each freeze gets a calendar of its own, so that it changes nobody's file and no other freeze. */
import { namesIn } from "../../../model/device-selector.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { StartFreezeRequest } from "../../../contract/api/freezes/requests.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { LATEST_TIME, isOldStart } from "../../../plan/approval/approval-window.ts";
import { appointmentText, spanText } from "../../../plan/text/time-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Calendar, Span } from "../../../services/documents/calendars/calendar-types.ts";
import { readingAt } from "../../../services/documents/calendars/local-time.ts";
import { newSubmission } from "../../base/new-id.ts";
import { readTime } from "../../base/read-instant.ts";
import { badRequest } from "../../base/request-error.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { planCalendar } from "./plan-calendar.ts";

const MINUTE_MS = 60_000;
const DATE_ALONE = /^[^+:]*\d{4}[^:]*$/u;

export async function startFreeze(
  context: RequestContext,
  request: StartFreezeRequest,
  actor: string,
): Promise<StartedSubmission> {
  const { store, timeZone: zone } = context;
  const { reason, comment } = request;
  const devices = [...new Set(request.devices.flatMap(namesIn))];
  await findDevices(store, devices);
  const { from, until } = readSpan(request, zone);
  const ids = newSubmission();
  const calendar = {
    kind: "calendar",
    name: ids.plan.replace(/^p-/u, "freeze-"),
    devices,
    zone,
    freezes: [{ from: localText(from, zone), to: localText(until, zone), reason }],
    exceptions: { role: "admin" },
  };
  const times = spanText({ from: request.from === undefined ? undefined : from, until }, zone);
  const { title = `freeze ${namesText(devices)} ${times}` } = request;
  return planCalendar(context, calendar, { actor, title, comment, ids });
}

/** The plan after which `startFreeze` named this calendar. Undefined for any other calendar, and after a prune. */
export async function planOfFreeze(store: GraphStore, { name }: Calendar): Promise<string | undefined> {
  if (!name.startsWith("freeze-")) return undefined;
  return (await store.plan(name.replace(/^freeze-/u, "p-")))?.plan.plan;
}

/** In whole minutes, which cover the requested time. */
function readSpan(request: StartFreezeRequest, zone: string): Span {
  const now = Date.now();
  const from = request.from === undefined ? now : readTime(request.from, { zone, now, near: { after: now } });
  const until = readTime(request.until, { zone, now, near: { after: Math.max(from, now) } });
  if (DATE_ALONE.test(request.until))
    throw badRequest(
      `the end ${request.until} may or may not include that day; add a time, such as '${request.until} 06:00'`,
    );
  const end = `the end, ${appointmentText(until, zone)},`;
  if (isOldStart(from, now))
    throw badRequest(`the start, ${appointmentText(from, zone)}, is long past; omit it to start now`);
  if (until <= now) throw badRequest(`${end} is in the past`);
  if (until <= from) throw badRequest(`${end} is not later than the start, ${appointmentText(from, zone)}`);
  if (until > LATEST_TIME) throw badRequest(`${end} is after the year 2099`);
  return { from: Math.floor(from / MINUTE_MS) * MINUTE_MS, until: Math.ceil(until / MINUTE_MS) * MINUTE_MS };
}

function localText(time: number, zone: string): string {
  return new Date(readingAt(time, zone)).toISOString().slice(0, 16);
}
