/** `export --running --git`: a commit for each version that the repository lacks. */
import type { ExportedDevice } from "../../../contract/api/export/views.ts";
import type { RunningVersion } from "../../../contract/api/running/views.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { CliError } from "../../cli-error.ts";
import type { Session } from "../session.ts";
import { ExportLog, type VersionFile, gapNotes } from "./export-commits.ts";
import { type DeviceProblem, type ExportReport, exportError } from "./export-files.ts";
import { ExportRepository, type NewCommit } from "./export-repository.ts";
import { type DeviceChoice, type RunningExport, runningExport, versionText } from "./export-running.ts";

interface Run extends RunningExport {
  readonly session: Session;
  readonly log: ExportLog;
  readonly problems: DeviceProblem[];
}

/** An interruption loses at most this much work. */
const BATCH = { commits: 200, characters: 20_000_000 } as const;
const PAGE_VERSIONS = 100;
/** What a forge puts into a new repository. */
const STARTER_FILE = /^(?:readme|license|\.git)/iu;
const LOST_VERSION = new Set(["pruned", "document-missing", "document-damaged"]);

export async function exportToGit(session: Session, folder: string, choice: DeviceChoice): Promise<ExportReport> {
  const source = await runningExport(session, choice);
  const repository = await ExportRepository.open(session, folder);
  const log = new ExportLog(await repository.trailers());
  refuseForeign(folder, log, source.all, await repository.files());
  const run = { ...source, session, log, problems: [...source.problems] };
  let commits = 0;
  for await (const batch of inBatches(newCommits(run))) {
    await repository.append(batch);
    commits += batch.length;
  }
  const files = run.chosen.flatMap(({ device }) => log.fileOf(device) ?? []);
  return { files, commits, problems: [...run.problems, ...run.chosen.flatMap((each) => behindProblem(log, each))] };
}

function refuseForeign(
  folder: string,
  log: ExportLog,
  devices: readonly ExportedDevice[],
  files: readonly string[],
): void {
  if (devices.some(({ device }) => log.positions.has(device))) return;
  const remedy = "give a new directory";
  if (log.positions.size > 0) throw exportError(`${folder} holds the export of another Tenure server`, remedy);
  const others = files.filter((file) => !STARTER_FILE.test(file));
  if (others.length > 0) throw exportError(`${folder} is a repository of other files: ${namesText(others)}`, remedy);
}

async function* inBatches(commits: AsyncIterable<NewCommit>): AsyncGenerator<readonly NewCommit[]> {
  let batch: NewCommit[] = [];
  let characters = 0;
  for await (const commit of commits) {
    batch.push(commit);
    for (const text of commit.files.values()) characters += text?.length ?? 0;
    if (batch.length < BATCH.commits && characters < BATCH.characters) continue;
    yield batch;
    [batch, characters] = [[], 0];
  }
  yield batch;
}

/** First the versions in the order of their reads, then what the inventory has changed without a version. */
async function* newCommits(run: Run): AsyncGenerator<NewCommit> {
  const { session, log, all, chosen, fileOf } = run;
  const pending: { readonly device: ExportedDevice; readonly version: RunningVersion }[] = [];
  for (const device of chosen) for (const version of await newVersions(run, device)) pending.push({ device, version });
  for (const { device, version } of pending.sort((a, b) => Number(a.version.cursor) - Number(b.version.cursor))) {
    const written = await versionFile(run, device, version);
    if (written === undefined) continue;
    for (const note of gapNotes(version, log.positions.get(device.device)))
      session.remark(`Note: ${device.name}: ${note}`);
    yield log.versionCommit(written);
  }
  const present = new Set(all.filter(({ removed }) => !removed).map(({ device }) => device));
  for (const [device, position] of [...log.positions])
    if (!present.has(device) && log.fileOf(device) !== undefined) yield log.removalCommit(device, position);
  for (const device of chosen) {
    const { latest, removed, name } = device;
    if (removed || latest === undefined || log.fileOf(device.device) === fileOf(name)) continue;
    const isExported = log.positions.get(device.device)?.cursor === Number(latest.cursor);
    const written = isExported ? await versionFile(run, device, latest) : undefined;
    if (written !== undefined) yield log.renameCommit(written);
  }
}

/** Newest first. A version that is recorded meanwhile is left to the next export. */
async function newVersions(
  { session, log }: Run,
  { device, latest }: ExportedDevice,
): Promise<readonly RunningVersion[]> {
  const isNew = ({ cursor }: RunningVersion): boolean => Number(cursor) > (log.positions.get(device)?.cursor ?? 0);
  const found: RunningVersion[] = [];
  let to = latest !== undefined && isNew(latest) ? latest.version : 0;
  while (to > 0) {
    const query = { to, limit: PAGE_VERSIONS };
    const { rows } = await session.api.call("GET /v1/devices/:device/running/versions", { params: { device }, query });
    const fresh = rows.filter(isNew);
    found.push(...fresh);
    to = fresh.length < PAGE_VERSIONS ? 0 : to - PAGE_VERSIONS;
  }
  return found;
}

/** Undefined for a lost version, which must not stop the backups of a whole network. */
async function versionFile(
  run: Run,
  device: ExportedDevice,
  version: RunningVersion,
): Promise<VersionFile | undefined> {
  const { session, fileOf, problems } = run;
  const { name, guessesSecrets } = device;
  try {
    const text = await versionText(session, device, version.version);
    return { version, name, text, file: fileOf(name), acceptedBy: guessesSecrets ? session.actor : undefined };
  } catch (error) {
    if (!(error instanceof CliError && LOST_VERSION.has(error.body.code))) throw error;
    problems.push({
      device: name,
      reason: `version ${String(version.version)} is not exported: ${error.body.message}`,
    });
    return undefined;
  }
}

function behindProblem(log: ExportLog, { device, name, latest, removed }: ExportedDevice): readonly DeviceProblem[] {
  if (removed || (log.positions.get(device)?.cursor ?? 0) <= Number(latest?.cursor)) return [];
  const reason =
    "the repository has a newer version than the server, which may have been restored. Run: tenure drift DEVICE";
  return [{ device: name, reason }];
}
