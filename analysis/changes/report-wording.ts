/** The words that the forms of the change report share. */
import { timestampText } from "../../plan/text/time-text.ts";
import {
  type ChangeReport,
  type DeviceRead,
  REPORT_OUTCOMES,
  type ReportOutcome,
  type ReportRow,
} from "./change-report.ts";

export function timeIn(zone: string, time: string): string {
  return timestampText(Date.parse(time), zone);
}

export function outcomeText(outcome: ReportOutcome): string {
  return outcome.replaceAll("-", " ");
}

export function authorText(row: Pick<ReportRow, "author" | "plannedAgainBy" | "agent">): string {
  const { author = "unknown", plannedAgainBy, agent } = row;
  const person = agent === undefined ? author : `${author} (agent ${agent})`;
  return plannedAgainBy === undefined ? person : `${person}, planned again by ${plannedAgainBy}`;
}

/** For the forms that have no links. */
export function detailText({ reverts, revertedBy, detail }: ReportRow): string {
  return [detail, reverts && `reverts ${reverts}`, revertedBy && `reverted by ${revertedBy}`]
    .filter(Boolean)
    .join("; ");
}

/** Such as `From 2030-01-01 00:00:00Z until 2030-02-01 00:00:00Z on site=ams: 12 applied, 1 out of band.` */
export function summaryLine({ since, until, selector, rows }: ChangeReport, zone: string): string {
  const counts = REPORT_OUTCOMES.flatMap((outcome) => {
    const { length } = rows.filter((row) => row.outcome === outcome);
    return length === 0 ? [] : `${String(length)} ${outcomeText(outcome)}`;
  });
  const scope = selector === undefined ? "" : ` on ${selector}`;
  return `From ${timeIn(zone, since)} until ${timeIn(zone, until)}${scope}: ${counts.join(", ") || "no changes found"}.`;
}

export function readLines({ newestFirstRead: first, oldestRead: last }: ChangeReport, zone: string): readonly string[] {
  const shown = ({ device, time }: DeviceRead): string => `${device}, ${timeIn(zone, time)}`;
  const limits = [
    ...(first === undefined ? [] : [`from its first read (newest: ${shown(first)})`]),
    ...(last === undefined ? [] : [`up to its last read (oldest: ${shown(last)})`]),
  ];
  return limits.map((limit) => `A device's out-of-band changes are known ${limit}.`);
}

export function gapLines({ gaps }: ChangeReport): readonly string[] {
  return gaps.map(({ message }) => `Incomplete: ${message}`);
}

export function approversText({ approvers, unverified = [] }: Pick<ReportRow, "approvers" | "unverified">): string {
  return approvers.map((name) => (unverified.includes(name) ? `${name} (unverified)` : name)).join(", ");
}
