import { isAbsolute } from "node:path";
import type { Logger } from "pino";
import type { StartedRun } from "../../contract/api/common.ts";
import type { BackupView, PruneView } from "../../contract/api/history/maintenance.ts";
import type { PruneRequest } from "../../contract/api/history/requests.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import { askUntil } from "../long-poll.ts";
import { newRunId } from "../new-id.ts";
import type { RequestContext } from "../request-context.ts";
import { badRequest, conflict, errorAnswer, notFound } from "../request-error.ts";
import { readInstant } from "./revision-query.ts";

type Report = PruneView | BackupView;

const MAX_RUNS = 100;

/** Prunes and backups work on the server's own files, so they are not workflows. A restart forgets them. */
export class MaintenanceRuns {
  readonly #context: RequestContext;
  readonly #logger: Logger;
  readonly #runs = new Map<string, RunView<Report>>();

  constructor(context: RequestContext, logger: Logger) {
    this.#context = context;
    this.#logger = logger;
  }

  prune({ mode, key, ...request }: PruneRequest, actor: string): StartedRun {
    const { store } = this.#context;
    const before = readInstant(request.before);
    return this.#track(mode === "preview" ? store.previewPrune(before) : store.prune({ before, actor, key }));
  }

  backup(folder: string): StartedRun {
    if (!isAbsolute(folder)) throw badRequest("folder must be an absolute path on the Tenure server");
    return this.#track(writeBackup(this.#context, folder));
  }

  view(id: string, waitSeconds: number): Promise<RunView<Report>> {
    const current = () => {
      const found = this.#runs.get(id);
      if (found !== undefined) return Promise.resolve(found);
      const message = `there is no run upkeep/${id}; maintenance runs are not kept after a server restart`;
      return Promise.reject(notFound("unknown-run", message, "repeat the command"));
    };
    return askUntil(current, { done: ({ kind }) => kind !== "running", waitSeconds, signal: this.#context.closing });
  }

  #track(work: Promise<Report>): StartedRun {
    const runs = this.#runs;
    const id = newRunId("upkeep");
    const run = `upkeep/${id}`;
    runs.set(id, { kind: "running", run, retrying: [] });
    for (const [other, view] of runs) {
      if (runs.size <= MAX_RUNS) break;
      if (view.kind !== "running") runs.delete(other);
    }
    void work.then(
      (result) => runs.set(id, { kind: "completed", run, result }),
      (error: unknown) => {
        const reply = errorAnswer(error);
        if (reply === undefined || reply.status >= 500) this.#logger.error({ err: error, run }, "upkeep failed");
        const internal = { code: "internal", message: "internal error; see the Tenure server's log" };
        runs.set(id, { kind: "failed", run, error: reply?.body ?? internal });
      },
    );
    return { run };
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
  const remedy = "use an empty or new directory that the Tenure server can write to";
  throw conflict("backup-failed", `backup failed: ${error.message}`, remedy);
}
