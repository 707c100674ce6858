/** Work that the server does itself rather than in a workflow, for clients to poll. A restart forgets it. */
import type { Logger } from "pino";
import type { StartedRun } from "../../contract/api/common.ts";
import type { RunView } from "../../contract/api/system/runs.ts";
import { askUntil } from "../base/long-poll.ts";
import { newRunId } from "../base/new-id.ts";
import { errorAnswer, notFound } from "../base/request-error.ts";
import { internalErrorText } from "./defects/compute.ts";

const MAX_RUNS = 100;

export class LocalRuns<Report> {
  readonly #kind: "upkeep" | "sync";
  readonly #closing: AbortSignal;
  readonly #logger: Logger;
  readonly #runs = new Map<string, RunView<Report>>();

  constructor(kind: "upkeep" | "sync", closing: AbortSignal, logger: Logger) {
    this.#kind = kind;
    this.#closing = closing;
    this.#logger = logger;
  }

  view(id: string, waitSeconds: number): Promise<RunView<Report>> {
    const current = () => {
      const found = this.#runs.get(id);
      if (found !== undefined) return Promise.resolve(found);
      const message = `there is no run ${this.#kind}/${id}; such runs are not kept after a server restart`;
      return Promise.reject(notFound("unknown-run", message, "repeat the command"));
    };
    return askUntil(current, { done: ({ kind }) => kind !== "running", waitSeconds, signal: this.#closing });
  }

  track(work: Promise<Report>): StartedRun {
    const runs = this.#runs;
    const id = newRunId(this.#kind);
    const run = `${this.#kind}/${id}`;
    runs.set(id, { kind: "running", run, retrying: [] });
    for (const [other, view] of runs) {
      if (runs.size <= MAX_RUNS) break;
      if (view.kind !== "running") runs.delete(other);
    }
    void work.then(
      (result) => runs.set(id, { kind: "completed", run, result }),
      (error: unknown) => {
        const reply = errorAnswer(error);
        if (reply === undefined || reply.status >= 500) this.#logger.error({ err: error, run }, `${this.#kind} failed`);
        const internal = { code: "internal", message: internalErrorText(error) };
        runs.set(id, { kind: "failed", run, error: reply?.body ?? internal });
      },
    );
    return { run };
  }
}
