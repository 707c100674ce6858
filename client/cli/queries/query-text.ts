import type { QueryPage, QueryRow } from "../../../contract/api/queries/views.ts";
import { grouped } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { csv } from "../../../runtime/csv.ts";
import { table } from "../output/table.ts";
import { NO_KNOWN_MATCH, searchedText } from "../../../plan/text/search-text.ts";
import { instantText, timeText } from "../output/value-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { peopleText } from "../../../contract/attribution.ts";

export function resultTable({ rows, groups, answered, reads }: QueryPage, isPartial: boolean): string {
  const none = isPartial ? `${NO_KNOWN_MATCH}.` : "No matches.";
  const empty = answered === 0 ? "No device could answer." : none;
  const readAt = readTimes(reads);
  const timeOf = (row: QueryRow): string => (reads ? timeText(readAt.get(row.device) ?? "") : changeText(row));
  if (groups === undefined)
    return table(
      ["device", "path", "value", "owners", reads ? "last read" : "last change"],
      rows.map((row) => [row.device, row.path, markedValue(row), row.owners.join(", ") || "-", timeOf(row)]),
      empty,
    );
  const cells = groups.map(({ text, count, defaults, devices }) => [
    text === "" ? '""' : text,
    defaults === 0 ? String(count) : `${String(count)} (${String(defaults)} by default)`,
    deviceRanges(devices),
  ]);
  return table(["value", "count", "devices"], cells, empty);
}

export function resultCsv({ rows, groups, reads }: QueryPage): string {
  if (groups !== undefined)
    return csv(
      ["value", "count", "defaults", "devices"],
      groups.map(({ text, count, defaults, devices }) => [text, String(count), String(defaults), devices.join(" ")]),
    );
  const cells = ({ device, path, text, default: isDefault, owners }: QueryRow): string[] => [
    device,
    path,
    text,
    String(isDefault),
    owners.join(" "),
  ];
  const head = ["device", "path", "value", "default", "owners"];
  const readAt = readTimes(reads);
  if (reads !== undefined)
    return csv(
      [...head, "read_at"],
      rows.map((row) => [...cells(row), readAt.get(row.device) ?? ""]),
    );
  return csv(
    [...head, "revision", "time", "actor", "requested_by", "approvers", "title"],
    rows.map(({ changed, ...row }) => [
      ...cells(row),
      ...[changed?.revision ?? "", changed?.time ?? "", changed?.actor ?? ""].map(String),
      ...[changed?.requestedBy ?? "", changed?.approvers?.join(" ") ?? "", changed?.commit?.pullRequest?.title ?? ""],
    ]),
  );
}

/** Devices with the same note share a line. */
export function warningLines(notes: QueryPage["notes"]): string[] {
  return [...grouped(notes, ({ message }) => message)].map(
    ([message, same]) => `Warning: ${deviceRanges(same.map(({ device }) => device))}: ${message}`,
  );
}

/** For standard error. */
export function noteLines(page: QueryPage): readonly string[] {
  const { notes, removed, total, groups } = page;
  const lines = warningLines(notes);
  if (removed.length > 0) lines.push(`Note: ${deviceRanges(removed)}: no longer in the inventory`);
  const found = counted(total, groups === undefined ? "row" : "value");
  return [...lines, `${found}; ${searchedText(page)}.`];
}

function readTimes(reads: QueryPage["reads"] = []): ReadonlyMap<string, string | undefined> {
  return new Map(reads.map(({ device, readAt }) => [device, readAt]));
}

function markedValue({ text, default: isDefault, defaults }: QueryRow): string {
  if (isDefault) return `${text} (default)`;
  if (defaults === undefined) return text === "" ? '""' : text;
  return `${text} (default: ${defaults.join(", ")})`;
}

function changeText({ changed }: QueryRow): string {
  if (changed === undefined) return "-";
  const { revision, time, actor, commit } = changed;
  const title = commit?.pullRequest?.title;
  return [
    `revision ${String(revision)}`,
    time && instantText(time),
    title && JSON.stringify(title),
    peopleText(actor, changed),
  ]
    .filter(Boolean)
    .join(", ");
}
