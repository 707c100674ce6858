/** `show --running` and `history DEVICE`. */
import { InvalidArgumentError, Option } from "commander";
import type { RunningDiffQuery, RunningTextQuery } from "../../../contract/api/running/requests.ts";
import type { RunningDiff, RunningText, RunningVersion, VersionList } from "../../../contract/api/running/views.ts";
import { authorText, changeText } from "../../../contract/version-labels.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { counted } from "../../../plan/text/value-text.ts";
import { option } from "../command.ts";
import { missedText, readText } from "../output/running-text.ts";
import { table } from "../output/table.ts";
import { printDocument } from "../output/terminal-text.ts";
import { timeText } from "../output/value-text.ts";
import type { Session } from "../session.ts";

export interface VersionsOptions extends Pick<RunningDiffQuery, "from" | "to"> {
  readonly patch?: true;
  readonly limit?: number;
  readonly against?: string;
}

const DEFAULT_LIMIT = 20;
/** The most that one request lists. */
const PAGE = 1000;
const SHOWN_OMISSIONS = 10;

export const runningOptions = (): readonly Option[] => [
  option("--running", "show the running configuration as it was last read; the device may be down").conflicts(
    "revision",
  ),
  new Option("--version <n>", "show this version of the running configuration")
    .argParser(positive)
    .implies({ running: true })
    .conflicts(["at", "revision"]),
];

export const versionsOptions = (): readonly Option[] => [
  option("--patch", "show how each version differs from the one before"),
  new Option("--limit <n>", `list this many versions (default: ${String(DEFAULT_LIMIT)})`).argParser(positive),
  new Option("--from <version>", "show one difference: from this version, or from `desired`")
    .argParser((text) => (text === "desired" ? text : positive(text)))
    .conflicts("limit"),
  new Option("--to <version>", "end at this version (default: the latest)").argParser(positive),
  new Option("--against <device>", "show how the latest version differs from that of another device").conflicts([
    "patch",
    "limit",
    "from",
    "to",
  ]),
];

function positive(text: string): number {
  if (!/^[1-9]\d{0,8}$/u.test(text)) throw new InvalidArgumentError("Expected a number from 1.");
  return Number(text);
}

export async function showRunning(session: Session, device: string, query: RunningTextQuery): Promise<RunningText> {
  const shown = await session.api.call("GET /v1/devices/:device/running/config", { params: { device }, query });
  const { version, readAt, missed, omitted, text } = shown;
  session.remark(`${device}: ${readText(version, readAt)}`);
  if (missed !== undefined) session.remark(`Warning: ${missedText(missed)}`);
  for (const line of omitted.slice(0, SHOWN_OMISSIONS)) session.remark(`Unmanaged: ${line}`);
  if (omitted.length > SHOWN_OMISSIONS)
    session.remark(`and ${String(omitted.length - SHOWN_OMISSIONS)} more; --json lists all`);
  if (session.form === "json") session.result(shown, () => text);
  else printDocument(session.terminal, text);
  return shown;
}

export async function showVersions(session: Session, device: string, options: VersionsOptions): Promise<void> {
  const { from, to, patch, limit = DEFAULT_LIMIT } = options;
  const diffOf = (query: Pick<RunningDiffQuery, "from" | "to">): Promise<RunningDiff> =>
    session.api.call("GET /v1/devices/:device/running/diff", { params: { device }, query });
  if (from !== undefined) {
    const diff = await diffOf({ from, to });
    session.result(diff, () => comparisonLines(diff));
    return;
  }
  const list = await listVersions(session, device, { to, limit });
  const rows: (RunningVersion & { readonly patch?: string })[] = [];
  for (const row of list.rows) rows.push(patch ? { ...row, patch: (await diffOf({ to: row.version })).patch } : row);
  session.result({ ...list, rows }, () => (patch && rows.length > 0 ? rows.flatMap(versionLines) : versionTable(list)));
  for (const remark of listRemarks(list)) session.remark(remark);
}

async function listVersions(
  session: Session,
  device: string,
  { to, limit }: { readonly to: number | undefined; readonly limit: number },
): Promise<VersionList> {
  const query = { to, limit: Math.min(limit, PAGE) };
  const page = await session.api.call("GET /v1/devices/:device/running/versions", { params: { device }, query });
  const oldest = page.rows[PAGE - 1]?.version ?? 1;
  if (limit <= PAGE || oldest === 1) return page;
  const older = await listVersions(session, device, { to: oldest - 1, limit: limit - PAGE });
  return { ...page, rows: [...page.rows, ...older.rows] };
}

function versionTable({ name, rows }: VersionList): string {
  const cells = rows.map((each) => [
    String(each.version),
    timeText(each.time),
    each.since === undefined ? "" : timeText(each.since),
    authorText(each.author),
    changeText(each),
  ]);
  const head = ["version", "read", "changed after", "author", "lines"];
  return table(head, cells, `no versions; to read the device, run: tenure drift ${name}`);
}

function listRemarks({ rows, total, latest, readAt, missed, removedDevices = [] }: VersionList): readonly string[] {
  const gaps = rows.flatMap(({ version, missed: count }) =>
    count === undefined ? [] : `Warning: ${counted(count, "read")} before version ${String(version)} went unrecorded.`,
  );
  return [
    ...(rows.length < total ? [`${String(rows.length)} of ${String(total)} versions; see --limit and --to.`] : []),
    ...(latest === undefined || readAt === undefined ? [] : [`Latest: ${readText(latest, readAt)}`]),
    ...removedDevices.map((id) => `A removed device had this name too. For its versions, run: tenure history ${id}`),
    ...gaps,
    ...(missed === undefined ? [] : [`Warning: ${missedText(missed)}`]),
  ];
}

function versionLines(row: RunningVersion & { readonly patch?: string }): readonly TextLine[] {
  const { version, time, since, author, patch = "" } = row;
  const when = since === undefined ? `read ${timeText(time)}` : `between ${timeText(since)} and ${timeText(time)}`;
  const heading = `Version ${String(version)}, ${when}, author: ${authorText(author)}`;
  return [{ text: heading, style: "heading" }, ...patchLines(patch), ""];
}

function comparisonLines({ from, revision, to, patch }: RunningDiff): readonly TextLine[] {
  const nameOf = ({ version, time }: RunningVersion): string => `version ${String(version)}, read ${timeText(time)}`;
  const before = from === undefined ? `desired, revision ${String(revision)}` : nameOf(from);
  const heads = [`--- ${before}`, `+++ ${nameOf(to)}`].map((text): TextLine => ({ text, style: "heading" }));
  return [...heads, ...(patch === "" ? ["no difference"] : patchLines(patch))];
}

const STYLES = { "+": "create", "-": "delete", "@": "move" } as const;

export function patchLines(patch: string): readonly TextLine[] {
  const lines = patch.split("\n").slice(0, -1);
  return lines.map((text) => {
    const mark = text[0];
    return mark === "+" || mark === "-" || mark === "@" ? { text, style: STYLES[mark] } : text;
  });
}
