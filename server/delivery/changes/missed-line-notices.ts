/** The typed lines that missed, as warnings of the plan. An approver and the review of a procedure see only those. */
import { groupBy } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { type Notice, asNotices } from "../../base/stored/notices.ts";

interface DeviceMisses {
  readonly device: string;
  readonly missed: readonly string[];
}

const MOST_NOTICES = 100;

export function missedLineNotices(devices: readonly DeviceMisses[]): readonly Notice[] {
  const all = devices.flatMap(({ device, missed }) => missed.map((text) => ({ device, text })));
  const alike = groupBy(all, ({ text }) => text);
  const shown = alike
    .slice(0, MOST_NOTICES)
    .map((same) => `${deviceRanges(same.map(({ device }) => device))}: ${same[0].text}.`);
  const more = alike.length - shown.length;
  const texts = more === 0 ? shown : [...shown, `${String(more)} more typed lines miss in the same way.`];
  return asNotices("missed-line", texts);
}
