/** Keeps the Temporal Schedules of backups and pruning equal to the settings. */
import { setTimeout } from "node:timers/promises";
import { withHeartbeat } from "../../activities/heartbeat.ts";
import { WorkflowName, workflowId } from "../../contract/workflows.ts";
import { UPKEEP_TASKS, type UpkeepActivities } from "../../contract/workflows/upkeep.ts";
import type { GraphStore } from "../../graph/store.ts";
import { Schedules } from "../../runtime/temporal/schedules.ts";
import { UpkeepService } from "../../server/upkeep/upkeep-service.ts";
import type { RoleContext } from "./role-context.ts";

const RETRY_MS = 10_000;

export async function startUpkeep(context: RoleContext, store: GraphStore, scope: string): Promise<UpkeepService> {
  const service = await UpkeepService.open({ store, settings: context.config.upkeep, clock: () => new Date() });
  const stop = new AbortController();
  const ended = putSchedules(context, new Schedules(context.temporal, scope), stop.signal);
  context.closers.push(async () => {
    stop.abort();
    await ended;
    await service.close();
  });
  return service;
}

export function upkeepActivities({ logger }: RoleContext, service: UpkeepService): UpkeepActivities {
  return {
    async runUpkeepTask({ task }) {
      const summary = await withHeartbeat(() => service.run(task));
      logger.info({ task }, summary);
      return summary;
    },
  };
}

async function putSchedules({ config, logger }: RoleContext, schedules: Schedules, signal: AbortSignal): Promise<void> {
  do {
    try {
      for (const task of UPKEEP_TASKS) {
        const [id, settings] = [workflowId.runUpkeep(task), config.upkeep[task]];
        if (settings === undefined) await schedules.remove(id);
        else {
          const timing = { everyMs: settings.every, offsetMs: settings.offset };
          await schedules.put({ id, workflow: WorkflowName.runUpkeep, input: { task }, ...timing }, "update");
        }
      }
      return;
    } catch (error) {
      logger.warn({ err: error }, "cannot update the schedules of backups and pruning; retrying");
    }
  } while (await setTimeout(RETRY_MS, true, { signal }).catch(() => false));
}
