/** The differences that a put leaves or undoes, as sentences. */
import type { Difference, FileRemedy, PutDirectories, PutNotes } from "../../documents/difference.ts";
import { pullCommands } from "../../text/origin-text.ts";
import { revisionText } from "../../text/revision-text.ts";
import { counted, namesText, valueText } from "../../text/value-text.ts";
import { deviceRanges } from "../device-ranges.ts";
import type { SharedNote } from "../notes.ts";
import { pathWords } from "../path-words.ts";
import type { ReviewBlock } from "../review.ts";
import { fileEditsText } from "../../text/override-text.ts";
import { documentLabel } from "./document-label.ts";

const NOT_REPAIRED = "A paused service or device is not repaired, nor is a node that a rule only depends on.";

/** By requirement. Any other is a position. */
const UNMET: Readonly<Record<string, string>> = {
  absent: "is configured, but its file rules it out",
  present: "is missing, but its file has it",
  "absent from its exclusive list": "is configured, but the exclusive list in its file does not have it",
  "no other entries": "has entries that the exclusive list in its file does not have",
};

function differenceText(difference: Difference): string {
  const { service, reason, devices = [], more, decision } = difference;
  const subject = `service ${service}`;
  const where = deviceRanges(devices);
  const when = decision && revisionText(decision);
  const others = more === undefined ? "" : `, and ${counted(more, "more node")} changed`;
  return {
    override: `${subject} on ${where}: ${overrideText(difference)}${others}, since ${when ?? ""}`,
    revert: `${subject} differs from its file since ${when ?? ""}`,
    drift: `${subject} on ${where}: the running configuration differed at the last read`,
    unverified: `${subject} on ${where}: the running configuration is not known`,
    unreadable: `${subject} is not repaired on ${where}, which could not be read`,
    paused: `${subject} is outdated, but paused`,
  }[reason];
}

function overrideText({ path = "", requirement, required, found }: Difference): string {
  const node = pathWords(path);
  const subject = node.replace(/(?: config)? \S+$/u, "");
  const name = node.split(" ").at(-1) ?? "";
  const isDown = isShutDown(name, requirement === "absent" ? (found ?? true) : found);
  const isWantedDown = isShutDown(name, requirement === "present" ? true : required);
  if (isDown && !isWantedDown) return `${subject} is shut down, but its file says enabled`;
  if (isWantedDown && !isDown) return `${subject} is enabled, but its file says shut down`;
  if (requirement !== undefined)
    return `${node} ${UNMET[requirement] ?? `has moved, but its file puts it ${requirement}`}`;
  return `${node} is ${found === undefined ? "not set" : valueText(found)}, but its file says ${valueText(required)}`;
}

/** RFC 7951 writes a leaf of type empty as `[null]`. */
function isShutDown(name: string, value: Difference["found"]): boolean {
  if (value === undefined) return false;
  if (name === "shutdown" || name === "disable") return value !== false;
  return (name === "enabled" && value === false) || (name === "admin-state" && value === "disable");
}

function remedyOf({ reason, required }: Difference): FileRemedy | undefined {
  return reason === "revert" ? (required as FileRemedy | undefined) : undefined;
}

function notCorrectedLines(difference: Difference): readonly string[] {
  const { service, decision } = difference;
  const remedy = remedyOf(difference);
  if (remedy === undefined || decision === undefined) return [differenceText(difference)];
  const { kind, file, edits } = remedy;
  switch (kind) {
    case "removal":
      return [
        `service ${service} is removed since ${revisionText(decision)}`,
        `To make the file agree, delete its document from ${file}`,
      ];
    case "definition":
      return [
        `${documentLabel(service)} differs from its file since ${revisionText(decision)}`,
        `To make ${file} agree, copy it from: tenure service export --out DIR. To restore the file's text, add --repair.`,
      ];
    case "service":
      return [
        differenceText(difference),
        edits.length === 0
          ? `To make ${file} agree, copy it from: tenure service export ${service} --out DIR`
          : `To make the file agree, edit ${fileEditsText(file, { edits, remaining: 0 })}`,
        `To apply the file instead, as after a Git revert, put it alone or add --repair ${service}`,
      ];
  }
}

/** Empty if there is nothing to list. */
export function notCorrectedBlocks({
  notCorrected = [],
  directories = [],
}: PutNotes & PutDirectories): readonly ReviewBlock[] {
  const listed = notCorrected.filter(({ reason }) => reason !== "unreadable");
  const repairable = listed.filter((each) => each.reason !== "paused" && remedyOf(each)?.kind !== "definition");
  const names = new Set(repairable.map(({ service }) => service));
  const remedy = `To correct ${namesText([...names])}, add --repair SERVICE.`;
  const isDecided = listed.some(({ reason }) => reason === "override" || reason === "revert");
  const notes = [
    ...listed.flatMap(notCorrectedLines),
    ...(isDecided ? [`To keep the present state, write it into the files: ${pullCommands(directories)}`] : []),
    ...(names.size === 0 ? [] : [remedy, NOT_REPAIRED]),
  ];
  return notes.length === 0 ? [] : [{ title: "Not corrected", devices: [], lines: [], notes }];
}

export function putWarnings({
  notCorrected = [],
  undone = [],
  notices = [],
  withoutFile = [],
}: PutNotes): readonly SharedNote[] {
  const texts = [
    ...new Set(notices),
    ...withoutFile.map(
      (name) =>
        `${name} has lost its file, but stays in force. Restore the file, or run: tenure definition remove ${name}`,
    ),
    ...notCorrected.filter(({ reason }) => reason === "unreadable").map((each) => `${differenceText(each)}.`),
  ];
  return [
    ...texts.map((text) => ({ names: [], text })),
    // Overrides are not folded: each may be an emergency change.
    ...undone.map((each) => ({
      names: [],
      text: `undoes an earlier decision: ${differenceText(each)}.`,
      ...(each.reason === "revert" &&
        !isNewerPut(each) && { topic: "services are put again after a revert or rollback" }),
    })),
  ];
}

function isNewerPut({ decision }: Difference): boolean {
  return decision !== undefined && decision.kind !== "revert" && decision.kind !== "rollback";
}
