/** Arranges warnings for people: the broken services first, repetitive kinds under a summary, each fact once. */
import { compareNatural, sortNaturally } from "../../model/natural-order.ts";
import type { AffectedService } from "../documents/plan-document.ts";
import { SHOWN_USERS, headingText } from "../filters/filter-text.ts";
import { deviceRanges } from "./device-ranges.ts";
import { groupBy } from "../../model/grouped.ts";
import { inconsistencyText } from "./header-review.ts";
import type { NodeText } from "./node-text.ts";
import type { SharedNote } from "./notes.ts";
import type { FoldedWarning } from "./review.ts";
import { fileLines } from "../text/override-text.ts";
import { namesText } from "../text/value-text.ts";

/** More warnings of one topic are folded. */
const MAX_REPEATS = 5;
const MAX_SERVICES = 20;
const MAX_DEVICES_LENGTH = 80;

const SHOWN_FINDINGS = 3;

export function warningText(note: SharedNote): string {
  return note.filter === undefined ? headOf(note) : `${headOf(note, Infinity)}: ${note.filter.findings.join("; ")}`;
}

function headOf({ names, text, filter }: SharedNote, mostUsers?: number): string {
  const head = filter === undefined ? text : headingText(text, filter.usedBy, mostUsers);
  return names.length === 0 ? head : `${deviceRanges(names)}: ${head}`;
}

function filterWarning(note: SharedNote): FoldedWarning {
  const { findings = [], usedBy = [] } = note.filter ?? {};
  const users = usedBy.length > SHOWN_USERS ? [`used by ${usedBy.join(", ")}`] : [];
  const details = [...findings.slice(SHOWN_FINDINGS), ...users];
  return { text: headOf(note), findings: findings.slice(0, SHOWN_FINDINGS), details };
}

/** `broken` is in display order. */
export function foldWarnings(
  notes: readonly SharedNote[],
  broken: readonly AffectedService[],
  nodeTexts?: ReadonlyMap<string, NodeText>,
): readonly FoldedWarning[] {
  const byService = new Map(broken.map(({ service }) => [service, [] as SharedNote[]]));
  const others: SharedNote[] = [];
  for (const note of notes) (byService.get(note.unmet?.service ?? "") ?? others).push(note);
  const details = broken.flatMap((each) => serviceDetails(each, byService.get(each.service) ?? [], nodeTexts));
  return [
    ...(broken.length === 0 ? [] : [{ text: breaksText(broken.map(({ service }) => service)), details }]),
    ...groupBy(others, (note) => note.topic ?? warningText(note)).flatMap(foldTopic),
  ];
}

function breaksText(services: readonly string[]): string {
  return `breaks service${services.length === 1 ? "" : "s"} ${namesText(services, MAX_SERVICES)}`;
}

/** The header repeats what the devices' notes say, and lists only the first reasons. */
function serviceDetails(
  affected: AffectedService,
  notes: readonly SharedNote[],
  nodeTexts?: ReadonlyMap<string, NodeText>,
): readonly string[] {
  const stated = new Set(notes.flatMap(({ names, unmet }) => names.map((name) => `${name} ${unmet?.path ?? ""}`)));
  const because = affected.because.filter(({ device, path }) => !stated.has(`${device} ${path}`));
  const statedBeyond = stated.size - (affected.because.length - because.length);
  const more = Math.max(0, (affected.more ?? 0) - statedBeyond);
  const rest = { service: affected.service, status: affected.status, because, ...(more > 0 && { more }) };
  const isStated = because.length + more === 0;
  return [
    ...sortNaturally(notes.map(warningText), String),
    ...(isStated ? [] : [inconsistencyText(rest, nodeTexts)]),
    ...fileLines(affected),
  ];
}

function foldTopic(group: readonly SharedNote[]): readonly FoldedWarning[] {
  const isAboutFilters = group.every(({ filter }) => filter !== undefined);
  if (isAboutFilters && group.length <= MAX_REPEATS)
    return sortNaturally(group, (note) => headOf(note)).map(filterWarning);
  const details = sortNaturally(group.map(warningText), String);
  const topic = group[0]?.topic;
  if (group.every(({ limit }) => limit !== undefined))
    return details.map((text) => ({ text, details: [], isDeviceLimit: true }));
  if (topic === undefined || details.length <= MAX_REPEATS) return details.map((text) => ({ text, details: [] }));
  const names = [...new Set(group.flatMap((note) => note.names))].sort(compareNatural);
  const ranges = deviceRanges(names);
  const devices = ranges.length > MAX_DEVICES_LENGTH ? `${String(names.length)} devices` : ranges;
  const count = group.reduce((sum, note) => sum + Math.max(1, note.names.length), 0);
  const text = `${names.length === 0 ? "" : `${devices}: `}${String(count)} ${topic}.`;
  return [{ text, ...(isAboutFilters ? manyFindings(group) : { details }) }];
}

/** One line for each finding. The first finding of each filter comes before the others. */
function manyFindings(notes: readonly SharedNote[]): Omit<FoldedWarning, "text"> {
  const all = sortNaturally(notes, (note) => headOf(note)).map((note) =>
    (note.filter?.findings ?? []).map((finding) => `${headOf(note)}: ${finding}`),
  );
  const lines = [...all.flatMap((own) => own.slice(0, 1)), ...all.flatMap((own) => own.slice(1))];
  return { findings: lines.slice(0, SHOWN_FINDINGS), details: lines.slice(SHOWN_FINDINGS) };
}

/** Adds warnings that are outside the plan's documents. */
export function withWarnings<Review extends { warnings: readonly string[]; foldedWarnings: readonly FoldedWarning[] }>(
  review: Review,
  warnings: readonly string[],
): Review {
  const known = new Set(review.warnings);
  const added = [...new Set(warnings)].filter((text) => !known.has(text));
  return {
    ...review,
    warnings: [...review.warnings, ...added],
    foldedWarnings: [...review.foldedWarnings, ...added.map((text) => ({ text, details: [] }))],
  };
}
