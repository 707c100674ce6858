/** The freezes of all calendars, for `tenure freeze`, `status` and the page of a device. */
import { grantorsText } from "../../../analysis/calendars/grantors.ts";
import { appliesTo } from "../../../analysis/compliance/evaluate-rule.ts";
import type { FreezeView } from "../../../contract/api/freezes/views.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { SelectableDevice } from "../../../model/device-selector.ts";
import { type Calendar, DAY_MS } from "../../../services/documents/calendars/calendar-types.ts";
import { calendarsInForce } from "./stored-calendars.ts";

const NEAR_MS = 14 * DAY_MS;

/** Those that have not ended, by their start. */
export async function listFreezes(store: GraphStore): Promise<readonly FreezeView[]> {
  return freezeViews(await calendarsInForce(store), Infinity);
}

/** Those of these devices that are active or start soon. Absent if there are none. */
export async function nearFreezes(
  store: GraphStore,
  devices: readonly SelectableDevice[],
): Promise<{ readonly freezes?: readonly FreezeView[] }> {
  const calendars = (await calendarsInForce(store)).filter((each) => devices.some((device) => appliesTo(each, device)));
  const freezes = freezeViews(calendars, NEAR_MS);
  return freezes.length === 0 ? {} : { freezes };
}

function freezeViews(calendars: readonly Calendar[], aheadMs: number): readonly FreezeView[] {
  const now = Date.now();
  const views = calendars.flatMap((calendar) =>
    calendar.freezes
      .filter(({ from, until }) => until > now && from < now + aheadMs)
      .map(({ from, until, reason }) => ({
        calendar: calendar.name,
        devices: calendar.devices,
        zone: calendar.zone,
        from: new Date(from).toISOString(),
        until: new Date(until).toISOString(),
        isActive: from <= now,
        reason,
        exceptionsBy: grantorsText(calendar),
      })),
  );
  return views.sort((a, b) => compareText(a.from, b.from));
}
