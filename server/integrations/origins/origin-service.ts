/** Compares Git with the network. A status is computed on request; only the forges are read in the background. */
import { setTimeout as pause } from "node:timers/promises";
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { type Mutex, createMutex } from "../../../graph/mutex.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import type { BackgroundTask, TaskWork } from "../../base/background/background-task.ts";
import type { CiJob } from "../ci/ci-log.ts";
import type { Repository } from "../../base/forges/repositories.ts";
import { inGroups } from "../../base/in-groups.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { Announcer } from "./announcer.ts";
import { BranchReadings } from "./branch-readings.ts";
import { knownOrigins } from "./known-origins.ts";
import { OriginShares } from "./origin-shares.ts";
import { assessOrigin } from "./origin-status.ts";
import { filesOf, recoverFiles } from "../../delivery/commits/record-files.ts";
import { triedCommits } from "./unapplied-commits.ts";

const JOB_PATIENCE_MS = 5000;
/** How often a server without origins looks for a first plan with a commit. */
const IDLE_MS = 30_000;

export class OriginService {
  readonly #context: RequestContext;
  readonly #jobs: () => Promise<readonly CiJob[]>;
  readonly #readings = new BranchReadings();
  readonly #turns = new Map<Repository, Mutex>();
  readonly #announcer: Announcer;
  readonly #shares: OriginShares;
  #tasks: readonly BackgroundTask[] = [];

  constructor(context: RequestContext, jobs: () => Promise<readonly CiJob[]>) {
    this.#context = context;
    this.#jobs = jobs;
    this.#shares = new OriginShares(context);
    this.#announcer = new Announcer(context.store);
  }

  start(): void {
    const { tasks, repositories } = this.#context;
    this.#tasks = [
      tasks.start("origins", this.#watch()),
      ...repositories.map((each) => tasks.start("branches", this.#poll(each), each.settings.name)),
    ];
  }

  async close(): Promise<void> {
    await Promise.all(this.#tasks.map((task) => task.stop()));
    await this.#shares.close();
    await this.#announcer.close();
  }

  async statuses(): Promise<readonly OriginStatus[]> {
    const origins = await knownOrigins(this.#context, await this.#jobs());
    const assessed = await inGroups(origins, (known) => assessOrigin(this.#context, known, this.#readings.of(known)));
    return assessed.map(({ status }) => status);
  }

  /** For `tenure status`. The console, the background tasks and the metrics count no shares. */
  async statusesWithShares(): Promise<readonly OriginStatus[]> {
    return this.#shares.addTo(await this.statuses());
  }

  /** Reads the branch for a new apply job, so that the status is known when it ends. A failure is part of the status. */
  async jobStarted(name: string): Promise<void> {
    const repository = this.#context.repositories.find(({ settings }) => settings.name === name);
    if (repository === undefined) return;
    await Promise.race([
      this.#read(repository).catch(() => undefined),
      pause(JOB_PATIENCE_MS, undefined, { ref: false }),
    ]);
  }

  #read(repository: Repository): Promise<void> {
    return getOrCreate(this.#turns, repository, createMutex).run(async () => {
      const origins = await knownOrigins(this.#context, await this.#jobs());
      const own = origins.filter((each) => each.repository === repository);
      const tried = await inGroups(own, async (each) => ({ ...each, tried: await triedCommits(this.#context, each) }));
      await this.#readings.read(repository, tried);
    });
  }

  #poll(repository: Repository): TaskWork {
    const { store } = this.#context;
    let [due, applied] = [0, store.origins.table];
    return async () => {
      if (!store.graph.isAvailable() || (performance.now() < due && applied === store.origins.table)) return;
      applied = store.origins.table;
      await this.#read(repository);
      due = performance.now() + repository.settings.pollEvery * 1000;
    };
  }

  #watch(): TaskWork {
    const { store, repositories } = this.#context;
    let unrecorded = store.origins.table.filter((each) => filesOf(store, each) === undefined);
    let idleUntil = performance.now() + IDLE_MS;
    return async () => {
      const isIdle = store.origins.table.length + repositories.length === 0 && performance.now() < idleUntil;
      if (isIdle || !store.graph.isAvailable()) return;
      for (const applied of unrecorded)
        if (store.origins.table.includes(applied)) await recoverFiles(this.#context, applied);
      unrecorded = [];
      const all = await knownOrigins(this.#context, await this.#jobs());
      if (all.length === 0) idleUntil = performance.now() + IDLE_MS;
      for (const known of all) {
        const { status, isProvisional } = await assessOrigin(this.#context, known, this.#readings.of(known));
        await this.#announcer.announce(status, isProvisional);
      }
    };
  }
}
