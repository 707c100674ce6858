import { isOutOfSpace } from "../../../graph/disk/free-space.ts";
import { isAbsolute } from "node:path";
import type { Logger } from "pino";
import type { StartedRun } from "../../../contract/api/common.ts";
import type { BackupView, PruneView } from "../../../contract/api/history/maintenance.ts";
import type { PruneRequest } from "../../../contract/api/history/requests.ts";
import type { RunView } from "../../../contract/api/system/runs.ts";
import { LocalRuns } from "../../intent/local-runs.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { badRequest, conflict } from "../../base/request-error.ts";
import { pruneUnneeded } from "./prune-history.ts";
import { readTime } from "../../base/read-instant.ts";

type Report = PruneView | BackupView;

/** Prunes and backups work on the server's own files, so they are not workflows. A restart forgets them. */
export class MaintenanceRuns {
  readonly #context: RequestContext;
  readonly #runs: LocalRuns<Report>;

  constructor(context: RequestContext, logger: Logger) {
    this.#context = context;
    this.#runs = new LocalRuns("upkeep", context.closing, logger);
  }

  prune({ mode, key, ...request }: PruneRequest, actor: string): StartedRun {
    const now = Date.now();
    const before = new Date(readTime(request.before, { zone: this.#context.timeZone, now, near: { before: now } }));
    return this.#runs.track(pruneUnneeded(this.#context, { before, actor, key }, mode));
  }

  backup(folder: string): StartedRun {
    if (!isAbsolute(folder)) throw badRequest("folder must be an absolute path on the Tenure server");
    return this.#runs.track(writeBackup(this.#context, folder));
  }

  view(id: string, waitSeconds: number): Promise<RunView<Report>> {
    return this.#runs.view(id, waitSeconds);
  }
}

async function writeBackup({ store }: RequestContext, directory: string): Promise<BackupView> {
  const { folder, manifest } = await store.backup(directory).catch(explainFileError);
  const { time, records, revision, secretKeys, documents } = manifest;
  return { folder, time, records, revision, secretKeys, documents: { count: documents.count, bytes: documents.bytes } };
}

/** The operator can correct a file system error, so it is not reported as an internal one. */
function explainFileError(error: unknown): never {
  if (!(error instanceof Error) || !("syscall" in error)) throw error;
  const remedy = isOutOfSpace(error)
    ? "free space on that file system, or use a directory on another one"
    : "use an empty or new directory that the Tenure server can write to";
  throw conflict("backup-failed", `backup failed: ${error.message}`, remedy);
}
