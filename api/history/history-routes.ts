import { isAbsolute } from "node:path";
import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import { z } from "zod";
import type { BackupView, PruneView } from "../../contract/api/history/maintenance.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import type { StartedRun } from "../../contract/api/common.ts";
import type { BackupReport } from "../../graph/backup/write-backup.ts";
import { RequestError, badRequest, errorAnswer, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { newRunId } from "../../server/new-id.ts";
import { legacyRoute } from "../http/route.ts";
import { askUntil } from "../../server/long-poll.ts";
import { waitQuery } from "../../contract/api/common.ts";
import { readInstant } from "../../server/history/revision-query.ts";

const pruneSchema = z.strictObject({
  before: z.string(),
  mode: z.enum(["prune", "preview"]),
  /** Of this one wish: asked again under the same key, nothing more is dropped. */
  key: z.string().min(1).max(200),
});
const backupSchema = z.strictObject({ folder: z.string().min(1) });

/** Ended ones are kept for whoever still asks, up to so many. */
const MAX_RUNS = 100;

/**
 * Pruning and backups: work on the whole store, by this process and not by a workflow, since it is about the files that
 * this process owns. It may take minutes, so it is a run like any other, but one that is forgotten when the process
 * ends; a prune is then asked for again under its key.
 */
export function addHistoryRoutes(app: FastifyInstance, { store, closing }: RequestContext, logger: Logger): void {
  const runs = new Map<string, RunView<unknown>>();

  function start(work: () => Promise<unknown>): StartedRun {
    const id = newRunId("upkeep");
    const run = `upkeep/${id}`;
    runs.set(id, { kind: "running", run, retrying: [] });
    for (const [other, view] of runs) {
      if (runs.size <= MAX_RUNS) break;
      if (view.kind !== "running") runs.delete(other);
    }
    void work().then(
      (result) => runs.set(id, { kind: "completed", run, result }),
      (error: unknown) => {
        const answer = errorAnswer(error);
        if (answer === undefined || answer.status >= 500) logger.error({ err: error, run }, "upkeep failed");
        const unforeseen = { code: "internal", message: "internal error; see the Tenure server's log" };
        runs.set(id, { kind: "failed", run, error: answer?.body ?? unforeseen });
      },
    );
    return { run };
  }

  legacyRoute(app, "POST /v1/history/prune", {
    role: "admin",
    summary: "Prune old history",
    body: pruneSchema,
    status: 202,
    handle: ({ body, actor }): StartedRun => {
      const before = readInstant(body.before);
      return start(
        (): Promise<PruneView> =>
          body.mode === "preview" ? store.previewPrune(before) : store.prune({ before, actor, key: body.key }),
      );
    },
  });

  legacyRoute(app, "POST /v1/backups", {
    role: "admin",
    summary: "Write a backup on the server",
    body: backupSchema,
    status: 202,
    handle: ({ body: { folder } }): StartedRun => {
      if (!isAbsolute(folder)) throw badRequest("folder must be an absolute path on the Tenure server");
      return start(async () => backupView(await store.backup(folder).catch(refuseFiles)));
    },
  });

  legacyRoute(app, "GET /v1/runs/upkeep/:id", {
    role: "admin",
    summary: "Get the state of a prune or backup",
    query: waitQuery,
    handle: async ({ params, query: { wait } }): Promise<RunView<unknown>> => {
      const id = params.id;
      const view = () => {
        const found = runs.get(id);
        if (found !== undefined) return Promise.resolve(found);
        const message = `there is no run upkeep/${id}; maintenance runs are not kept after a server restart`;
        return Promise.reject(notFound("unknown-run", message, "repeat the command"));
      };
      return askUntil(view, { done: (one) => one.kind !== "running", waitSeconds: wait, signal: closing });
    },
  });
}

function backupView({ folder, manifest }: BackupReport): BackupView {
  const { time, records, revision, secretKeys, documents } = manifest;
  return { folder, time, records, revision, secretKeys, documents: { count: documents.count, bytes: documents.bytes } };
}

/** What the operating system says of files is the operator's to mend, and no riddle for a log. */
function refuseFiles(error: unknown): never {
  if (!(error instanceof Error) || !("syscall" in error)) throw error;
  throw new RequestError(409, {
    code: "backup-failed",
    message: `backup failed: ${error.message}`,
    remedy: "use an empty or new directory that the Tenure server can write to",
  });
}
