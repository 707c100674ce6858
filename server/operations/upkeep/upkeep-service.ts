/** Runs the scheduled backups and prunes, and remembers how each last ended. */
import { join } from "node:path";
import type { UpkeepView } from "../../../contract/api/system/views.ts";
import { UPKEEP_TASKS, type UpkeepTask } from "../../../contract/workflows/upkeep.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { type FoldedLog, openFoldedLog } from "../../../graph/disk/folded-log.ts";
import { DAY_MS } from "../../../graph/documents/retained-files.ts";
import { createMutex } from "../../../graph/mutex.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { type HistoryPruneReport, pruneUnneeded } from "../history/prune-history.ts";
import type { HoldContext } from "../../delivery/plans/holds/planned-changes.ts";
import { writeRotatedBackup } from "./rotate-backups.ts";
import type { UpkeepSettings } from "./settings.ts";

/** Times are epoch milliseconds. */
interface TaskRecord {
  readonly task: UpkeepTask;
  readonly enabledAt: number;
  /** When the last successful run started. */
  readonly succeededAt?: number | undefined;
  /** Why the last run failed. */
  readonly error?: string | undefined;
}
type Log = FoldedLog<Partial<Record<UpkeepTask, TaskRecord>>, TaskRecord>;

interface UpkeepOptions extends HoldContext {
  readonly settings: UpkeepSettings;
  readonly clock: () => Date;
  /** The id under which the data directory uses a shared Temporal server. `temporal detach` changes it. */
  readonly temporalId?: string | undefined;
}

/** The names of backups count seconds. */
const BACKUP_NAME_MS = 1000;
const INSTALLATION_DIGITS = 8;

export class UpkeepService {
  readonly #options: UpkeepOptions;
  readonly #log: Log;
  readonly #mutex = createMutex();

  static async open(options: UpkeepOptions): Promise<UpkeepService> {
    const { store, settings, clock } = options;
    const log: Log = await openFoldedLog({
      path: join(store.paths.locks, "upkeep.log"),
      name: "upkeep log",
      files: store.claim.files,
      empty: {},
      apply: (table, record) => ({ ...table, [record.task]: record }),
      lazy: true,
    });
    for (const task of UPKEEP_TASKS.filter((each) => settings[each] !== undefined))
      await log.record((table) => (task in table ? undefined : { task, enabledAt: clock().getTime() }));
    return new UpkeepService(options, log);
  }

  private constructor(options: UpkeepOptions, log: Log) {
    this.#options = options;
    this.#log = log;
  }

  /** Anyone who reaches Temporal can start the workflow. Running at most twice an interval keeps that from expiring backups. */
  async run(task: UpkeepTask): Promise<string> {
    // History is not deleted while backups fail.
    if (task === "prune" && this.#options.settings.prune !== undefined) await this.run("backup");
    return this.#runUnlessWithin(task, (this.#options.settings[task]?.every ?? 0) / 2);
  }

  /** For a prune on request, which may delete what no backup has yet. Undefined if backups are not configured. */
  async backUpNow(): Promise<string | undefined> {
    return this.#options.settings.backup && this.#runUnlessWithin("backup", BACKUP_NAME_MS);
  }

  #runUnlessWithin(task: UpkeepTask, pauseMs: number): Promise<string> {
    return this.#mutex.run(async () => {
      const { settings, clock } = this.#options;
      const last = this.#log.table[task];
      const now = clock();
      if (settings[task] === undefined || last === undefined) return "skipped: it is not configured";
      if (Math.abs(now.getTime() - (last.succeededAt ?? 0)) < pauseMs) return "skipped: it ran recently";
      try {
        const summary = await this.#perform(task, now);
        await this.#log.record(() => ({ ...last, succeededAt: now.getTime(), error: undefined }));
        return summary;
      } catch (error) {
        await this.#log.record(() => ({ ...last, error: errorMessage(error) }));
        throw error;
      }
    });
  }

  /** The tasks that are switched on. */
  views(): readonly UpkeepView[] {
    const { settings, clock } = this.#options;
    return UPKEEP_TASKS.flatMap((task) => {
      const [every, record] = [settings[task]?.every, this.#log.table[task]];
      if (every === undefined || record === undefined) return [];
      const { succeededAt, enabledAt, error } = record;
      return {
        task,
        everySeconds: every / 1000,
        ageSeconds: Math.max(0, Math.floor((clock().getTime() - (succeededAt ?? enabledAt)) / 1000)),
        lastSuccess: succeededAt === undefined ? undefined : new Date(succeededAt).toISOString(),
        error,
      };
    });
  }

  close(): Promise<void> {
    return this.#mutex.run(() => this.#log.close());
  }

  /** A copy has another storage id, a detached clone another Temporal id, and any other server another first start. */
  async #installation(): Promise<string> {
    const { store, temporalId } = this.#options;
    const marks = [await store.claim.storageId(), temporalId, this.#log.table.backup?.enabledAt];
    return digestOf(JSON.stringify(marks)).slice(0, INSTALLATION_DIGITS);
  }

  async #perform(task: UpkeepTask, now: Date): Promise<string> {
    const { store, settings } = this.#options;
    if (task === "backup" && settings.backup !== undefined)
      return writeRotatedBackup(store, { ...settings.backup, installation: await this.#installation() }, now);
    if (settings.prune === undefined) throw new RangeError(`no settings of ${task}`);
    const before = new Date(now.getTime() - settings.prune.keepDays * DAY_MS);
    const request = { before, actor: "upkeep", key: `upkeep/${now.toISOString()}` };
    return pruneSummary(await pruneUnneeded(this.#options, request));
  }
}

function pruneSummary({ dropped, documents, heldPlans, keptFor = [] }: HistoryPruneReport): string {
  return [
    `pruned ${String(dropped?.revisions ?? 0)} revisions and ${String(documents.count)} documents`,
    ...(heldPlans === undefined ? [] : [`plans were kept for the scheduled changes of ${heldPlans.join(", ")}`]),
    ...keptFor.map(({ plan, revision }) => `revision ${String(revision)} was kept for the unfinished plan ${plan}`),
  ].join("; ");
}
