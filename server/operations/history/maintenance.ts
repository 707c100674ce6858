import { isOutOfSpace } from "../../../graph/disk/free-space.ts";
import { isAbsolute } from "node:path";
import type { Logger } from "pino";
import type { StartedRun } from "../../../contract/api/common.ts";
import type { BackupView, PruneView } from "../../../contract/api/history/maintenance.ts";
import type { PruneRequest } from "../../../contract/api/history/requests.ts";
import { RECENT_DAYS } from "../../../contract/api/protocol.ts";
import type { RunView } from "../../../contract/api/system/runs.ts";
import { LocalRuns } from "../../intent/local-runs.ts";
import { noteBackup } from "../upkeep/last-backup.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { DAY_MS } from "../../../graph/documents/retained-files.ts";
import { timestampText } from "../../../plan/text/time-text.ts";
import { RequestError, badRequest, conflict } from "../../base/request-error.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { pruneUnneeded } from "./prune-history.ts";
import { readTime } from "../../base/read-instant.ts";

type Report = PruneView | BackupView;

export interface MaintenanceOptions {
  readonly logger: Logger;
  /** Makes the scheduled backup, if one is configured, and gives its summary. */
  readonly backUpNow?: () => Promise<string | undefined>;
}

/** The caller's "now" may come from another clock. */
const CLOCK_DIFFERENCE_MS = 60_000;

/** Prunes and backups work on the server's own files, so they are not workflows. A restart forgets them. */
export class MaintenanceRuns {
  readonly #context: RequestContext;
  readonly #runs: LocalRuns<Report>;
  readonly #backUpNow: MaintenanceOptions["backUpNow"];

  constructor(context: RequestContext, { logger, backUpNow }: MaintenanceOptions) {
    this.#context = context;
    this.#backUpNow = backUpNow;
    this.#runs = new LocalRuns("upkeep", context.closing, logger);
  }

  prune(request: PruneRequest, actor: string): StartedRun {
    const before = cutoffOf(request, this.#context.timeZone, Date.now());
    return this.#runs.track(this.#prune(request, before, actor));
  }

  async #prune({ mode, key, backup: wanted }: PruneRequest, before: Date, actor: string): Promise<PruneView> {
    const needsBackup = mode === "prune" && wanted !== "skip";
    const backup = needsBackup ? await this.#backUpNow?.().catch(refusePrune) : undefined;
    return {
      ...(await pruneUnneeded(this.#context, { before, actor, key }, mode)),
      ...(backup !== undefined && { backup }),
    };
  }

  backup(folder: string): StartedRun {
    if (!isAbsolute(folder)) throw badRequest("folder must be an absolute path on the Tenure server");
    return this.#runs.track(writeBackup(this.#context, folder));
  }

  view(id: string, waitSeconds: number): Promise<RunView<Report>> {
    return this.#runs.view(id, waitSeconds);
  }
}

/** A prune cannot be undone, and a mistyped year would leave no revision to return to. */
function cutoffOf({ before, mode, recent }: PruneRequest, zone: string, now: number): Date {
  const time = readTime(before, { zone, now, near: { before: now } });
  const refusal = (problem: string, remedy: string): RequestError =>
    new RequestError(400, { code: "bad-request", message: `${problem}. Nothing was deleted`, remedy });
  if (time > now + CLOCK_DIFFERENCE_MS)
    throw refusal(
      `${before} is in the future: the server's time is ${timestampText(now, zone)}`,
      "give a time in the past, or an age such as --before -400d",
    );
  if (mode === "prune" && recent === undefined && time > now - RECENT_DAYS * DAY_MS)
    throw refusal(
      `a prune before ${timestampText(time, zone)} deletes history of the last ${RECENT_DAYS} days`,
      "see its effect with --preview. If that is intended, add --yes",
    );
  return new Date(time);
}

function refusePrune(error: unknown): never {
  const message = `the backup before the prune failed: ${errorMessage(error)}. Nothing was deleted`;
  throw conflict("backup-failed", message, "correct the directory of upkeep.backup, or add --no-backup");
}

async function writeBackup({ store }: RequestContext, directory: string): Promise<BackupView> {
  const { folder, manifest } = await store.backup(directory).catch(explainFileError);
  const { time, records, revision, secretKeys, documents } = manifest;
  await noteBackup(store, time);
  return {
    folder,
    time,
    records,
    revision,
    secretKeys,
    hasKeys: manifest.encryptedKeys && true,
    documents: { count: documents.count, bytes: documents.bytes },
  };
}

/** The operator can correct a file system error, so it is not reported as an internal one. */
function explainFileError(error: unknown): never {
  if (!(error instanceof Error) || !("syscall" in error)) throw error;
  const remedy = isOutOfSpace(error)
    ? "free space on that file system, or use a directory on another one"
    : "use an empty or new directory that the Tenure server can write to";
  throw conflict("backup-failed", `backup failed: ${error.message}`, remedy);
}
