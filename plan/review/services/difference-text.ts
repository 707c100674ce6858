/** The differences that a put leaves or undoes, as sentences. */
import type { Difference, PutNotes } from "../../documents/difference.ts";
import { revisionText } from "../../text/revision-text.ts";
import { counted, namesText, valueText } from "../../text/value-text.ts";
import { deviceRanges } from "../device-ranges.ts";
import type { SharedNote } from "../notes.ts";
import { pathWords } from "../path-words.ts";
import type { ReviewBlock } from "../review.ts";

const NOT_REPAIRED = "A paused service or device is not repaired, nor is a node that a rule only depends on.";

function differenceText(difference: Difference): string {
  const { service, reason, devices = [], path = "", requirement, required, found, more, decision } = difference;
  const [subject, where, when] = [`service ${service}`, deviceRanges(devices), decision && revisionText(decision)];
  const values =
    requirement === undefined ? `is ${valueText(found)}, not ${valueText(required)}` : `is not ${requirement}`;
  const others = more === undefined ? "" : `, and ${counted(more, "more node")} changed`;
  return {
    override: `${subject} on ${where}: ${pathWords(path)} ${values}${others}, since ${when ?? ""}`,
    revert: `${subject} differs from its file since ${when ?? ""}`,
    drift: `${subject} on ${where}: the running configuration differed at the last read`,
    unverified: `${subject} on ${where}: the running configuration is not known`,
    unreadable: `${subject} is not repaired on ${where}, which could not be read`,
    paused: `${subject} is outdated, but paused`,
  }[reason];
}

/** Empty if there is nothing to list. */
export function notCorrectedBlocks({ notCorrected = [] }: PutNotes): readonly ReviewBlock[] {
  const listed = notCorrected.filter(({ reason }) => reason !== "unreadable");
  const names = new Set(listed.flatMap(({ service, reason }) => (reason === "paused" ? [] : service)));
  const remedy = `To correct ${namesText([...names])}, add --repair SERVICE.`;
  const notes = [...listed.map(differenceText), ...(names.size === 0 ? [] : [remedy, NOT_REPAIRED])];
  return notes.length === 0 ? [] : [{ title: "Not corrected", devices: [], lines: [], notes }];
}

export function putWarnings({
  notCorrected = [],
  undone = [],
  notices = [],
  withoutFile = [],
}: PutNotes): readonly SharedNote[] {
  const texts = [
    ...notices,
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
      ...(each.reason === "revert" && { topic: "services are put again after a revert or rollback" }),
    })),
  ];
}
