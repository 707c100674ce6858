/** State before and after, for the terminal, the console and pull requests. */
import { grouped } from "../../model/grouped.ts";
import { visibleText } from "../../model/visible-text.ts";
import { deviceRanges } from "../review/device-ranges.ts";
import { counted, namesText } from "../text/value-text.ts";
import type { StateComparison } from "./compare-tables.ts";
import { exceptHint, gainHint, statementHint } from "./except-hint.ts";
import { NEIGHBOR_LIMIT } from "./reach.ts";
import { type StateChange, isGain } from "./state-change.ts";
import type { StateDiff } from "./snapshots.ts";
import type { StateReport } from "./state-report.ts";
import { NOT_CONFIGURED, NO_MODEL, type RowName, TABLE_NAMES, type TableName } from "./tables.ts";

export const TABLE_TITLES: Readonly<Record<TableName, string>> = {
  interfaces: "interfaces",
  bgp: "BGP",
  "bgp-received": "prefixes received",
  "bgp-sent": "prefixes sent",
  ospf: "OSPF",
  isis: "IS-IS",
  lldp: "LLDP",
  routes: "routes",
};

const ROW_NOUNS: Readonly<Record<TableName, string>> = {
  interfaces: "interface",
  bgp: "BGP session",
  "bgp-received": "prefixes received from",
  "bgp-sent": "prefixes sent to",
  ospf: "OSPF neighbor",
  isis: "IS-IS neighbor",
  lldp: "LLDP neighbor",
  routes: "routes from",
};

const LABELS = { loss: "lost", other: "changed", expected: "expected" } as const;

/** Such as `BGP session 192.0.2.2`. */
export function rowText({ table, key }: RowName): string {
  return `${ROW_NOUNS[table]} ${key}`;
}

function changeText(change: StateChange): string {
  const { table, key, prefix, before, after } = change;
  if (prefix !== undefined && table === "routes") return `route to ${key}`;
  if (prefix !== undefined) return `${isGain(change) ? "new " : ""}advertisement of ${key}`;
  const absent = typeof (before ?? after) === "number" ? 0 : "absent";
  return `${rowText(change)}: ${String(before ?? absent)} -> ${String(after ?? absent)}`;
}

/** What fails a state check. Empty if it passes. */
export function stateFailures({ changes, notCompared }: StateComparison): readonly string[] {
  const hiding = notCompared.filter(({ hadRows }) => hadRows);
  return [...changes.filter(({ verdict }) => verdict === "loss").map(lossText), ...uncomparedLines(hiding)];
}

function lossText(change: StateChange): string {
  return change.prefix === undefined || isGain(change) ? changeText(change) : `${changeText(change)} is lost`;
}

function labelOf(change: StateChange): string {
  return change.verdict === "loss" && isGain(change) ? "leaked" : LABELS[change.verdict];
}

function uncomparedLines(tables: StateComparison["notCompared"]): readonly string[] {
  return [...grouped(tables, ({ reason }) => reason)].map(([reason, group]) => {
    const titles = group.length === TABLE_NAMES.length ? "all tables" : titlesText(group.map(({ table }) => table));
    return `not compared: ${titles} (${reason})`;
  });
}

export function titlesText(tables: readonly TableName[]): string {
  return tables.map((table) => TABLE_TITLES[table]).join(", ");
}

/** A table that the device never had, or never filled, is no failed read. */
function failedReads({ notCompared }: StateComparison): StateComparison["notCompared"] {
  return notCompared.filter(
    ({ reason, hadRows, empty }) => hadRows === true || (!empty && reason !== NO_MODEL && reason !== NOT_CONFIGURED),
  );
}

/** Whether a read failed, or no table was compared at all. */
export function isIncomplete(comparison: StateComparison): boolean {
  return comparison.compared.length === 0 || failedReads(comparison).length > 0;
}

function verdictText({ compared, changes, moved = 0 }: StateComparison, omitted: number): string {
  if (changes.length > 0) return counted(changes.length + omitted, "difference");
  if (moved > 0) return "no loss";
  return compared.length > 0 ? `no difference in ${titlesText(compared)}` : "not compared";
}

/** The last line of `state diff`, which gives the reason for its exit code. */
export function diffSummary({ devices }: StateDiff): string {
  const changed = devices.filter(({ changes }) => changes.length > 0);
  const total = changed.reduce((sum, { changes }) => sum + changes.length, 0);
  const gaps = gapsText(devices);
  if (total > 0) {
    const found = `${counted(total, "difference")} on ${devicesText(changed)}.`;
    return gaps === "" ? found : `${found} The comparison is incomplete: ${gaps}.`;
  }
  if (gaps !== "") return `No difference found, but the comparison is incomplete: ${gaps}.`;
  return `No difference in the compared tables of ${counted(devices.length, "device")}.`;
}

