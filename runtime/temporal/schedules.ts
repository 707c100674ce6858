/** Temporal Schedules that start a workflow at an interval. */
import { type Client, ScheduleAlreadyRunning, ScheduleNotFoundError, ServiceError } from "@temporalio/client";
import type { ScheduleState } from "../../contract/api/devices/watches.ts";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { scoped } from "../../contract/temporal/temporal-scope.ts";
import { TemporalUnavailableError } from "./temporal-port.ts";
import type { TemporalSettings } from "./settings.ts";
import { withClient } from "./with-client.ts";

export interface IntervalSchedule {
  /** Also the id of its workflows, to which Temporal appends the time. */
  readonly id: string;
  readonly workflow: string;
  readonly input: object;
  readonly everyMs: number;
  readonly offsetMs?: number | undefined;
  readonly jitterMs?: number;
}

/** A paused server skips the rounds of schedules that exist already, so they run once it is resumed. */
export const afterPause = (wasPaused: boolean): "restart" | "update" => (wasPaused ? "restart" : "update");

export class Schedules {
  readonly #settings: TemporalSettings;
  readonly #scope: string;

  constructor(settings: TemporalSettings, scope: string) {
    this.#settings = settings;
    this.#scope = scope;
  }

  /** A new schedule runs at once. `restart` also resumes and runs an existing one. */
  put(
    { id: name, workflow, input, everyMs, offsetMs = 0, jitterMs = 0 }: IntervalSchedule,
    existing: "restart" | "update",
  ): Promise<void> {
    const spec = { intervals: [{ every: everyMs, offset: offsetMs }], jitter: jitterMs };
    // After an outage of Temporal, only the latest missed round is made up for.
    const policies = { overlap: "SKIP", catchupWindow: everyMs } as const;
    return this.#call(name, async ({ schedule }, id) => {
      const action = {
        type: "startWorkflow" as const,
        workflowType: workflow,
        workflowId: id,
        taskQueue: scoped(this.#scope, TaskQueue.workflows),
        args: [input],
      };
      try {
        await schedule.create({ scheduleId: id, spec, action, policies, state: { triggerImmediately: true } });
      } catch (error) {
        if (!(error instanceof ScheduleAlreadyRunning)) throw error;
        const handle = schedule.getHandle(id);
        await handle.update(({ state }) => ({ spec, action, policies, state: existing === "restart" ? {} : state }));
        if (existing === "restart") await handle.trigger("BUFFER_ONE");
      }
    });
  }

  remove(name: string): Promise<void> {
    return this.#call(name, ({ schedule }, id) => schedule.getHandle(id).delete().catch(ignoreMissing));
  }

  describe(name: string): Promise<ScheduleState> {
    return this.#call(name, async ({ schedule }, id) => {
      const found = await schedule.getHandle(id).describe().catch(ignoreMissing);
      if (found === undefined) return { state: "missing" };
      const { recentActions, runningActions, nextActionTimes } = found.info;
      const lastRun = recentActions.at(-1)?.takenAt.toISOString();
      if (found.state.paused) return { state: "paused", lastRun };
      return {
        state: runningActions.length > 0 ? "checking" : "active",
        lastRun,
        nextRun: nextActionTimes[0]?.toISOString(),
      };
    });
  }

  async #call<T>(name: string, work: (client: Client, id: string) => Promise<T>): Promise<T> {
    try {
      return await withClient(this.#settings, (client) => work(client, scoped(this.#scope, name)));
    } catch (error) {
      throw error instanceof ServiceError ? new TemporalUnavailableError(this.#settings.address, error) : error;
    }
  }
}

function ignoreMissing(error: unknown): undefined {
  if (error instanceof ScheduleNotFoundError) return undefined;
  throw error;
}
