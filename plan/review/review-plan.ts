/** Builds a plan's review. Devices with identical changes share a block, and identical notes are stated once. */
import { type Group, groupBy, grouped } from "../../model/grouped.ts";
import type { PutDirectories } from "../documents/difference.ts";
import type { PlanHeader, PlanSection } from "../documents/plan-document.ts";
import { isUncompared, isUndecided } from "../finding.ts";
import { counted } from "../text/value-text.ts";
import { compareNames, deviceRanges } from "./device-ranges.ts";
import { type DeviceChanges, type DeviceReview, reviewDevice } from "./device-review.ts";
import { foldWarnings, warningText } from "./fold-warnings.ts";
import {
  headerBlock,
  headerWarnings,
  inconsistencyText,
  planTerms,
  unchangedText,
  usualTerms,
} from "./header-review.ts";
import type { PlanListOrders } from "./list-orders.ts";
import { changeKind } from "./nested-diff.ts";
import { nodeTextFor } from "./node-text.ts";
import type { Note, SharedNote } from "./notes.ts";
import type { PlanReview, ReviewBlock, ReviewTotals } from "./review.ts";
import type { Abridged } from "./services/definition-lines.ts";
import { notCorrectedBlocks } from "./services/difference-text.ts";
import { fileLines } from "../text/override-text.ts";
import { planWrites } from "./brief/adopted-services.ts";
import { countedNotes } from "./brief/counted-notes.ts";
import { inheritedServices } from "./services/inherited.ts";
import { briefLines } from "./brief/brief-diff.ts";
import { withSoleService } from "./brief/sole-service.ts";
import { shownCause } from "./shown-cause.ts";
import { splitUnreadChanges } from "./unread-devices.ts";

export function reviewPlan(
  header: PlanHeader & PutDirectories,
  sections: readonly PlanSection[],
  cut?: Abridged,
  orders: PlanListOrders = {},
): PlanReview {
  const sources = grouped(header.sources ?? [], ({ device }) => device);
  const commits = inheritedServices(header.instances);
  const devices = sections
    .map((section) =>
      reviewDevice(section, header.direction, orders[section.moduleSet], sources.get(section.name), commits),
    )
    .sort((a, b) => compareNames(a.name, b.name));
  const requested = devices.filter(
    ({ lines, repairs, inherited }) => lines.length > 0 || (repairs === undefined && inherited.length === 0),
  );
  const repairs = devices.flatMap(({ name, lines, notes, repairs: part }) =>
    part === undefined ? [] : { name, notes: lines.length === 0 ? notes : [], ...part },
  );
  const totals = totalsOf(header, devices);
  const unread = splitUnreadChanges(header);
  const blocks = [
    ...withSoleService(
      header,
      sections,
      headerBlock(header, planWrites(header, sections), cut),
      deviceBlocks(requested),
    ),
    ...inheritedBlocks(devices),
    ...deviceBlocks(repairs),
    ...unread.blocks,
    ...commandBlocks(sections),
    ...notCorrectedBlocks(header),
  ];
  // The most serious come last, beside the totals.
  const notes = [
    ...sharedNotes(devices, "warning"),
    ...sharedNotes(devices, "risk"),
    ...headerWarnings({ ...header, notices: unread.notices }, cut),
  ];
  const broken = (header.affected ?? [])
    .filter(({ status }) => status === "inconsistent")
    .sort((a, b) => compareNames(a.service, b.service));
  const nodeTexts = new Map(sections.map(({ name, moduleSet }) => [name, nodeTextFor(orders[moduleSet])]));
  const unchanged = header.unchanged ? [unchangedText(header.unchanged)] : [];
  const summary = summaryOf(header, totals, sections);
  // Without changes, the devices that were not read belong to the answer.
  const aside = totals.devices === 0 ? [] : unchanged;
  return {
    terms: [...planTerms(header), ...aside],
    usualTerms: [...usualTerms(header), ...aside],
    limits: limitsOf(devices),
    // Unchanged devices are named only beside changed ones.
    blocks: blocks.filter(
      (block) => block.lines.length + block.notes.length > 0 || (block.devices.length > 0 && totals.devices > 0),
    ),
    warnings: [
      ...notes.map(warningText),
      ...broken.flatMap((each) => [inconsistencyText(each, nodeTexts), ...fileLines(each)]),
    ],
    breaks: broken.map(({ service }) => service),
    foldedWarnings: foldWarnings(notes, broken, nodeTexts),
    impact: impactOf(sections),
    ...(header.compliance && { compliance: header.compliance }),
    totals,
    summary: totals.devices === 0 ? [summary, ...unchanged].join(" ") : summary,
  };
}

/** A device's notes are shown here only if it has no other block. */
function inheritedBlocks(devices: readonly DeviceReview[]): readonly ReviewBlock[] {
  const parts = devices.flatMap(({ name, lines, notes, repairs, inherited }) => {
    const hasOtherBlock = lines.length > 0 || repairs !== undefined;
    return inherited.map((part, index) => ({ ...part, name, notes: hasOtherBlock || index > 0 ? [] : notes }));
  });
  return [...grouped(parts, ({ commit }) => commit)].flatMap(([commit, own]) =>
    deviceBlocks(own).map((block) => ({ ...block, title: `From ${commit}: ${block.title}` })),
  );
}

function commandBlocks(sections: readonly PlanSection[]): readonly ReviewBlock[] {
  const written = sections
    .flatMap((section) =>
      section.cli ? { name: section.name, ...section.cli, isPlain: sendsOnlyItsLine(section) } : [],
    )
    .sort((a, b) => compareNames(a.name, b.name));
  return groupBy(written, ({ commands }) => commands.join("\n")).map((same) => {
    const devices = same.map(({ name }) => name);
    const lines = same[0].commands.map((text) => ({ kind: "context", depth: 0, text }) as const);
    return {
      title: `Commands for ${deviceRanges(devices)}`,
      devices,
      lines,
      notes: [],
      ...(same.every(({ isPlain }) => isPlain) && { brief: { isHidden: true } }),
    };
  });
}

