/** `export --running --git`: a commit for each version that the repository lacks. */
import type { ExportedDevice } from "../../../contract/api/export/views.ts";
import type { RunningVersion } from "../../../contract/api/running/views.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { Session } from "../session.ts";
import { ExportLog, type VersionFile, gapNotes } from "./export-commits.ts";
import {
  type DeviceChoice,
  type Inventory,
  acceptGuessedSecrets,
  deviceProblem,
  inventoryOf,
  isLostVersion,
} from "./export-devices.ts";
import { type DeviceProblem, type ExportReport, exportError } from "./export-files.ts";
import { ExportRepository, type NewCommit } from "./export-repository.ts";
import { chooseRunning, versionText } from "./export-running.ts";

interface Run extends Inventory {
  readonly session: Session;
  readonly log: ExportLog;
  readonly chosen: readonly ExportedDevice[];
  readonly problems: DeviceProblem[];
  /** These get no further commit in this export, because it would leave a gap. */
  readonly stopped: Set<ExportedDevice>;
}

/** An interruption loses at most this much work. */
const BATCH = { commits: 200, characters: 20_000_000 } as const;
const PAGE_VERSIONS = 100;
/** What a forge puts into a new repository. */
const STARTER_FILE = /^(?:readme|license|\.git)/iu;

export function exportToGit(session: Session, folder: string, choice: DeviceChoice): Promise<ExportReport> {
  return ExportRepository.use(session, folder, async (repository) => {
    // Under the lock, so that no other export has committed a later version.
    const inventory = await inventoryOf(session);
    const log = new ExportLog(await repository.trailers());
    const tracked = await repository.files();
    refuseForeign(folder, log, inventory.all, tracked);
    log.keepFiles(new Set(tracked));
    const { chosen, problems, warnings } = chooseRunning(
      inventory.all.filter(({ name }) => choice.isSelected(name)),
      // The name of a removed device may have passed to another one.
      ({ device, name, removed }) => log.acceptedBy.has(device) || (!removed && choice.isAccepted(name)),
    );
    const run: Run = { ...inventory, session, log, chosen, problems: [...problems], stopped: new Set() };
    let commits = 0;
    for await (const batch of inBatches(newCommits(run))) {
      await repository.append(batch);
      commits += batch.length;
    }
    return {
      files: chosen.flatMap(({ device }) => log.fileOf(device) ?? []),
      commits,
      problems: [...run.problems, ...chosen.flatMap((each) => behindProblem(log, each))],
      warnings,
    };
  });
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
    batch = [];
    characters = 0;
  }
  yield batch;
}

/** First the versions in the order of their reads, then what the inventory has changed without a version. */
async function* newCommits(run: Run): AsyncGenerator<NewCommit> {
  yield* versionCommits(run);
  yield* inventoryCommits(run);
}

async function* versionCommits(run: Run): AsyncGenerator<NewCommit> {
  const { session, log, chosen } = run;
  const pending: { readonly device: ExportedDevice; readonly version: RunningVersion }[] = [];
  for (const device of chosen) {
    const versions = await unlessStopped(run, device, () => newVersions(run, device));
    for (const version of versions ?? []) pending.push({ device, version });
  }
  for (const { device, version } of pending.sort((a, b) => Number(a.version.cursor) - Number(b.version.cursor))) {
    const written = await versionFile(run, device, version);
    if (written === undefined) continue;
    for (const note of gapNotes(version, log.positions.get(device.device)))
      session.remark(`Note: ${device.name}: ${note}`);
    yield log.versionCommit(written);
  }
}

async function* inventoryCommits(run: Run): AsyncGenerator<NewCommit> {
  const { log, all, chosen, fileOf } = run;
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
  { session, log, problems }: Run,
  { device, name, latest }: ExportedDevice,
): Promise<readonly RunningVersion[]> {
  const exported = log.positions.get(device) ?? { version: 0, cursor: 0 };
  const isNew = ({ cursor }: RunningVersion): boolean => Number(cursor) > exported.cursor;
  if (latest === undefined || !isNew(latest)) return [];
  const found = [latest];
  try {
    for (let to = latest.version - 1; to > 0;) {
      // A page ends at the exported version, because older ones may be damaged. A restored server uses numbers again.
      const query = { to, limit: Math.min(PAGE_VERSIONS, Math.max(1, to - exported.version)) };
      const { rows } = await session.api.call("GET /v1/devices/:device/running/versions", {
        params: { device },
        query,
      });
      const fresh = rows.filter(isNew);
      found.push(...fresh);
      to = fresh.length < query.limit ? 0 : to - query.limit;
    }
  } catch (error) {
    if (!isLostVersion(error)) throw error;
    problems.push({ device: name, reason: `earlier versions are not exported: ${error.message}` });
  }
  return found;
}

/** Undefined if the device is stopped, or the version is lost. Later versions follow a lost one. */
function versionFile(run: Run, device: ExportedDevice, version: RunningVersion): Promise<VersionFile | undefined> {
  const { session, log, fileOf, problems } = run;
  const { name, guessesSecrets } = device;
  return unlessStopped(run, device, async () => {
    if (guessesSecrets && !log.acceptedBy.has(device.device))
      log.acceptedBy.set(device.device, await acceptGuessedSecrets(session, device.device));
    try {
      return { version, name, file: fileOf(name), text: await versionText(session, device, version.version) };
    } catch (error) {
      if (!isLostVersion(error)) throw error;
      problems.push({ device: name, reason: `version ${String(version.version)} is not exported: ${error.message}` });
      return undefined;
    }
  });
}

async function unlessStopped<T>(run: Run, device: ExportedDevice, work: () => Promise<T>): Promise<T | undefined> {
  if (run.stopped.has(device)) return undefined;
  try {
    return await work();
  } catch (error) {
    run.problems.push(deviceProblem(device.name, error));
    run.stopped.add(device);
    return undefined;
  }
}

function behindProblem(log: ExportLog, { device, name, latest, removed }: ExportedDevice): readonly DeviceProblem[] {
  if (removed || (log.positions.get(device)?.cursor ?? 0) <= Number(latest?.cursor)) return [];
  const reason =
    "the repository has a newer version than the server, which may have been restored. Run: tenure drift DEVICE";
  return [{ device: name, reason }];
}