/** Empty if no device is incomplete. */
function gapsText(devices: StateDiff["devices"]): string {
  const incomplete = devices.filter(isIncomplete);
  const byGap = grouped(incomplete, (device) => {
    const failed = failedReads(device).map(({ table }) => table);
    if (failed.length === 0) return "no table has entries";
    return failed.length === TABLE_NAMES.length ? "no table could be read" : `could not read ${titlesText(failed)}`;
  });
  return [...byGap].map(([gap, group]) => `${gap} on ${devicesText(group)}`).join("; ");
}

function devicesText(devices: StateDiff["devices"]): string {
  return visibleText(deviceRanges(devices.map(({ name }) => name)));
}

/** A verdict, and its details indented below it. */
export function comparisonLines(label: string, comparison: StateComparison, omitted: number = 0): readonly string[] {
  const details = [
    ...comparison.changes.map((change) => `${labelOf(change)}: ${changeText(change)}`),
    ...prefixNotes(comparison),
    ...uncomparedLines(comparison.notCompared),
  ];
  return [`${label}: ${verdictText(comparison, omitted)}`, ...details.map((line) => `  ${line}`)].map(visibleText);
}

function prefixNotes({ moved = 0, counted: tables = [] }: StateComparison): readonly string[] {
  return [
    ...(moved === 0 ? [] : [`another path: ${String(moved)} ${moved === 1 ? "prefix" : "prefixes"}`]),
    ...(tables.length === 0 ? [] : [`compared by count: ${titlesText(tables)}`]),
  ];
}

interface ReportedOutcome {
  readonly kind: string;
  readonly state?: readonly StateReport[] | undefined;
}

/** A change that was undone before the second read has no state to show. */
function shownReports({ kind, state = [] }: ReportedOutcome): readonly StateReport[] {
  return state.filter((report) => (kind === "applied" || report.after !== undefined) && !isUneventful(report));
}

/** `applied` says as much. */
function isUneventful(report: StateReport): boolean {
  const { isDefault, undone, changes, awaited = [], unchecked = [] } = report;
  return (
    isDefault === true && !undone && changes.length + awaited.length + unchecked.length === 0 && !isIncomplete(report)
  );
}

export function stateReportLines(outcome: ReportedOutcome): readonly string[] {
  return shownReports(outcome).flatMap(reportLines);
}

/** For a list in Markdown or HTML, which has no indented lines: each detail says whose state it is. */
export function stateReportItems(outcome: ReportedOutcome): readonly string[] {
  return shownReports(outcome).flatMap((report) => {
    const [verdict = "", ...details] = reportLines(report);
    const label = visibleText(subjectText(report)) + momentText(report);
    return [verdict, ...details.map((line) => `${label}: ${line.trim()}`)];
  });
}

export function showsStateLoss(outcome: ReportedOutcome): boolean {
  return shownReports(outcome).some((report) => stateFailures(report).length > 0);
}

function subjectText({ name, witness }: StateReport): string {
  return witness ? `witness ${name}` : "state";
}

function momentText({ repeated, undone }: StateReport): string {
  if (undone) return " after the undo";
  return repeated ? " after the batch wait" : "";
}

function undoneLines(report: StateReport): readonly string[] {
  const failures = stateFailures(report);
  const verdict = failures.length === 0 ? "back as before the change" : "not back";
  return [`${subjectText(report)}${momentText(report)}: ${verdict}`, ...failures.map((each) => `  ${each}`)].map(
    visibleText,
  );
}

function reportLines(report: StateReport): readonly string[] {
  if (report.undone) return undoneLines(report);
  const { repeated, omitted = 0, before = "", after = "", unchecked } = report;
  const leftOut = unchecked ? [visibleText(`  not checked: ${deviceRanges(unchecked)} (${NEIGHBOR_LIMIT})`)] : [];
  if (report.isDefault && report.compared.length === 0 && report.after === undefined)
    return [visibleText(`${subjectText(report)}: not checked (${firstReason(report)})`), ...leftOut];
  const label = `${subjectText(report)} before and after${repeated ? " the batch wait" : ""}`;
  const rest = omitted > 0 ? [`  and ${String(omitted)} more. Run: tenure state diff ${before} ${after}`] : [];
  // A revert takes no `except`.
  const hint =
    report.checked && !report.isUndo
      ? [
          ...gainHint(report),
          ...exceptHint(report, omitted),
          ...(report.isDefault ? statementHint(report, report.name) : []),
        ]
      : [];
  const awaited = (report.awaited ?? []).map(rowText);
  const unproven =
    awaited.length === 0 ? [] : [visibleText(`  not checked: ${namesText(awaited)} could still time out`)];
  const shown = report.isDefault ? { ...report, notCompared: failedReads(report) } : report;
  return [...comparisonLines(label, shown, omitted), ...rest, ...unproven, ...leftOut, ...hint];
}

function firstReason({ notCompared }: StateComparison): string {
  return notCompared.find(({ reason }) => reason !== NO_MODEL)?.reason ?? NO_MODEL;
}