/** The commands then say no more than the diff. */
function sendsOnlyItsLine({ operations, cli }: PlanSection): boolean {
  const lines = operations.length === 1 ? operations[0]?.lines : undefined;
  const commands = (cli?.commands ?? []).filter((command) => !/^ *exit\b/u.test(command));
  return lines !== undefined && commands.length <= lines.context.length + Math.max(1, lines.after.length);
}

function impactOf(sections: readonly PlanSection[]): PlanReview["impact"] {
  const counts: Record<string, number> = {};
  for (const [name, count] of sections.flatMap(({ impact }) => Object.entries(impact)))
    if (name !== "ordinary") counts[name] = (counts[name] ?? 0) + count;
  const opened = sections.flatMap(({ effects = [] }) => effects).filter(({ filter }) => filter?.mayOpen === true);
  return opened.length === 0 ? counts : { ...counts, "opens-filter": opened.length };
}

export function sharedNotes(devices: readonly DeviceChanges[], level: Note["level"]): readonly SharedNote[] {
  const all = devices.flatMap(({ name, notes }) =>
    notes.filter((note) => note.level === level).map((note) => ({ name, note })),
  );
  return groupBy(all, ({ note }) => [note.text, ...(note.filter?.findings ?? [])].join("\n")).map((group) => {
    const { note } = group.find((each) => each.note.limit === undefined) ?? group[0];
    const usedBy = [...new Set(group.flatMap((each) => each.note.filter?.usedBy ?? []))];
    const names = [...new Set(group.map(({ name }) => name))];
    return { ...note, names, ...(note.filter && { filter: { ...note.filter, usedBy } }) };
  });
}

export function deviceBlocks(devices: readonly DeviceChanges[]): readonly ReviewBlock[] {
  return groupBy(devices, ({ cause, lines }) => JSON.stringify([cause, lines])).map(deviceBlock);
}

function deviceBlock(group: Group<DeviceChanges>): ReviewBlock {
  const [{ cause, lines, linkedLines = lines, briefLines: shortened }] = group;
  const devices = group.map(({ name }) => name);
  const shared = devices.length > 1 ? ` (${counted(devices.length, "device")}, same changes)` : "";
  const notes = sharedNotes(group, "note");
  const relevant = lines.length === 0 ? notes : notes.filter(({ isBookkeeping }) => isBookkeeping !== true);
  const counts = countedNotes(relevant);
  const noteText = ({ names, text }: SharedNote): string =>
    names.length === devices.length ? text : `${deviceRanges(names)}: ${text}`;
  return {
    title: deviceRanges(devices) + (lines.length === 0 ? " (no changes)" : shared),
    devices,
    cause,
    lines: group.length === 1 ? linkedLines : lines,
    notes: notes.map(noteText),
    brief: {
      lines: shortened?.(group.length === 1) ?? briefLines(lines),
      notes: counts.map(noteText),
      isCounted: counts.length < relevant.length,
      ...(cause === shownCause({ kind: "edit" }) && { cause: undefined }),
    },
  };
}

function limitsOf(devices: readonly DeviceChanges[]): PlanReview["limits"] {
  const all = devices.map(({ name, notes }) => ({ name, labels: notes.flatMap(({ limit }) => limit ?? []) }));
  return groupBy(all, ({ labels }) => labels.join())
    .filter(([{ labels }]) => labels.length > 0)
    .map((same) => ({ devices: deviceRanges(same.map(({ name }) => name)), labels: same[0].labels }));
}

function totalsOf({ changes = [] }: PlanHeader, devices: readonly DeviceReview[]): ReviewTotals {
  const changed = devices.filter(({ kinds }) => kinds.length > 0);
  const totals = { create: 0, update: 0, delete: 0, move: 0, devices: changed.length };
  for (const kind of [...changes.map(changeKind), ...changed.flatMap(({ kinds }) => kinds)]) totals[kind] += 1;
  return totals;
}

function summaryOf(header: PlanHeader, totals: ReviewTotals, sections: readonly PlanSection[]): string {
  const { scope, direction } = header;
  if (changeCount(totals) === 0) return noChangesText(header, sections);
  if (scope.kind === "host") return `${totalsText(totals, `for host ${scope.host}`)}.`;
  const where = direction === "accept" ? "in the desired configuration of" : "on";
  return `${totalsText(totals, `${where} ${counted(totals.devices, "device")}`)}.`;
}

function changeCount({ create, update, delete: deleted, move }: ReviewTotals): number {
  return create + update + deleted + move;
}

/** `3 changes on 2 devices (1 deletion)`. */
export function totalsText(totals: ReviewTotals, where: string): string {
  const deletions = totals.delete === 0 ? "" : ` (${counted(totals.delete, "deletion")})`;
  return `${counted(changeCount(totals), "change")} ${where}${deletions}`;
}

function noChangesText({ revisionBody, scope }: PlanHeader, sections: readonly PlanSection[]): string {
  if (revisionBody !== undefined) return "No device changes. This plan updates desired state only.";
  const isNarrowed = scope.kind === "devices" && scope.paths.length > 0;
  const differs = sections.some(({ findings }) =>
    findings.some((each) => each.kind === "drift" || isUndecided(each) || isUncompared(each)),
  );
  const { length } = sections;
  if (length === 0 || isNarrowed || differs) return "No changes.";
  return `No changes. ${counted(length, "device")} ${length === 1 ? "matches" : "match"} the desired configuration.`;
}
