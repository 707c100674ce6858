/** The Temporal Schedules of drift watches. */
import type { DriftWatch, ScheduleState } from "../../contract/api/devices/watches.ts";
import { WorkflowName, workflowId } from "../../contract/workflows.ts";
import { Schedules } from "./schedules.ts";
import type { TemporalSettings } from "./settings.ts";

export class WatchSchedules {
  readonly #schedules: Schedules;

  constructor(settings: TemporalSettings, scope: string) {
    this.#schedules = new Schedules(settings, scope);
  }

  put({ name, everyMs, jitterMs }: DriftWatch, existing: "restart" | "update"): Promise<void> {
    const id = workflowId.watchDrift(name);
    return this.#schedules.put(
      { id, workflow: WorkflowName.watchDrift, input: { watch: name }, everyMs, jitterMs },
      existing,
    );
  }

  remove(name: string): Promise<void> {
    return this.#schedules.remove(workflowId.watchDrift(name));
  }

  describe(name: string): Promise<ScheduleState> {
    return this.#schedules.describe(workflowId.watchDrift(name));
  }
}
