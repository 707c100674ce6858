/** The alert for outdated time zone rules. A team that uses only UTC gets none. */
import { UPDATE_RULES, outdatedRules } from "../../../analysis/calendars/zone-rules.ts";
import type { Alert } from "../../../contract/api/system/views.ts";
import { ZONE_RULES } from "../../base/zone-rules.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { calendarsInForce } from "./stored-calendars.ts";

export async function zoneRulesAlerts({ store, timeZone }: ServerContext): Promise<readonly Alert[]> {
  const zones = [timeZone, ...(await calendarsInForce(store)).map(({ zone }) => zone)];
  const message = outdatedRules(zones, { version: ZONE_RULES, now: Date.now() });
  return message === undefined
    ? []
    : [{ code: "zone-rules-outdated", severity: "warning", message, remedy: UPDATE_RULES }];
}
