/** `tenure state snapshot` and `tenure state diff`. */
import { statSync } from "node:fs";
import { visibleText } from "../../../model/visible-text.ts";
import { type StateSnapshot, diffSnapshots } from "../../../plan/state/snapshots.ts";
import { TABLE_TITLES, comparisonLines, diffSummary, isIncomplete } from "../../../plan/state/state-text.ts";
import { NO_MODEL, type StateTable, TABLE_NAMES, firstProblem, hasReadTable } from "../../../plan/state/tables.ts";
import { CliError } from "../../cli-error.ts";
import { readTextFileSync } from "../../text-file.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import type { Session } from "../session.ts";
import { waitForRun } from "../wait.ts";
import { INPUT_LIMITS } from "../../../model/input-limits.ts";

interface Selection {
  readonly devices?: readonly string[];
}

export async function showSnapshot(session: Session, selection: Selection, isFull: boolean): Promise<ExitCode> {
  const taken = await takeSnapshot(session, selection);
  session.result(taken, () =>
    [isFull ? rowsText(taken) : countsText(taken), "", `To compare: tenure state diff ${taken.snapshot}`].join("\n"),
  );
  for (const { name, tables } of taken.devices) {
    const failed = tables.filter(({ problem = NO_MODEL }) => problem !== NO_MODEL);
    const lines = hasReadTable(tables)
      ? failed.map((each) => `warning: ${name}: ${TABLE_TITLES[each.name]}: ${each.problem ?? ""}`)
      : [`error: ${name}: ${firstProblem(tables)}`];
    for (const line of lines) session.remark(visibleText(line));
  }
  return taken.devices.every(({ tables }) => hasReadTable(tables)) ? ExitCode.ok : ExitCode.failed;
}

/** Without `to`, the same devices are read now. */
export async function showDiff(session: Session, from: string, to: string | undefined): Promise<ExitCode> {
  const before = await snapshotAt(session, from);
  const devices = before.devices.map(({ device }) => device);
  const after = to === undefined ? await takeSnapshot(session, { devices }) : await snapshotAt(session, to);
  const diff = diffSnapshots(before, after);
  const lines = diff.devices.flatMap((each) => comparisonLines(each.name, each));
  session.result(diff, () => [...lines, "", diffSummary(diff)].join("\n"));
  if (diff.devices.some(({ changes }) => changes.length > 0)) return ExitCode.drift;
  return diff.devices.some(isIncomplete) ? ExitCode.failed : ExitCode.ok;
}

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

async function takeSnapshot(session: Session, body: Selection): Promise<StateSnapshot> {
  const { run, snapshot } = await session.api.call("POST /v1/state-snapshots", { body });
  await waitForRun(session, "state", run, "reading operational state");
  return storedSnapshot(session, snapshot);
}

function storedSnapshot(session: Session, snapshot: string): Promise<StateSnapshot> {
  return session.api.call("GET /v1/state-snapshots/:snapshot", { params: { snapshot }, query: {} });
}

async function snapshotAt(session: Session, place: string): Promise<StateSnapshot> {
  if (/^[\w-]+$/u.test(place) && !isFile(place)) return storedSnapshot(session, place);
  const { name, text } = readTextFileSync(place, INPUT_LIMITS.snapshot);
  const { stateSnapshot } = await import("../../../plan/state/state-schema.ts");
  const { data } = stateSnapshot.safeParse(jsonOf(text));
  if (data !== undefined && data.devices.length > 0) return data;
  throw new CliError({
    code: "invalid-snapshot",
    message: `invalid state snapshot: ${name}`,
    remedy: "tenure state snapshot SELECTOR --json > FILE",
  });
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function countsText({ devices }: StateSnapshot): string {
  const cell = ({ rows, problem }: StateTable): string =>
    String(rows?.length ?? (problem === NO_MODEL ? "-" : "unknown"));
  const rows = devices.map(({ name, tables }) => [name, ...tables.map(cell)]);
  return table(["device", ...TABLE_NAMES], rows, "No devices.");
}

function rowsText({ devices }: StateSnapshot): string {
  const rows = devices.flatMap((device) =>
    device.tables.flatMap(({ name, rows: own = [] }) =>
      own.map(({ key, value }) => [device.name, name, key, String(value)].map(visibleText)),
    ),
  );
  return table(["device", "table", "entry", "value"], rows, "No entries.");
}
