/** Every background task of the server. Backups, pruning and periodic checks are Temporal Schedules instead. */
import { setTimeout as pause } from "node:timers/promises";
import type { Logger } from "pino";
import { Counter, Registry } from "prom-client";
import { errorMessage } from "../../runtime/error-message.ts";
import { BackgroundTask, type TaskTiming, type TaskWork } from "./background/background-task.ts";
import { isDefect } from "./defect.ts";

/** For tasks that a change or a person waits for. */
const BRIEF_REST = { restFactor: 20, longestRestMs: 5000 };

const TASKS = {
  // Two tasks, because closing waits for the graph and starting a recovery must not. Rollback timers forbid a back-off.
  "start-recovery": { job: "recover an open transaction", everyMs: 2000, retryMs: [1000, 1000] },
  "close-transactions": { job: "close a finished transaction", everyMs: 2000, retryMs: [1000, 1000] },
  "data-loss": { job: "check for lost data", everyMs: 2000, retryMs: [2000, 10_000] },
  credentials: { job: "save the state of credentials", retryMs: [2000, 60_000] },
  "request-results": { job: "audit the result of a request", everyMs: 2000, restFactor: 20, retryMs: [2000, 60_000] },
  "last-reads": { job: "save the last reads of running history", everyMs: 30_000, retryMs: [30_000, 120_000] },
  "expire-versions": { job: "delete expired running versions", everyMs: 3_600_000, retryMs: [60_000, 3_600_000] },
  "waiting-resources": { job: "plan waiting resources", everyMs: 2000, retryMs: [2000, 60_000] },
  "approved-changes": { job: "signal the workflow of a change", everyMs: 500, retryMs: [2000, 60_000] },
  "lost-workflows": { job: "check that a plan has its workflow", everyMs: 30_000, retryMs: [30_000, 60_000] },
  calendars: { job: "tell a plan that it may start", everyMs: 1000, ...BRIEF_REST, retryMs: [2000, 60_000] },
  procedures: { job: "report a halted procedure", everyMs: 1000, ...BRIEF_REST, retryMs: [2000, 60_000] },
  "needed-people": {
    job: "report a change that needs a person",
    everyMs: 500,
    ...BRIEF_REST,
    retryMs: [2000, 60_000],
  },
  compliance: { job: "check compliance", everyMs: 2000, restFactor: 4, retryMs: [60_000, 60_000] },
  "drift-checks": { job: "start drift checks", everyMs: 1000, retryMs: [2000, 10_000] },
  origins: { job: "compare origins with their commits", everyMs: 1000, restFactor: 20, retryMs: [2000, 60_000] },
  dialects: { job: "move a device to the patterns of its profile", everyMs: 2000, retryMs: [2000, 300_000] },
  "clear-secrets": {
    job: "encrypt secrets that are stored in clear text",
    everyMs: 2000,
    restFactor: 20,
    retryMs: [2000, 300_000],
  },
  clock: { job: "save the reading of the clock", everyMs: 3_600_000, retryMs: [60_000, 3_600_000] },
  // One for each webhook, repository, and source with a webhook.
  webhook: { job: "deliver a webhook event", everyMs: 500, retryMs: [1000, 300_000] },
  "ci-reports": { job: "report a CI job", everyMs: 250, retryMs: [2000, 300_000] },
  branches: { job: "read the branch of a repository", everyMs: 250, retryMs: [1000, 60_000] },
  "source-sync": { job: "finish the sync of a source", retryMs: [60_000, 3_600_000] },
  // Once after the start.
  "upkeep-schedules": { job: "update the schedules of backups and pruning", retryMs: [2000, 10_000] },
  "source-schedules": { job: "update the schedules of sources", retryMs: [2000, 10_000] },
} as const satisfies Record<string, TaskTiming & { readonly job: string }>;

/** They make or approve plans, which they must not do from a store that has lost data or lacks disk space. */
const CHANGING: ReadonlySet<keyof typeof TASKS> = new Set([
  "waiting-resources",
  "approved-changes",
  "lost-workflows",
  "ci-reports",
  "source-sync",
]);
/** With those, the tasks that reach other systems or schedule that, which a paused server must not. */
const OUTGOING: ReadonlySet<keyof typeof TASKS> = new Set([
  ...CHANGING,
  "webhook",
  "branches",
  "upkeep-schedules",
  "source-schedules",
]);
const HOLD_POLL_MS = 250;

export class Tasks {
  readonly #logger: Logger;
  readonly #runs: Counter;
  readonly #mayChange: () => boolean;
  readonly #isPaused: () => boolean;

  constructor(logger: Logger, metrics: Registry = new Registry(), mayChange = () => true, isPaused = () => false) {
    this.#mayChange = mayChange;
    this.#isPaused = isPaused;
    this.#logger = logger;
    this.#runs = new Counter({
      name: "tenure_task_runs_total",
      help: "Runs of the server's background tasks.",
      labelNames: ["task", "outcome"],
      registers: [metrics],
    });
  }

  /** The caller stops it. `subject` tells tasks of one name apart in the log. */
  start(task: keyof typeof TASKS, work: TaskWork, subject?: string): BackgroundTask {
    this.#runs.inc({ task, outcome: "failed" }, 0);
    const isHeld = (): boolean =>
      (CHANGING.has(task) && !this.#mayChange()) || (OUTGOING.has(task) && this.#isPaused());
    const whenAllowed: TaskWork = async (run) => {
      while (isHeld()) await pause(HOLD_POLL_MS, undefined, { signal: run.signal });
      await work(run);
    };
    return new BackgroundTask(TASKS[task], whenAllowed, {
      succeeded: () => {
        this.#runs.inc({ task, outcome: "ok" });
      },
      failed: (error, item) => {
        this.#runs.inc({ task, outcome: "failed" });
        // Not the whole error: its cause may hold a URL with a secret.
        const stack = isDefect(error) ? error.stack : undefined;
        this.#logger.warn({ task, subject, item, reason: errorMessage(error), stack }, `cannot ${TASKS[task].job}`);
      },
    });
  }
}
