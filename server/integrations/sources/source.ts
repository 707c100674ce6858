/** One configured source: runs its syncs one at a time, and remembers how the last one ended. */
import type { SourceDetail, SourceView, SyncAttempt, SyncReport } from "../../../contract/api/sources/views.ts";
import type { ScopedRole } from "../../../model/scoped-roles.ts";
import { createMutex } from "../../../graph/mutex.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { errorAnswer } from "../../base/request-error.ts";
import { latestPlan } from "./plans/source-plan.ts";
import type { SourceSettings } from "./settings.ts";
import { type SourceState, emptyState, readState, writeState } from "../../intent/sources/source-files.ts";
import { type SyncRequest, syncSource } from "./sync-source.ts";
import { internalErrorText } from "../../intent/defects/compute.ts";

export interface SourceOptions {
  readonly context: RequestContext;
  readonly settings: SourceSettings;
  readonly secretRefs: readonly string[];
  readonly oidcRoles: readonly ScopedRole[];
  /** The names of all configured sources. */
  readonly names: readonly string[];
}

export class Source {
  readonly settings: SourceSettings;
  readonly #options: SourceOptions;
  readonly #mutex = createMutex();

  constructor(options: SourceOptions) {
    this.settings = options.settings;
    this.#options = options;
  }

  sync(request: SyncRequest, trigger: SyncAttempt["trigger"]): Promise<SyncReport> {
    return this.#mutex.run(async () => {
      const { context, settings, secretRefs, oidcRoles } = this.#options;
      context.closing.throwIfAborted();
      let state = await this.state();
      const save = async (change: Partial<SourceState>): Promise<void> => {
        await writeState(context.store, settings.name, { ...state, ...change });
        state = { ...state, ...change };
      };
      const sync = { ...context, settings, secretRefs, oidcRoles, state, save, foreign: await this.#foreignDevices() };
      if (request.preview) return syncSource(sync, request);
      const attempt = { time: new Date().toISOString(), trigger };
      try {
        const report = await syncSource(sync, request);
        const error = report.planError;
        await save({ lastAttempt: { ...attempt, error }, lastSuccess: error ? state.lastSuccess : attempt.time });
        return report;
      } catch (error) {
        const internal = { code: "internal", message: internalErrorText(error) };
        if (!context.closing.aborted)
          await save({ lastAttempt: { ...attempt, error: errorAnswer(error)?.body ?? internal } });
        throw error;
      }
    });
  }

  async state(): Promise<SourceState> {
    return (await readState(this.#options.context.store, this.settings.name)) ?? emptyState(this.settings.url);
  }

  async detail(): Promise<SourceDetail> {
    const state = await this.state();
    const { name, kind, url, every, webhook, filters } = this.settings;
    const { counts, lastSuccess, lastAttempt, notes } = state;
    const view = state.plan && (await latestPlan(this.#options.context.store, state.plan.plan));
    return {
      ...{ name, kind, url, filters, counts, lastSuccess, lastAttempt, notes },
      everySeconds: every === undefined ? undefined : every / 1000,
      webhook: webhook !== undefined,
      plan: view && { plan: view.plan.plan, state: view.state },
    };
  }

  async view(): Promise<SourceView> {
    const { name, kind, url, counts, lastSuccess, lastAttempt, everySeconds, webhook, plan } = await this.detail();
    return { name, kind, url, counts, lastSuccess, lastAttempt, everySeconds, webhook, plan };
  }

  /** Resolves when no sync is running. */
  idle(): Promise<void> {
    return this.#mutex.run(() => Promise.resolve());
  }

  async #foreignDevices(): Promise<ReadonlyMap<string, string>> {
    const { context, names } = this.#options;
    const foreign = new Map<string, string>();
    for (const name of names.filter((each) => each !== this.settings.name))
      for (const { device, isInactive } of (await readState(context.store, name))?.bindings ?? [])
        if (device !== undefined && !isInactive) foreign.set(device, name);
    return foreign;
  }
}
