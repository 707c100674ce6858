import type { QueryPage, QueryRow } from "../../../contract/api/queries/views.ts";
import { grouped } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { csv } from "../output/csv.ts";
import { table } from "../output/table.ts";
import { instantText } from "../output/value-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { peopleText } from "../../../contract/attribution.ts";

export function resultTable({ rows, groups, answered }: QueryPage): string {
  const empty = answered === 0 ? "No device could answer." : "No matches.";
  if (groups === undefined)
    return table(
      ["device", "path", "value", "owners", "last change"],
      rows.map((row) => [row.device, row.path, markedValue(row), row.owners.join(", ") || "-", changeText(row)]),
      empty,
    );
  const cells = groups.map(({ text, count, defaults, devices }) => [
    text === "" ? '""' : text,
    defaults === 0 ? String(count) : `${String(count)} (${String(defaults)} by default)`,
    deviceRanges(devices),
  ]);
  return table(["value", "count", "devices"], cells, empty);
}

export function resultCsv({ rows, groups }: QueryPage): string {
  if (groups !== undefined)
    return csv(
      ["value", "count", "defaults", "devices"],
      groups.map(({ text, count, defaults, devices }) => [text, String(count), String(defaults), devices.join(" ")]),
    );
  return csv(
    ["device", "path", "value", "default", "owners", "revision", "time", "actor", "requested_by", "approvers", "title"],
    rows.map(({ device, path, text, default: isDefault, owners, changed }) => [
      ...[device, path, text, String(isDefault), owners.join(" ")],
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
export function noteLines({
  notes,
  removed,
  total,
  groups,
  answered,
  devices,
  revision,
}: QueryPage): readonly string[] {
  const lines = warningLines(notes);
  if (removed.length > 0) lines.push(`Note: ${deviceRanges(removed)}: no longer in the inventory`);
  const found = counted(total, groups === undefined ? "row" : "value");
  const searched = `${answered === devices ? "" : `${String(answered)} of `}${counted(devices, "device")}`;
  return [...lines, `${found}; searched ${searched} at revision ${String(revision)}.`];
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
