/** Keeps the Temporal Schedules of backups and pruning equal to the settings. */
import { withHeartbeat } from "../../activities/heartbeat.ts";
import { WorkflowName, workflowId } from "../../contract/workflows.ts";
import { UPKEEP_TASKS, type UpkeepActivities } from "../../contract/workflows/upkeep.ts";
import { Schedules, afterPause } from "../../runtime/temporal/schedules.ts";
import { UpkeepService } from "../../server/operations/upkeep/upkeep-service.ts";
import { readIdentity } from "../temporal/directory-identity.ts";
import type { RoleContext } from "./role-context.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";

export async function startUpkeep(
  context: RoleContext,
  { store, caches, schemaOf, scope, tasks }: RequestContext,
): Promise<UpkeepService> {
  const service = await UpkeepService.open({
    store,
    caches,
    schemaOf,
    settings: context.config.upkeep,
    clock: () => new Date(),
    temporalId: (await readIdentity(store))?.id,
  });
  const schedules = new Schedules(context.temporal, scope);
  const { isPaused } = store.losses;
  const { stop } = tasks.start("upkeep-schedules", () => putSchedules(context, schedules, isPaused));
  context.closers.push(tasks.start("clock", () => store.clock.save()).stop);
  context.closers.push(async () => {
    await stop();
    await service.close();
  });
  return service;
}

export function upkeepActivities(
  { logger }: RoleContext,
  { losses }: RequestContext["store"],
  service: UpkeepService,
  syncSource: (source: string) => Promise<string>,
): UpkeepActivities {
  return {
    async runUpkeepTask(input) {
      if (losses.isPaused) return "skipped: the server is paused after a restore";
      if (input.task === "sync") return withHeartbeat(() => syncSource(input.source));
      const { task } = input;
      const summary = await withHeartbeat(() => service.run(task));
      logger.info({ task }, summary);
      return summary;
    },
  };
}

async function putSchedules({ config }: RoleContext, schedules: Schedules, wasPaused: boolean): Promise<void> {
  for (const task of UPKEEP_TASKS) {
    const [id, settings] = [workflowId.runUpkeep(task), config.upkeep[task]];
    if (settings === undefined) await schedules.remove(id);
    else {
      const timing = { everyMs: settings.every, offsetMs: settings.offset };
      await schedules.put({ id, workflow: WorkflowName.runUpkeep, input: { task }, ...timing }, afterPause(wasPaused));
    }
  }
}
