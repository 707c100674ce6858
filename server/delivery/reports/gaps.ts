/** Why the report of a period may lack rows. */
import type { ReportGap } from "../../../analysis/changes/change-report.ts";
import { isSetting } from "../../../graph/clock/jumps.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import type { DeviceChanges, DeviceGap } from "./out-of-band.ts";
import type { Period } from "./period.ts";

const DEVICE_GAPS: ReadonlyMap<DeviceGap, (names: string) => string> = new Map([
  ["versions-expired", (names) => `old versions of ${names} have expired, and with them their out-of-band changes.`],
  ["versions-damaged", (names) => `the stored versions of ${names} are damaged. Run: tenure admin check`],
  ["reads-missed", (names) => `some reads of ${names} were not recorded, so out-of-band changes may be missing.`],
  ["not-read", (names) => `out-of-band changes on ${names} are unknown: no read since the period began.`],
  [
    "old-read",
    (names) => `out-of-band changes on ${names} may be missing: no read in the last day of the period, or since.`,
  ],
  ["found-later", (names) => `a later read found an out-of-band change on ${names} that may belong to this period.`],
]);

export function deviceGaps(devices: readonly DeviceChanges[]): readonly ReportGap[] {
  return [...DEVICE_GAPS].flatMap(([code, messageOf]) => {
    const names = devices.filter(({ gaps }) => gaps.includes(code)).map(({ name }) => name);
    return names.length === 0 ? [] : { code, message: messageOf(namesText(names)) };
  });
}

export function storeGaps({ store, timeZone }: ServerContext, { since, until }: Period): readonly ReportGap[] {
  const gaps: ReportGap[] = [];
  const shown = (time: number): string => timestampText(time, timeZone);
  const pruned = Date.parse(store.journal.base?.prune.body.lastTime ?? "");
  if (pruned >= since)
    gaps.push({ code: "pruned", message: `history was pruned up to ${shown(pruned)}. Earlier writes may be missing.` });
  const lost = store.losses.latest?.noticed;
  if (lost !== undefined && lost >= since) {
    const message = `data was lost or a backup was restored at ${shown(lost)}. Earlier changes may be missing.`;
    gaps.push({ code: "data-lost", message });
  }
  const settings = store.clock.history().jumps.filter(isSetting);
  const jump = settings.find(({ from, to }) => Math.max(from, to) >= since && Math.min(from, to) < until);
  if (jump !== undefined) {
    const message = `the server's clock was set from ${shown(jump.from)} to ${shown(jump.to)}. Changes may be dated outside this period.`;
    gaps.push({ code: "clock-set", message });
  }
  return gaps;
}

export function cutOff(limit: number): ReportGap {
  return { code: "cut-off", message: `older rows are omitted, because the limit is ${String(limit)}.` };
}
